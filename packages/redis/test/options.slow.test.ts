import { Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import {
  freePort,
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
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type NodeRedisClient, nodeRedisNode } from "../src/index.ts";
import { closing, drivers, send } from "./drivers.ts";
import {
  CLIENT_OPTIONS,
  CLUSTER_OPTIONS,
  POOL_OPTIONS,
  SENTINEL_OPTIONS,
  SOCKET_OPTIONS,
} from "./option-table.ts";

let watched: WatchedServers;
let cluster: ServerPool;
let master: RealServer;

beforeAll(async () => {
  [watched, cluster] = await Promise.all([startSentinel(), startCluster(1)]);
  [master] = watched.servers;
});
afterAll(() => Promise.all([watched?.stop(), cluster?.stop()]));

/** Tracking needs it. */
const RESP = 3;
/** More than `commandsQueueMaxLength` in the table. */
const RESOURCES = Array.from({ length: 10 }, (_, index) => `resource ${index}`);

/** Locks and hears of a release on a server without our scripts. */
async function useLocks(client: NodeRedisClient & { destroy(): unknown }, server: RealServer) {
  await server.command("SCRIPT", "FLUSH");
  const node = nodeRedisNode(closing(client));
  await client.connect();
  const redlock = new Redlock([node], { nodeTimeoutMs: 10_000, ttlMs: 60_000, waitMs: 0 });
  const leases = await Promise.all(RESOURCES.map((name) => redlock.acquire(name)));
  if (node.subscribe) {
    const heard = vi.fn();
    const end = await node.subscribe("news", heard);
    await server.command("PUBLISH", "news", "");
    await expect.poll(() => heard, { interval: 2 }).toHaveBeenCalled();
    await end();
  }
  const outcomes = await Promise.all(leases.map((lease) => lease.release()));
  expect(new Set(outcomes)).toEqual(new Set(["released"]));
  // A plain string, from a connection for which the server tracks no keys.
  expect(await send(node, ["CLIENT", "INFO"])).toMatch(/ flags=N /);
}

function expectDecision(found: object, { options, isInherited }: OptionTrial): void {
  if (isInherited) expect(found).toMatchObject(options);
  else
    for (const [name, value] of Object.entries(options))
      expect(found).not.toHaveProperty([name], value);
}

describe.each(drivers)("$driver", (driver) => {
  const { createClient, createClientPool, createCluster, createSentinel } = driver;

  /** Returns the options of the duplicates that it took. */
  async function useClient(options: object) {
    const client = createClient({ url: master.url, RESP, ...options });
    const duplicate = vi.spyOn(client, "duplicate");
    await useLocks(client, master);
    // One for locks, and one for subscriptions.
    expect(duplicate).toHaveBeenCalledTimes(2);
    return duplicate.mock.results.map(({ value }) => value.options);
  }

  it.each(listTrials(CLIENT_OPTIONS, ["RESP", "emitInvalidate"]))(
    "locks work over a client with unusual values: $title",
    async (trial) => {
      for (const options of await useClient(trial.options)) expectDecision(options, trial);
    },
  );

  it.each(listTrials(SOCKET_OPTIONS))(
    "locks work over a socket with unusual values: $title",
    async (trial) => {
      for (const { socket } of await useClient({ socket: { ...trial.options } }))
        expectDecision(socket, trial);
    },
  );

  it("locks work over a socket with a fixed local port", async () => {
    await useClient({ socket: { localAddress: "127.0.0.1", localPort: await freePort() } });
  });

  it("a batch of 2,000 commands leaves in one turn of the event loop", async () => {
    const client = closing(createClient({ url: master.url }));
    const node = nodeRedisNode(client);
    await client.connect();
    await send(node, ["PING"]);
    using write = vi.spyOn(Socket.prototype, "write");
    const text = "a".repeat(100);
    const replies = Array.from({ length: 2_000 }, () => send(node, ["ECHO", text]));
    await setImmediate();
    expect(write.mock.calls.filter(([chunk]) => String(chunk).includes(text)).length).toBe(2_000);
    await Promise.all(replies);
  });

  it.each(listTrials(POOL_OPTIONS, ["cleanupDelay"]))(
    "locks work over a pool with unusual values: $title",
    async (trial) => {
      await useLocks(createClientPool({ url: master.url, RESP }, trial.options), master);
    },
  );

  it.each(listTrials(CLUSTER_OPTIONS, ["RESP"]))(
    "locks work over a cluster with unusual values: $title",
    async (trial) => {
      const server = cluster.servers[0] as RealServer;
      await useLocks(
        createCluster({ rootNodes: [{ url: server.url }], RESP, ...trial.options }),
        server,
      );
    },
  );

  it.each(listTrials(SENTINEL_OPTIONS, ["RESP"]))(
    "locks work over a sentinel with unusual values: $title",
    async (trial) => {
      const sentinelRootNodes = [{ host: "127.0.0.1", port: watched.sentinel.port }];
      await useLocks(
        createSentinel({ name: "main", sentinelRootNodes, RESP, ...trial.options }),
        master,
      );
    },
  );
});

/** What docs/operations.md tells to set: no HELLO or CLIENT, for which the proxy hangs up. */
const quietOptions = {
  "node-redis 6": { RESP: 2, disableClientInfo: true },
  "node-redis 5": { disableClientInfo: true },
} as const;

describe("behind twemproxy", () => {
  it.each(drivers)(
    "$driver behind twemproxy votes only with options that keep it quiet",
    async (driver) => {
      await using pool = await startServers(1);
      await using proxy = await startTwemproxy(pool.servers);
      const ask = (options: object) => {
        const client = closing(driver.createClient({ url: proxy.url, ...options }));
        const node = nodeRedisNode(client);
        client.connect().catch(() => {});
        return outcome(send(node, ["SET", "a", "1"]), 10_000);
      };
      expect(await ask(quietOptions[driver.driver])).toBe("OK");
      expect(await ask({})).toMatchObject({ message: expect.stringContaining("not connected") });
    },
  );
});
