import { setTimeout as sleep } from "node:timers/promises";
import type { RealServer, TcpProxy } from "@redlatch/test-servers";
import type { Restart, Sample } from "./excuses.ts";
import { type NewcomerRole, RESOURCES } from "./messages.ts";
import { NEWCOMERS_WITHIN_MS, type PlannedRestart } from "./plan.ts";

/** A client process that loads its modules, and connects to no server until it is told to. */
export interface Newcomer {
  /** Resolves when it is loaded. */
  readonly loaded: Promise<unknown>;
  start(): void;
  /** Resolves when the first call of a process that starts in an outage has ended. */
  untilAsked(): Promise<unknown>;
}

const NAMES = [...new Set(RESOURCES.flat())];
const SAMPLE_EVERY_MS = 10;
/** Holders get their replies this late while they race a process from the outage, so that they are usually slower. */
const HOLDER_DELAY_MS = 30;
const AFTER_RESTART: NewcomerRole = { startsInOutage: false, callsMs: 500 };

/**
 * Restarts the server as planned, and starts new client processes during and after the outages. A slow machine delays the later
 * restarts, so that the time between two of them never shrinks.
 *
 * @param links - The connections of the processes that run from the beginning.
 * @param runEnded - The keys are sampled until it resolves.
 */
export async function injectRestarts(
  plan: readonly PlannedRestart[],
  server: RealServer,
  links: readonly TcpProxy[],
  spawnNewcomer: (role: NewcomerRole) => Newcomer,
  runEnded: Promise<unknown>,
): Promise<Restart[]> {
  const restarts: Restart[] = [];
  let samples: Sample[] = [];
  for (const { afterMs, downMs, hasOutageNewcomer, newcomerDelaysMs } of plan) {
    // Loading takes longer than the keys need to come back, so it happens before the restart.
    const newcomers = newcomerDelaysMs.map((delayMs) => ({
      delayMs,
      ...spawnNewcomer(AFTER_RESTART),
    }));
    // It goes on until its pause is over.
    const inOutage = hasOutageNewcomer
      ? spawnNewcomer({ startsInOutage: true, callsMs: downMs + NEWCOMERS_WITHIN_MS })
      : undefined;
    const loading = [...newcomers.map(({ loaded }) => loaded), inOutage?.loaded];
    await sampleUntil(Promise.all([sleep(afterMs), ...loading]), server, samples);
    await server.kill();
    const killedMs = Date.now();
    if (inOutage) {
      for (const link of links) link.delay(HOLDER_DELAY_MS);
      inOutage.start();
      await inOutage.untilAsked();
    }
    await sleep(downMs);
    await server.restart();
    samples = [];
    restarts.push({ killedMs, readyMs: Date.now(), samples });
    const starting = newcomers.map(({ delayMs, start }) => sleep(delayMs).then(start));
    await sampleUntil(Promise.all([sleep(NEWCOMERS_WITHIN_MS), ...starting]), server, samples);
    await Promise.all(links.map((link) => link.heal()));
  }
  await sampleUntil(runEnded, server, samples);
  return restarts;
}

async function sampleUntil(
  end: Promise<unknown>,
  server: RealServer,
  samples: Sample[],
): Promise<void> {
  const ended = end.then(() => true);
  do samples.push(await takeSample(server));
  while (!(await Promise.race([ended, sleep(SAMPLE_EVERY_MS, false)])));
}

async function takeSample(server: RealServer): Promise<Sample> {
  const keys = NAMES.map((name) => `lock:${name}`);
  const values = (await server.command("MGET", ...keys)) as readonly (string | null)[];
  const tokens = new Map<string, string>();
  for (const [index, name] of NAMES.entries()) {
    const token = values[index]?.split(":")[0];
    if (token !== undefined) tokens.set(name, token);
  }
  return { atMs: Date.now(), tokens };
}
