import { setTimeout as sleep } from "node:timers/promises";
import { forget, once, type Redlock, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { imitateService, pollUntil, type RealServer, startServers } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { LOCKS } from "../kinds/locks.ts";
import { listLockWrites, startMonitor } from "./monitor.ts";
import {
  type Answer,
  ask,
  connect,
  createNode,
  fillMemory,
  limitMemory,
  lockOver,
  readAnswer,
  readInfo,
  startServer,
  startVersion,
  stopAfter,
  untilAnswered,
  useLock,
  VERSIONS,
} from "./setup.ts";

const KEEP = { keepMs: 60_000, waitMs: 0 };

const ADD_KEYS = `
redis.call('SELECT', ARGV[3])
for index = 1, tonumber(ARGV[1]) do
  redis.call('SET', ARGV[2] .. index, '')
  if ARGV[2] == 'expiring' then redis.call('EXPIRE', ARGV[2] .. index, 600) end
end`;

const addKeys = (server: RealServer, count: number, kind: "expiring" | "lasting", database = 0) =>
  server.command("EVAL", ADD_KEYS, "0", `${count}`, kind, `${database}`);

async function startFull(context: TestContext, policy = "volatile-ttl"): Promise<RealServer> {
  const server = await startServer(context);
  await fillMemory(server, policy);
  return server;
}

/** An ordinary cache: full, and with many older keys than any lock. */
async function makeCache(server: RealServer): Promise<void> {
  await addKeys(server, 2_000, "expiring");
  await fillMemory(server, "allkeys-lru");
}

const askOnce = (redlock: Redlock, key: string, options = {}): Promise<Answer> =>
  untilAnswered(() => once(redlock, key, { ...KEEP, ...options }, () => 1));

describe.concurrent("eviction", () => {
  it.for([
    { policy: "noeviction", lock: "granted", work: "granted" },
    { policy: "allkeys-lru", lock: "granted", work: "full" },
    { policy: "volatile-lru", lock: "granted", work: "full" },
    { policy: "allkeys-lfu", lock: "full", work: "full" },
    { policy: "volatile-lfu", lock: "full", work: "full" },
    { policy: "allkeys-random", lock: "full", work: "full" },
    { policy: "volatile-random", lock: "full", work: "full" },
    { policy: "volatile-ttl", lock: "full", work: "full" },
  ])(
    "a nearly full server with $policy and many keys answers $lock to a lock, and $work to once",
    async ({ policy, lock, work }, context) => {
      const server = await startServer(context);
      await addKeys(server, 2_000, "expiring");
      await fillMemory(server, policy);
      const redlock = connect(context, server);
      // The first answer comes from the script's own look at the server, and the second one from the reading.
      context.expect([await ask(redlock, "a"), await ask(redlock, "b")]).toEqual([lock, lock]);
      context.expect(await askOnce(redlock, "a")).toBe(work);
      context.expect(await askOnce(connect(context, server), "b")).toBe(work);
    },
  );

  it.for([
    { percent: 94, answer: "granted" },
    { percent: 96, answer: "full" },
  ])(
    "a server that may evict and is $percent % full answers $answer",
    async ({ percent, answer }, context) => {
      const server = await startServer(context);
      await fillMemory(server, "volatile-ttl", { share: percent / 100 });
      const redlock = connect(context, server);
      context
        .expect([await ask(redlock, "a"), await askOnce(redlock, "a")])
        .toEqual([answer, answer]);
    },
  );

  it.for(["allkeys-lrm", "volatile-lrm"])(
    "a nearly full cache with %s grants locks, but starts no work of once",
    async (policy, context) => {
      const server = await startVersion(context, "redis-8");
      await addKeys(server, 2_000, "expiring");
      await fillMemory(server, policy);
      const redlock = connect(context, server);
      context.expect(await ask(redlock, "a")).toBe("granted");
      context.expect(await ask(redlock, "b")).toBe("granted");
      context.expect(await askOnce(redlock, "a")).toBe("full");
    },
  );

  it.for([
    { share: 0.72, answer: "granted" },
    { share: 0.79, answer: "full" },
  ])(
    "a server that reserves a fifth of its maxmemory, as Azure does, answers $answer when it uses $share of it",
    async ({ share, answer }, context) => {
      const server = await startServer(context);
      await fillMemory(server, "volatile-lru", { share });
      const tenth = Math.round(Number(await readInfo(server, "maxmemory")) / 10);
      const reserves = `maxmemory_reservation:${tenth}\r\nmaxfragmentationmemory_reservation:${tenth}\r\n`;
      await using azure = await imitateService(server, {
        info: [["maxmemory_human:", `${reserves}%0`]],
      });
      const redlock = connect(context, azure);
      context.expect(await askOnce(redlock, "a")).toBe(answer);
      context.expect(await ask(redlock, "b")).toBe(answer);
    },
  );

  it("a policy that evicts is harmless without maxmemory", async (context) => {
    const server = await startServer(context, { args: ["--maxmemory-policy", "volatile-ttl"] });
    context.expect(await askOnce(connect(context, server), "a")).toBe("granted");
  });

  it.for([
    { policy: "volatile-lru", expiring: 999, lasting: 2_000, answer: "full" },
    { policy: "volatile-lru", expiring: 1_000, lasting: 0, answer: "granted" },
    // The ballast and the list of nodes are two more keys.
    { policy: "allkeys-lru", expiring: 0, lasting: 997, answer: "full" },
    { policy: "allkeys-lru", expiring: 500, lasting: 499, answer: "granted" },
  ])(
    "under $policy, with $expiring keys that expire and $lasting that do not, a nearly full server answers $answer",
    async ({ policy, expiring, lasting, answer }, context) => {
      const server = await startServer(context);
      // Redis evicts from all databases.
      await addKeys(server, expiring, "expiring", 3);
      await addKeys(server, lasting, "lasting");
      await fillMemory(server, policy);
      context.expect(await ask(connect(context, server), "a")).toBe(answer);
    },
  );

  it("memory that Redis does not count for eviction does not make a server full", async (context) => {
    const server = await startServer(context, { args: ["--repl-diskless-sync-delay", "0"] });
    const replica = await startServer(context);
    await replica.command("REPLICAOF", server.host, `${server.port}`);
    await pollUntil("the replica gets writes", async () => {
      await server.command("SET", "probe", "1");
      return replica.command("GET", "probe");
    });
    // What a replica has not read stays in a buffer of its master.
    await replica.hang();
    await server.command(
      "EVAL",
      "for _ = 1, 40 do redis.call('SET', 'large', string.rep('x', 1e6)) end",
      "0",
    );
    await fillMemory(server, "volatile-ttl", { share: 0.8 });
    const [used, limit] = [
      await readInfo(server, "used_memory"),
      await readInfo(server, "maxmemory"),
    ];
    context.expect(Number(used)).toBeGreaterThan(Number(limit));
    context.expect(await ask(connect(context, server), "a")).toBe("granted");
  });

  it.for(VERSIONS)(
    "%s grants locks as a cache, but none if it is about to evict them",
    async (version, context) => {
      const server = await startVersion(context, version);
      await makeCache(server);
      const redlock = connect(context, server);
      context
        .expect([await ask(redlock, "a"), await askOnce(redlock, "a")])
        .toEqual(["granted", "full"]);
      await server.command("CONFIG", "SET", "maxmemory-policy", "volatile-ttl");
      context.expect(await ask(connect(context, server), "b")).toBe("full");
      await limitMemory(server, 0.9);
      context.expect(await askOnce(connect(context, server), "b")).toBe("granted");
    },
  );

  it("no kind of lock sets a key on a full server, even as the first lock of a process", async (context) => {
    const server = await startFull(context);
    const monitor = await startMonitor(context, server);
    for (const [kind, create] of Object.entries(LOCKS)) {
      const lock = create(connect(context, server), kind);
      context.expect(await untilAnswered(() => lock.acquire({ waitMs: 0 })), kind).toBe("full");
    }
    const redlock = connect(context, server);
    const byOwner = () => tryAcquireOrExtendByOwner(redlock, "a", { owner: "me", ttlMs: 60_000 });
    context.expect(await untilAnswered(byOwner)).toBe("full");
    context.expect(listLockWrites(await monitor.take())).toEqual([]);
  });

  it("concurrent first tries on a full server all name the memory, and none blames a holder", async (context) => {
    const server = await startFull(context);
    const redlocks = Array.from({ length: 4 }, () => connect(context, server));
    const tries = [...redlocks, ...redlocks].map((redlock) => readAnswer(redlock.tryAcquire("a")));
    context.expect(await Promise.all(tries)).toEqual(tries.map(() => "full"));
  });

  it("the error of a full server names its policy, what is at risk, and allowEviction", async (context) => {
    const server = await startFull(context);
    await context
      .expect(connect(context, server).tryAcquire("a"))
      .rejects.toThrow(/volatile-ttl may evict locks.*allowEviction/);
    await makeCache(server);
    await context
      .expect(once(connect(context, server), "a", KEEP, () => 1))
      .rejects.toThrow(/allkeys-lru may evict the results of once.*allowEviction/);
  });

  it("a busy process notices that its server fills up, and a waiting call that it has room again", async (context) => {
    const server = await startServer(context);
    await fillMemory(server, "volatile-ttl", { share: 0.5 });
    const redlock = connect(context, server);
    const lease = await redlock.acquire("held");
    await limitMemory(server, 0.975);
    const use = () => readAnswer(redlock.tryUsing("a", () => {}));
    await context.expect.poll(use, { timeout: 10_000 }).toBe("full");
    await lease.extend();
    context.expect(await lease.release()).toBe("released");
    const waiting = redlock.acquire("a", { waitMs: 30_000 });
    await server.command("DEL", "{}ballast");
    context.expect((await waiting).isHeld()).toBe(true);
  });

  it("a process that locks rarely gets the right answer at its first try after each change", async (context) => {
    const server = await startServer(context);
    await fillMemory(server, "volatile-ttl", { share: 0.5 });
    const redlock = connect(context, server);
    await useLock(redlock);
    for (const [share, answer] of [
      [0.975, "full"],
      [0.5, "granted"],
    ] as const) {
      await limitMemory(server, share);
      await sleep(2_500);
      context.expect(await readAnswer(redlock.tryAcquire("a"))).toBe(answer);
    }
  });

  it("on a full server, once starts no work, but returns stored results, and forget goes on", async (context) => {
    const server = await startServer(context);
    await once(connect(context, server), "stored", KEEP, () => "first");
    await fillMemory(server, "volatile-ttl");
    const redlock = connect(context, server);
    let runs = 0;
    const call = (key: string) => once(redlock, key, KEEP, () => ++runs);
    context.expect(await call("stored")).toMatchObject({ value: "first" });
    context.expect(await readAnswer(call("new"))).toBe("full");
    context.expect(await call("stored")).toMatchObject({ value: "first" });
    await forget(redlock, "stored");
    context.expect(await readAnswer(call("stored"))).toBe("full");
    context.expect(runs).toBe(0);
  });

  it("once stores the result of work during which the server has filled up", async (context) => {
    const server = await startServer(context);
    await fillMemory(server, "volatile-ttl", { share: 0.5 });
    const redlock = connect(context, server);
    await once(redlock, "a", KEEP, async () => {
      await limitMemory(server, 0.975);
      await context.expect.poll(() => readAnswer(redlock.tryUsing("b", () => {}))).toBe("full");
      return "first";
    });
    context
      .expect(await once(redlock, "a", KEEP, () => "second"))
      .toMatchObject({ value: "first" });
  });

  it.for([
    { place: "a call", defaults: {}, allowing: { allowEviction: true }, refusing: {} },
    {
      place: "the Redlock",
      defaults: { allowEviction: true },
      allowing: {},
      refusing: { allowEviction: false },
    },
  ])(
    "allowEviction on $place lets a full server grant locks and start the work of once",
    async ({ defaults, allowing, refusing }, context) => {
      const redlock = connect(context, await startFull(context), defaults);
      context.expect(await ask(redlock, "a", allowing)).toBe("granted");
      context.expect(await ask(redlock, "b", refusing)).toBe("full");
      context.expect(await ask(redlock, "b", allowing)).toBe("granted");
      context.expect(await askOnce(redlock, "a", refusing)).toBe("full");
      context.expect(await askOnce(redlock, "a", allowing)).toBe("granted");
    },
  );

  it("restartGuard: false leaves the check of the memory on, and allowEviction the pause", async (context) => {
    const server = await startFull(context);
    context.expect(await ask(connect(context, server, { restartGuard: false }), "a")).toBe("full");
    const redlock = connect(context, server, { allowEviction: true });
    await useLock(redlock);
    await server.restart();
    context.expect(await ask(redlock, "a")).toBe("quarantined");
  });

  it("one full server of three abstains, and the others grant the lock", async (context) => {
    const { servers } = await stopAfter(context, startServers(3));
    await fillMemory(servers[0]!, "volatile-ttl");
    const monitor = await startMonitor(context, servers[0]!);
    const nodes = servers.map((server) => createNode(context, server));
    // A node that gets its command only after a majority has granted the lock takes the key, as it would take a repair.
    // So the full server must have a connection and its scripts beforehand.
    const warmUp = lockOver(context, [nodes[0]!], { keyPrefix: "warm-up:" });
    context.expect([await ask(warmUp, "a"), await askOnce(warmUp, "a")]).toEqual(["full", "full"]);
    const redlock = lockOver(context, nodes);
    const failures: string[] = [];
    redlock.on("nodeFailed", ({ node, cause }) => failures.push(`${node} ${cause.message}`));
    context.expect(await ask(redlock, "a")).toBe("granted");
    context.expect(await askOnce(redlock, "a")).toBe("granted");
    await context.expect
      .poll(() => failures[0])
      .toContain(`${nodes[0]!.name} the server is nearly full`);
    context.expect(listLockWrites(await monitor.take())).toEqual([]);
  });
});
