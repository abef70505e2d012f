import { Redlock } from "@redlatch/core";
import {
  listTrials,
  type OptionTrial,
  outcome,
  type RealServer,
  type ServerPool,
  startCluster,
  startSentinel,
  startServers,
  startTwemproxy,
  type WatchedServers,
} from "@redlatch/test-servers";
import type { Cluster, Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, send } from "./drivers.ts";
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

/** What docs/operations.md tells to set: no HELLO, INFO or CLIENT, for which the proxy hangs up. */
const QUIET = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;

interface Options {
  readonly protocol: 2;
  readonly enableReadyCheck: boolean;
  readonly disableClientInfo: boolean;
}

describe("behind twemproxy", () => {
  it.each(drivers)(
    "$driver behind twemproxy votes only with options that keep it quiet",
    async (driver) => {
      await using pool = await startServers(1);
      await using proxy = await startTwemproxy(pool.servers);
      const ask = (options: Partial<Options>) => {
        const client = closing(new driver.Redis(proxy.url, options));
        return outcome(send(ioredisNode(client), ["SET", "a", "1"]), 10_000);
      };
      expect(await ask(QUIET)).toBe("OK");
      // Each of them is needed, if the driver has it at all: 5 has no RESP3, and 5.0 says nothing about itself.
      const { disableClientInfo } = closing(new driver.Redis({ lazyConnect: true })).options;
      const { protocol: _, ...otherwise } = QUIET;
      for (const [options, isLoud] of [
        // Only the client itself needs this one: the connection for locks has no ready check.
        [{ ...QUIET, enableReadyCheck: true }, false],
        [{ ...QUIET, disableClientInfo: false }, disableClientInfo !== undefined],
        [otherwise, driver.resp3],
      ] as const) {
        const refused = { message: expect.stringContaining("not connected") };
        expect(await ask(options)).toEqual(isLoud ? expect.objectContaining(refused) : "OK");
      }
    },
  );
});
