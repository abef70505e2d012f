import type { RedlockOptions } from "@redlatch/core";
import { pollUntil, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterEach, beforeEach, onTestFinished } from "vitest";
import { type Builds, useBuilds } from "./build.ts";
import type { LockCommands } from "./programs/participant.ts";
import type { Setup } from "./programs/serve.ts";
import type { Version } from "./releases.ts";
import { type Participant, startParticipant } from "./start-participant.ts";

/** Long enough for a busy machine: no lease of these tests expires. */
export const TTL_MS = 30_000;

/** With these options, only a wake-up ends a wait early. */
export const NO_POLLING: RedlockOptions = { retryDelayMs: TTL_MS, waitMs: 2 * TTL_MS };

export interface Deployment {
  readonly builds: Builds;
  servers(): ServerPool["servers"];
  urls(): string[];
  /** Starts a process that ends with the test. */
  start(
    version: Version,
    options?: RedlockOptions,
    setup?: Partial<Setup>,
  ): Participant<LockCommands>;
  /** Resolves once a process listens on all servers for releases of this lock. */
  untilSubscribed(name: string): Promise<void>;
}

/** Gives each test of a file three new servers, and processes of any version on them. */
export function useDeployment(): Deployment {
  const builds = useBuilds();
  let pool: ServerPool;
  beforeEach(async () => {
    pool = await startServers(3);
  });
  afterEach(() => pool?.stop());
  const urls = () => pool.servers.map(({ url }) => url);

  function start(version: Version, options: RedlockOptions = {}, setup: Partial<Setup> = {}) {
    const participant = startParticipant<LockCommands>(builds.program(version, "participant"), {
      urls: urls(),
      options: { ttlMs: TTL_MS, nodeTimeoutMs: TTL_MS / 3, waitMs: TTL_MS / 2, ...options },
      ...setup,
    });
    onTestFinished(participant.end);
    return participant;
  }

  async function untilSubscribed(name: string): Promise<void> {
    for (const server of pool.servers) {
      const isSubscribed = async () =>
        String(await server.command("PUBSUB", "CHANNELS")).includes(name);
      await pollUntil(`a process waits for ${name}`, isSubscribed, { timeoutMs: TTL_MS });
    }
  }

  return { builds, servers: () => pool.servers, urls, start, untilSubscribed };
}
