import { Redlock } from "@redlatch/core";
import {
  listTrials,
  type OptionTrial,
  type RealServer,
  type ServerPool,
  startCluster,
  startSentinel,
  type WatchedServers,
} from "@redlatch/test-servers";
import type { Cluster, Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers } from "./drivers.ts";
import { CLIENT_OPTIONS, CLUSTER_OPTIONS, SENTINEL_OPTIONS } from "./option-table.ts";

let watched: WatchedServers;
let cluster: ServerPool;

beforeAll(async () => {
  [watched, cluster] = await Promise.all([startSentinel(), startCluster(1)]);
});
afterAll(() => Promise.all([watched?.stop(), cluster?.stop()]));

/** Locks and hears of a release on a server without our scripts. Returns the options of the duplicates that it took. */
async function useLocks(client: Redis | Cluster, server: RealServer): Promise<object[]> {
  const duplicate = vi.spyOn(client as Redis, "duplicate");
  const node = ioredisNode(closing(client));
  await server.command("SCRIPT", "FLUSH");
  const redlock = new Redlock([node], { nodeTimeoutMs: 10_000, ttlMs: 60_000, waitMs: 0 });
  const leases = await Promise.all(["a", "b"].map((name) => redlock.acquire(name)));
  const heard = vi.fn();
  const end = await node.subscribe?.("news", heard);
  await server.command("PUBLISH", "news", "");
  await expect.poll(() => heard, { interval: 2 }).toHaveBeenCalled();
  await end?.();
  for (const lease of leases) expect(await lease.release()).toBe("released");
  // One for locks, and one for subscriptions.
  expect(duplicate).toHaveBeenCalledTimes(2);
  return duplicate.mock.results.map(({ value }) => value.options);
}

function expectDecision(found: object, { options, isInherited }: OptionTrial): void {
  if (isInherited) expect(found).toMatchObject(options);
  else
    for (const [name, value] of Object.entries(options))
      expect(found).not.toHaveProperty([name], value);
}

describe.each(drivers)("$driver", ({ Redis, Cluster }) => {
  it.each(
    listTrials(CLIENT_OPTIONS, [
      "protocol",
      "maintNotifications",
      "Connector",
      "monitor",
      "himportFieldsets",
    ]),
  )("locks work over a client with unusual values: $title", async (trial) => {
    const [master] = watched.servers;
    const client = new Redis(master.port, master.host, trial.options);
    for (const options of await useLocks(client, master)) expectDecision(options, trial);
  });

  it.each(listTrials(SENTINEL_OPTIONS))(
    "locks work behind Sentinel with unusual values: $title",
    async (trial) => {
      const { host, port } = watched.sentinel;
      const client = new Redis({
        sentinels: [{ host, port }],
        name: "main",
        ...trial.options,
      });
      for (const options of await useLocks(client, watched.servers[0]))
        expectDecision(options, trial);
    },
  );

  it.each(listTrials(CLUSTER_OPTIONS))(
    "locks work over a Cluster with unusual values: $title",
    async (trial) => {
      const master = cluster.servers[0] as RealServer;
      const client = new Cluster([{ host: master.host, port: master.port }], trial.options);
      for (const options of await useLocks(client, master)) expectDecision(options, trial);
    },
  );

  it("locks work over a Cluster whose redisOptions have every value that the adapter overrides", async () => {
    const master = cluster.servers[0] as RealServer;
    // The Cluster sets the first three by itself, and cannot connect in monitor mode.
    const apart = ["retryStrategy", "enableOfflineQueue", "lazyConnect", "monitor"];
    const trials = listTrials(CLIENT_OPTIONS, apart);
    const trial = trials.find(({ title }) => title === "overridden options") as OptionTrial;
    const redisOptions = trial.options;
    const client = new Cluster([{ host: master.host, port: master.port }], { redisOptions });
    for (const options of await useLocks(client, master))
      expectDecision(Reflect.get(options, "redisOptions"), trial);
  });
});
