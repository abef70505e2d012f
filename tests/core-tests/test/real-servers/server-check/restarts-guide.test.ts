import { ioredisNode } from "@redlatch/ioredis";
import {
  follow,
  pollUntil,
  type RealServer,
  startCluster,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { describe, it, type TestContext } from "vitest";
import { untilReplicated } from "../../adapters/masters.ts";
import { ContestedLock, TTL_MS } from "../../procedures/contested-lock.ts";
import { LOCKS } from "../kinds/locks.ts";
import { drivers, startMasters } from "./clusters.ts";
import { expectKeyBack, hold, LONG_TTL_MS } from "./holder.ts";
import {
  ask,
  connect,
  fillMemory,
  lockOver,
  readInfo,
  startServer,
  stopAfter,
  useLock,
} from "./setup.ts";

// The statements of docs/operations/restarts.md that the other tests in this folder do not cover.

const UNREACHABLE = { code: "QUORUM_UNREACHABLE" };

async function startPair(context: TestContext): Promise<[RealServer, RealServer]> {
  const { servers } = await stopAfter(context, startServers(2));
  const [master, replica] = servers as [RealServer, RealServer];
  await follow(replica, master);
  await untilReplicated(master, replica);
  return [master, replica];
}

/** In virtual time: whether a lease survives an outage, whenever that begins between two extensions. */
async function outlastsOutage(fault: "hang" | "kill", outageMs: number): Promise<boolean> {
  for (let beginMs = 0; beginMs < TTL_MS / 3; beginMs += 100) {
    const lock = new ContestedLock();
    const lease = await lock.hold({ autoExtend: true }, "A");
    const server = lock.servers("A")[0]!;
    await lock.clock.advance(beginMs);
    server[fault]();
    await lock.clock.advance(outageMs);
    if (fault === "hang") server.resume();
    else server.restart({ persistence: "all" });
    await lock.clock.advance(TTL_MS);
    if (!lease.isHeld()) return false;
  }
  return true;
}

it.for(["hang", "kill"] as const)(
  "after a %s, a lease survives an outage of half the default TTL, but not always one of 70 percent",
  async (fault, { expect }) => {
    expect(await outlastsOutage(fault, 0.5 * TTL_MS)).toBe(true);
    expect(await outlastsOutage(fault, 0.7 * TTL_MS)).toBe(false);
  },
);

describe.concurrent("one server", () => {
  it("a new call waits for a server that hangs, and a lease goes on afterwards", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server);
    const lease = await redlock.acquire("a");
    const failed = new Promise((resolve) => redlock.on("nodeFailed", resolve));
    await server.hang();
    const waiting = redlock.acquire("b", { nodeTimeoutMs: 1_000, waitMs: 30_000 });
    await failed;
    await server.resume();
    context.expect((await waiting).isHeld()).toBe(true);
    await lease.extend();
  });

  it.for([
    { file: "a snapshot", persistence: "rdb" },
    { file: "an append-only file", persistence: "aof-always" },
  ] as const)(
    "after a restart from $file, a lease in that file goes on, and a later one is lost and gets its key back",
    async ({ persistence }, context) => {
      const server = await startServer(context, { persistence });
      const redlock = connect(context, server);
      const saved = await hold(context, redlock, "saved");
      if (persistence === "rdb") await server.command("SAVE");
      await server.keepDisk();
      const later = await hold(context, redlock, "later");
      await server.restart({ disk: "kept" });
      await expectKeyBack(context, server, later.held);
      await saved.held.extend();
      context.expect(await saved.finish()).toBeUndefined();
    },
  );

  it("by default, a promoted replica grants a lock that its holder still extends on the old master", async (context) => {
    const [master, replica] = await startPair(context);
    await replica.command("REPLICAOF", "NO", "ONE");
    const lease = await connect(context, master).acquire("a");
    context.expect(await ask(connect(context, replica), "a")).toBe("granted");
    await lease.extend();
  });

  it("a full server with noeviction extends and releases every kind of lease", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server);
    const leases = await Promise.all(
      Object.entries(LOCKS).map(([kind, create]) => create(redlock, kind).acquire()),
    );
    await server.command("CONFIG", "SET", "maxmemory", "1");
    for (const lease of leases) {
      await lease.extend(LONG_TTL_MS);
      context.expect(await lease.release()).toBe("released");
    }
  });

  it("on a full server with noeviction, a new call waits for free memory", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server);
    await server.command("CONFIG", "SET", "maxmemory", "1");
    const waiting = redlock.acquire("a", { waitMs: 30_000 });
    await context
      .expect(redlock.acquire("b", { waitMs: 500 }))
      .rejects.toMatchObject({ ...UNREACHABLE, reason: "full_server" });
    await server.command("CONFIG", "SET", "maxmemory", "0");
    context.expect((await waiting).isHeld()).toBe(true);
  });

  it("with minReplicas, a full master with noeviction extends no lease", async (context) => {
    const [master] = await startPair(context);
    const client = new Redis(master.url);
    context.onTestFinished(() => client.disconnect());
    const node = ioredisNode(client, { minReplicas: 1, timeoutMs: 5_000 });
    const lease = await lockOver(context, [node]).acquire("a");
    await master.command("CONFIG", "SET", "maxmemory", "1");
    await context
      .expect(lease.extend())
      .rejects.toMatchObject({ ...UNREACHABLE, reason: "full_server" });
  });
});

describe.concurrent("a full LRU cache", () => {
  const KEYS = 2_000;
  const VALUE_BYTES = 10_000;
  const WRITE = `redis.call('SET', 'cache:' .. index, string.rep('x', ${VALUE_BYTES}), 'EX', 600)`;
  const READ = "redis.call('GET', 'cache:' .. index)";

  const forEachKey = (server: RealServer, command: string) =>
    server.command("EVAL", `for index = 1, ${KEYS} do ${command} end`, "0");

  /** Redis compares the ages of keys in whole seconds. */
  const untilOlder = (server: RealServer, key: string) =>
    pollUntil(
      "the key is a second old",
      async () => Number(await server.command("OBJECT", "IDLETIME", key)) >= 1,
      { intervalMs: 50 },
    );

  /** Takes a lock on a full cache, which then must evict over a quarter of its keys. */
  async function evictBesideLock(context: TestContext, { readsKeys }: { readsKeys: boolean }) {
    // With the default of 5 samples, Redis would come across the lock only by chance.
    const server = await startServer(context, { args: ["--maxmemory-samples", "64"] });
    await forEachKey(server, WRITE);
    await fillMemory(server, "volatile-lru");
    await untilOlder(server, `cache:${KEYS}`);
    const lease = await connect(context, server).acquire("a", { ttlMs: LONG_TTL_MS });
    await untilOlder(server, "lock:a");
    if (readsKeys) await forEachKey(server, READ);
    await server.command("SETRANGE", "new", `${0.4 * KEYS * VALUE_BYTES}`, "x");
    await pollUntil(
      "the server has evicted keys",
      async () => Number(await readInfo(server, "evicted_keys")) > KEYS / 4,
    );
    await server.command("DEL", "new");
    return { lease, answer: await ask(connect(context, server), "a") };
  }

  it("a cache that only reads all its keys evicts a held lock, and admits a second holder", async (context) => {
    const { lease, answer } = await evictBesideLock(context, { readsKeys: true });
    context.expect([lease.isHeld(), answer]).toEqual([true, "granted"]);
    await context.expect(lease.extend()).rejects.toMatchObject({ code: "LEASE_LOST" });
  });

  it("control: a cache that does not read its keys evicts them before a held lock", async (context) => {
    const { lease, answer } = await evictBesideLock(context, { readsKeys: false });
    context.expect(answer).toBe("held");
    await lease.extend();
  });
});

// The first master has the slot of the tag `b`, and the last one has that of `a`.
describe.concurrent.each(drivers)("a Cluster over $driver", ({ open }) => {
  it("a restarted master pauses in a process that has used it, but not in one whose first attempt there succeeds", async (context) => {
    const masters = await startMasters(context);
    const [user, stranger] = await Promise.all([open(context, masters), open(context, masters)]);
    await useLock(stranger, "{a}earlier");
    await useLock(user, "{b}earlier");
    await masters[0].restart();
    context.expect(await ask(user, "{b}1")).toBe("quarantined");
    context.expect(await ask(stranger, "{b}2")).toBe("granted");
  });

  it("by default, a master that stays down also stops the extensions on other masters", async (context) => {
    const { servers } = await stopAfter(context, startCluster(3));
    const [failing, ...others] = servers as [RealServer, RealServer, RealServer];
    const lease = await (await open(context, servers)).acquire("{a}1");
    await failing.kill();
    // The default is 15 seconds.
    for (const server of others)
      await server.command("CONFIG", "SET", "cluster-node-timeout", "1000");
    await pollUntil("the Cluster is down", async () =>
      String(await others[1].command("CLUSTER", "INFO")).includes("cluster_state:fail"),
    );
    await context.expect(lease.extend()).rejects.toMatchObject(UNREACHABLE);
    for (const server of others) {
      await server.command("CONFIG", "SET", "cluster-node-timeout", "15000");
      await server.command("CONFIG", "SET", "cluster-require-full-coverage", "no");
    }
    await pollUntil("the lease is extended", () => lease.extend().then(() => true));
  });
});
