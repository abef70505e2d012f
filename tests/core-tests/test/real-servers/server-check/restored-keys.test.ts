import { setTimeout as sleep } from "node:timers/promises";
import {
  Election,
  type Leadership,
  once,
  ReadWriteLock,
  type Redlock,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { type RealServer, startServers, tcpProxy } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { LOCKS } from "../kinds/locks.ts";
import {
  EXTENDED_TTL_MS,
  expectKeyBack,
  expectLoss,
  expectReleaseAfterLoss,
  hold,
  LONG_TTL_MS,
  PROMPTLY,
  readKey,
  startWork,
  untilKeyIsOn,
  untilRenewed,
} from "./holder.ts";
import { listLockWrites, startMonitor } from "./monitor.ts";
import { ask, connect, createNode, lockOver, startServer, stopAfter } from "./setup.ts";

const LONG = { ttlMs: LONG_TTL_MS };
const EXTENDED = { ttlMs: EXTENDED_TTL_MS };
const LOST = { code: "LEASE_LOST" };
const HELD = { code: "RESOURCE_HELD" };

/** A key that must not come back gets this much time to do so. */
const SETTLE_MS = 1_500;

/** Lists the keys of locks, permits and readers. */
const listKeys = async (server: RealServer): Promise<string[]> =>
  ((await server.command("KEYS", "*")) as string[])
    .filter((key) => /^(lock:|readers-)/.test(key))
    .sort();

/** Restarts the server without data, and waits until it has the keys again that `select` accepts. */
async function restartUntilBack(
  { expect }: TestContext,
  server: RealServer,
  select = (_key: string) => true,
): Promise<void> {
  const keys = (await listKeys(server)).filter(select);
  expect(keys).not.toEqual([]);
  await server.restart();
  await expect.poll(() => listKeys(server), PROMPTLY).toEqual(keys);
}

describe.concurrent("the kinds of lock", () => {
  it.for(Object.entries(LOCKS))(
    "a %s is lost in a restart without data, but keeps others out until its release",
    async ([, create], context) => {
      const server = await startServer(context);
      const lock = create(connect(context, server, LONG), "a");
      const lease = await lock.acquire();
      await lock.fill?.();
      await restartUntilBack(context, server);
      await expectLoss(context, lease);
      const rival = create(connect(context, server), "a");
      await context.expect(rival.oppose({ waitMs: 0 })).rejects.toMatchObject(HELD);
      context.expect(await lease.release()).toBe("expired");
      context.expect((await rival.oppose({ waitMs: 0 })).isHeld()).toBe(true);
    },
  );

  const USING: Record<string, (redlock: Redlock, work: () => Promise<void>) => Promise<unknown>> = {
    "several resources": (redlock, work) => redlock.using(["a", "b"], work),
    "a permit with a weight": (redlock, work) =>
      new Semaphore(redlock, "a", 3).using({ weight: 2 }, work),
    "a read lock": (redlock, work) => new ReadWriteLock(redlock, "a").read.using(work),
  };

  it.for(Object.entries(USING))(
    "the keys of %s come back, and are renewed until the work ends",
    async ([, call], context) => {
      const server = await startServer(context);
      const redlock = connect(context, server, EXTENDED);
      const work = await startWork<void>(context, (work) => call(redlock, work));
      const keys = await listKeys(server);
      await restartUntilBack(context, server);
      await sleep(EXTENDED_TTL_MS + 500);
      context.expect(await listKeys(server)).toEqual(keys);
      context.expect(await work.finish()).toMatchObject(LOST);
      await context.expect.poll(() => listKeys(server), { timeout: 2_000 }).toEqual([]);
    },
  );

  it("a leader is deposed by a restart without data, and has no successor while its work runs", async (context) => {
    const server = await startServer(context);
    const options = { leaseMs: LONG_TTL_MS, renewDeadlineMs: 500_000, retryPeriodMs: 200_000 };
    const election = new Election(connect(context, server), "a", options);
    const work = await startWork<Leadership>(context, (work) => election.run(work, { once: true }));
    await restartUntilBack(context, server);
    await context.expect.poll(() => work.held.signal.aborted, PROMPTLY).toBe(true);

    let hasSuccessor = false;
    const successor = new Election(connect(context, server), "a", { retryPeriodMs: 100 });
    const lead = () => {
      hasSuccessor = true;
    };
    const succeeding = successor.run(lead, { once: true });
    await sleep(SETTLE_MS);
    context.expect(hasSuccessor).toBe(false);
    await work.finish();
    await context.expect.poll(() => hasSuccessor, PROMPTLY).toBe(true);
    await succeeding;
  });

  it("after a restart without data, a new process waits for the running work of once, and gets its result", async (context) => {
    const server = await startServer(context);
    const call = (work: Parameters<typeof once<unknown>>[3], waitMs: number) =>
      once(connect(context, server, LONG), "a", { keepMs: 60_000, waitMs }, work);
    const work = await startWork(context, (work) =>
      call((lease) => work(lease).then(() => "first"), 30_000),
    );
    await restartUntilBack(context, server);
    // The test does not look at the lease, because the value of work that has seen its loss is not stored.
    await context.expect(call(() => "second", 0)).rejects.toMatchObject(HELD);
    await work.finish();
    context.expect(await call(() => "second", 30_000)).toEqual({ ran: false, value: "first" });
  });

  it("the key of a scheduled job comes back, but not the one that records its run", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server, LONG);
    const work = await startWork(context, (work) => runScheduled(redlock, "job", "first", work));
    context.expect(await listKeys(server)).toContain("lock:scheduled:job:first");
    await restartUntilBack(context, server, (key) => !key.endsWith(":first"));
    await expectLoss(context, work.held);
    const other = connect(context, server);
    const run = (id: string) => runScheduled(other, "job", id, () => {});
    context.expect(await run("first")).toEqual({ ran: false, reason: "overlap" });
    context.expect(await work.finish()).toMatchObject(LOST);
    context.expect(await run("second")).toMatchObject({ ran: true });
  });

  it("locks by owner and leases that were handed over do not come back", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server, LONG);
    await tryAcquireOrExtendByOwner(redlock, "by-owner", { owner: "me", ...LONG });
    (await redlock.acquire("handed-over")).handOver();
    await redlock.acquire("held");
    await restartUntilBack(context, server, (key) => key === "lock:held");
    await sleep(SETTLE_MS);
    context.expect(await listKeys(server)).toEqual(["lock:held"]);
  });

  it("a process that has only restored a lease puts its key back", async (context) => {
    const server = await startServer(context);
    const handle = (await connect(context, server, LONG).acquire("a")).handOver();
    const lease = await connect(context, server).restore(handle);
    await server.restart();
    await expectKeyBack(context, server, lease);
    await lease.release();
    context.expect(await readKey(server, lease)).toBeNull();
  });
});

describe.concurrent("the life of keys that come back", () => {
  it("a key comes back again after a second restart, and its lease is lost only once", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server);
    const events: string[] = [];
    for (const name of ["acquired", "lost"] as const) redlock.on(name, () => events.push(name));
    const work = await hold(context, redlock);
    for (const _ of ["first", "second"]) {
      await server.restart();
      await expectKeyBack(context, server, work.held);
    }
    await expectReleaseAfterLoss(context, server, work);
    context.expect(events).toEqual(["acquired", "lost"]);
  });

  it("the key of a lease from acquire comes back only until the deadline that the lease had", async (context) => {
    const server = await startServer(context);
    const lease = await connect(context, server, { ttlMs: 9_000 }).acquire("a");
    await server.kill();
    const latestExpiryMs = Date.now() + 9_000;
    await sleep(1_000);
    await server.restart();
    await expectKeyBack(context, server, lease);
    const expiryMs = Number(await server.command("PEXPIRETIME", "lock:a"));
    context.expect(expiryMs).toBeLessThan(latestExpiryMs + 500);
    await sleep(expiryMs - Date.now() + 200);
    context.expect(await readKey(server, lease)).toBeNull();
  });

  it("a holder takes nothing from a process that has got its lock first, and puts its key back after that one's release", async (context) => {
    const server = await startServer(context);
    await using link = await tcpProxy(server);
    const work = await hold(context, connect(context, link));
    await link.refuse();
    await server.restart();
    const rival = await connect(context, server).acquire("a");
    await link.listen();
    await expectLoss(context, work.held);
    await sleep(SETTLE_MS);
    context.expect(await readKey(server, rival)).toBe(rival.token);
    context.expect(await rival.release()).toBe("released");
    await expectKeyBack(context, server, work.held);
    await expectReleaseAfterLoss(context, server, work);
  });

  it("running work goes before a waiter when the key of an earlier holder expires after a restart", async (context) => {
    const server = await startServer(context);
    await using link = await tcpProxy(server);
    const work = await hold(context, connect(context, link));
    await link.refuse();
    await server.restart();
    await server.command("SET", "lock:a", "earlier", "PX", `${LONG_TTL_MS}`);
    const rival = connect(context, server, { retryDelayMs: 5 });
    const waiting = rival.using("a", { waitMs: 60_000 }, () => performance.now());
    await link.listen();
    await context.expect.poll(() => rival.inspect("a"), PROMPTLY).toMatchObject({ waiters: 2 });
    await server.command("PEXPIRE", "lock:a", "1");
    await expectKeyBack(context, server, work.held);
    const endMs = performance.now();
    await work.finish();
    context.expect(await waiting).toBeGreaterThan(endMs);
  });

  it("minHoldMs keeps the lock taken if a restart stops the work at its signal", async (context) => {
    const server = await startServer(context);
    const work = await hold(context, connect(context, server), "a", { minHoldMs: 120_000 });
    const stopped = new Promise((resolve) =>
      work.held.signal.addEventListener("abort", () => resolve(work.finish())),
    );
    await server.restart();
    context.expect(await stopped).toMatchObject(LOST);
    const ttlMs = await server.command("PTTL", "lock:a");
    context.expect(ttlMs).toSatisfy((ms: number) => ms > 60_000 && ms <= 120_000);
  });

  const DELETIONS: Record<string, (server: RealServer, context: TestContext) => Promise<unknown>> =
    {
      DEL: (server) => server.command("DEL", "lock:a"),
      forceRelease: (server, context) => connect(context, server).forceRelease("a"),
    };

  it.for(Object.entries(DELETIONS))(
    "%s of a key that has come back lasts, even through another restart",
    async ([, remove], context) => {
      const server = await startServer(context);
      const work = await hold(context, connect(context, server), "a", EXTENDED);
      await server.restart();
      await expectKeyBack(context, server, work.held);
      const monitor = await startMonitor(context, server);
      await remove(server, context);
      // The holder finds the key gone when it would renew it.
      await sleep(EXTENDED_TTL_MS);
      context.expect(listLockWrites(await monitor.take())).toEqual([]);
      await server.restart();
      await sleep(SETTLE_MS);
      context.expect(await readKey(server, work.held)).toBeNull();
    },
  );

  it.for(Object.entries(DELETIONS))(
    "a lease goes on through a restart that loses nothing, and %s afterwards lasts",
    async ([, remove], context) => {
      const server = await startServer(context, { persistence: "aof-always" });
      const work = await hold(context, connect(context, server), "a", { ttlMs: 9_000 });
      await server.restart();
      await untilRenewed(server, work.held);
      context.expect(work.held.isHeld()).toBe(true);
      await remove(server, context);
      await expectLoss(context, work.held);
      await sleep(SETTLE_MS);
      context.expect(await readKey(server, work.held)).toBeNull();
    },
  );

  it("the question after a restart that loses nothing does not make a lease longer", async (context) => {
    const server = await startServer(context, { persistence: "aof-always" });
    const lease = await connect(context, server).acquire("a", LONG);
    const readExpiry = async () => Number(await server.command("PEXPIRETIME", "lock:a"));
    const [expiryMs, { deadline }] = [await readExpiry(), lease];
    await server.kill();
    await sleep(3_000);
    await server.restart();
    await context.expect.poll(() => server.command("INFO", "commandstats")).toContain("evalsha");
    await sleep(SETTLE_MS);
    context.expect(lease.isHeld()).toBe(true);
    context.expect(lease.deadline).toBeLessThan(deadline + 100);
    context.expect(await readExpiry()).toBeLessThan(expiryMs + 100);
    // The answer has shown the key on the new server, so a later deletion is no loss of data.
    await connect(context, server).forceRelease("a");
    await context.expect(lease.extend()).rejects.toMatchObject(LOST);
    await sleep(SETTLE_MS);
    context.expect(await readKey(server, lease)).toBeNull();
  });

  it("a key that has expired in a partition without a restart does not come back", async (context) => {
    const server = await startServer(context);
    await using link = await tcpProxy(server);
    const work = await hold(context, connect(context, link), "a", EXTENDED);
    await link.refuse();
    await context.expect.poll(() => readKey(server, work.held)).toBeNull();
    await link.listen();
    await sleep(2 * SETTLE_MS);
    context.expect(await readKey(server, work.held)).toBeNull();
  });
});

describe.concurrent("three servers", () => {
  async function holdOnThree(context: TestContext) {
    const { servers } = await stopAfter(context, startServers(3));
    const createNodes = () => servers.map((server) => createNode(context, server));
    const work = await hold(context, lockOver(context, createNodes()));
    for (const server of servers) await untilKeyIsOn(server, work.held);
    const readKeys = () => Promise.all(servers.map((server) => readKey(server, work.held)));
    return {
      servers,
      work,
      readKeys,
      everywhere: servers.map(() => work.held.token),
      askAsNewProcess: () => ask(lockOver(context, createNodes()), "a"),
    };
  }

  it("if three servers restart one at a time, a lease goes on, and its key is repaired on each", async (context) => {
    const { servers, work, readKeys, everywhere } = await holdOnThree(context);
    for (const server of servers) {
      await server.restart();
      await context.expect.poll(readKeys, PROMPTLY).toEqual(everywhere);
    }
    context.expect(work.held.isHeld()).toBe(true);
    context.expect(await work.finish()).toBeUndefined();
  });

  it("if two of three servers restart together, a lease is lost, and its key comes back on both", async (context) => {
    const { servers, work, readKeys, everywhere, askAsNewProcess } = await holdOnThree(context);
    const restarted = servers.slice(0, 2);
    await Promise.all(restarted.map((server) => server.kill()));
    await Promise.all(restarted.map((server) => server.restart()));
    await expectLoss(context, work.held);
    await context.expect.poll(readKeys, PROMPTLY).toEqual(everywhere);
    context.expect(await askAsNewProcess()).toBe("held");
    context.expect(await work.finish()).toMatchObject(LOST);
    await context.expect.poll(readKeys).toEqual([null, null, null]);
  });
});

describe.concurrent("the options", () => {
  it.for([{ allowEviction: false }, { allowEviction: true }])(
    "with restartGuard: false and allowEviction: $allowEviction, a holder neither asks after a restart nor puts its key back",
    async ({ allowEviction }, context) => {
      const server = await startServer(context);
      const redlock = connect(context, server, { restartGuard: false, allowEviction });
      const { held } = await hold(context, redlock);
      await server.restart();
      context.expect(await ask(redlock, "b")).toBe("granted");
      await sleep(SETTLE_MS);
      context.expect(held.signal.aborted).toBe(false);
      await context.expect(held.extend()).rejects.toMatchObject(LOST);
      await sleep(SETTLE_MS);
      context.expect(await readKey(server, held)).toBeNull();
    },
  );

  it.for([{ allowEviction: false }, { allowEviction: true }])(
    "with a restart guard and allowEviction: $allowEviction, a holder puts its key back on a server in quarantine",
    async ({ allowEviction }, context) => {
      const server = await startServer(context);
      const options = { restartGuard: { maxTtlMs: LONG_TTL_MS }, allowEviction };
      const redlock = connect(context, server, options);
      await redlock.trustNodes();
      const work = await hold(context, redlock);
      await server.restart();
      await expectLoss(context, work.held);
      await untilKeyIsOn(server, work.held);
      context.expect(await ask(redlock, "b")).toBe("quarantined");
      // The quarantine replaces the time for holders, so that ending it is enough.
      await redlock.trustNodes();
      context.expect(await ask(redlock, "b")).toBe("granted");
      context.expect(await ask(connect(context, server, options), "a")).toBe("held");
      await expectReleaseAfterLoss(context, server, work);
    },
  );

  it("with allowEviction alone, a holder puts its key back", async (context) => {
    const server = await startServer(context);
    const work = await hold(context, connect(context, server, { allowEviction: true }));
    await server.restart();
    await expectKeyBack(context, server, work.held);
  });
});
