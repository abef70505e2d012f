import { setTimeout as sleep } from "node:timers/promises";
import {
  Election,
  extendByOwner,
  forget,
  type Lease,
  once,
  type Redlock,
  releaseByOwner,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import {
  follow,
  pollUntil,
  type RealServer,
  startForwarder,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { LOCKS } from "../kinds/locks.ts";
import { listLockWrites, startMonitor } from "./monitor.ts";
import {
  ask,
  connect,
  connectAndRestart,
  createNode,
  expectPause,
  HOLDERS_FIRST_MS,
  holdCutOff,
  LONGEST_PAUSE_MS,
  lockOver,
  readAnswer,
  readInfo,
  readRefusal,
  SHORT_TTL_MS,
  startServer,
  startVersion,
  stopAfter,
  untilAnswered,
  useLock,
  VERSIONS,
  waitForLock,
} from "./setup.ts";

const KEEP = { keepMs: 60_000 };
const BY_OWNER = { owner: "me", ttlMs: 60_000 };

/** Makes one attempt for each kind of new lock. */
const NEW_LOCKS: Record<string, (redlock: Redlock) => Promise<unknown>> = {
  ...Object.fromEntries(
    Object.entries(LOCKS).map(([kind, create]) => [
      `a ${kind}`,
      (redlock: Redlock) => create(redlock, "a").acquire({ waitMs: 0 }),
    ]),
  ),
  "a lock of several resources": (redlock) => redlock.tryAcquire(["a", "b"]),
  "a permit with a weight": (redlock) => new Semaphore(redlock, "a", 3).tryAcquire({ weight: 2 }),
  "a lock by owner": (redlock) => tryAcquireOrExtendByOwner(redlock, "a", BY_OWNER),
  "the work of once": (redlock) => once(redlock, "a", { ...KEEP, waitMs: 0 }, () => 1),
  "a scheduled run": (redlock) => runScheduled(redlock, "a", "1", { outageWaitMs: 0 }, () => {}),
};

/** Waits for the lock with the short TTL, and runs the work under it. */
const WAITING_CALLS: Record<string, (redlock: Redlock, work: () => void) => Promise<unknown>> = {
  using: (redlock, work) => redlock.using("a", work),
  "tryUsing with outageWaitMs": (redlock, work) =>
    redlock.tryUsing("a", { outageWaitMs: 30_000 }, work),
  once: (redlock, work) => once(redlock, "a", KEEP, work),
  "an election": (redlock, work) =>
    new Election(redlock, "a", { leaseMs: SHORT_TTL_MS }).run(work, { once: true }),
};

describe.concurrent("the pause", () => {
  it("a pause lasts 10 seconds if the TTL is longer", async (context) => {
    const { redlock, usedMs } = await connectAndRestart(context, await startServer(context));
    await redlock.acquire("a", { ttlMs: 600_000, waitMs: 60_000 });
    context.expect(performance.now() - usedMs).toBeGreaterThan(LONGEST_PAUSE_MS);
    context.expect(performance.now() - usedMs).toBeLessThan(2 * LONGEST_PAUSE_MS);
  });

  it("a candidate that has slept through a failover waits until the forgotten term has expired", async (context) => {
    const { servers } = await stopAfter(context, startServers(2));
    const [master, replica] = servers as [RealServer, RealServer];
    const target = { host: master.host, port: master.port };
    const address = await startForwarder(target);
    context.onTestFinished(() => address.stop());
    await master.command("SET", "lock:a", "another leader", "PX", "60000");
    const redlock = connect(context, { url: `redis://127.0.0.1:${address.port}` });
    // The replica is older than the candidate's first attempt, and no later one comes before the failover.
    await sleep(4_000);
    const leaseMs = 6_000;
    const election = new Election(redlock, "a", {
      leaseMs,
      renewDeadlineMs: 5_000,
      retryPeriodMs: 4_000,
    });
    const attempted = new Promise((resolve) => redlock.on("attempt", resolve));
    let electedMs = 0;
    const lead = () => {
      electedMs = performance.now();
    };
    const running = election.run(lead, { once: true });
    await attempted;
    await sleep(1_500);
    const failoverMs = performance.now();
    target.port = replica.port;
    await master.kill();
    await running;
    context.expect(electedMs - failoverMs).toBeGreaterThan(leaseMs);
  });

  it("a scheduled job with default options waits for the end of a pause, and then runs", async (context) => {
    const { redlock, usedMs } = await connectAndRestart(context, await startServer(context));
    const result = await runScheduled(redlock, "a", "1", () => performance.now() - usedMs);
    context.expect(result.ran && result.value).toBeGreaterThan(LONGEST_PAUSE_MS);
  });

  it("after a restart, a rival gets a forgotten lock only when its lease has expired", async (context) => {
    const server = await startServer(context);
    const rival = connect(context, server);
    await useLock(rival);
    const ttlMs = 2 * HOLDERS_FIRST_MS;
    const lease = await holdCutOff(context, server, ttlMs);
    await server.restart();
    await rival.acquire("a", { ttlMs, waitMs: 30_000 });
    context.expect(lease.isHeld()).toBe(false);
  });

  it("with restartGuard: false, a rival gets a forgotten lock while its lease is valid", async (context) => {
    const server = await startServer(context);
    const lease = await holdCutOff(context, server, 60_000);
    const { redlock } = await connectAndRestart(context, server, { restartGuard: false });
    context.expect(await ask(redlock, "a")).toBe("granted");
    context.expect(lease.isHeld()).toBe(true);
  });

  it("a restart guard replaces the pause, so trustNodes lets a restarted server grant locks", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server, { restartGuard: { maxTtlMs: 60_000 } });
    await redlock.trustNodes();
    await useLock(redlock);
    await server.restart();
    const { quarantinedMs } = await readRefusal(redlock);
    context.expect(quarantinedMs).toBeGreaterThan(LONGEST_PAUSE_MS);
    await redlock.trustNodes();
    context.expect(await ask(redlock, "a")).toBe("granted");
  });

  it("each call pauses for its own TTL", async (context) => {
    const { redlock } = await connectAndRestart(context, await startServer(context));
    await waitForLock(redlock, "a");
    context.expect(await ask(redlock, "b")).toBe("quarantined");
  });

  it("a process that is connected, but has never locked, pauses after a restart", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server);
    // These are the connections of the client, of its node, and of the question.
    await pollUntil(
      "the node is connected",
      async () => (await readInfo(server, "connected_clients")) === "3",
    );
    // The uptime of a server is only exact to a second, so a shorter connection proves nothing.
    await sleep(4_000);
    await server.restart();
    context.expect(await ask(redlock, "a")).toBe("quarantined");
  });

  it("a second restart begins the pause again", async (context) => {
    const server = await startServer(context);
    const { redlock } = await connectAndRestart(context, server);
    const options = { ttlMs: SHORT_TTL_MS, waitMs: 30_000 };
    await redlock.using("b", options, () => {});
    const usedMs = performance.now();
    await redlock.using("c", options, () => {});
    await server.restart();
    await expectPause(context, redlock, { server, usedMs });
  });

  it("a node pauses if its address leads to a promoted replica", async (context) => {
    const [master, replica] = await Promise.all([startServer(context), startServer(context)]);
    await follow(replica, master);
    const target = { host: master.host, port: master.port };
    await using proxy = await tcpProxy(target);
    const redlock = connect(context, proxy);
    const usedMs = await useLock(redlock);
    await replica.command("REPLICAOF", "NO", "ONE");
    target.port = replica.port;
    proxy.cut();
    await expectPause(context, redlock, { server: replica, usedMs });
  });

  it.for(VERSIONS)("a node pauses after a restart of %s", async (version, context) => {
    const server = await startVersion(context, version);
    const { redlock, usedMs } = await connectAndRestart(context, server);
    await expectPause(context, redlock, { server, usedMs });
  });

  it.for(Object.entries(NEW_LOCKS))(
    "after a restart, not even the first attempt for %s sets a key",
    async ([, attempt], context) => {
      const server = await startServer(context);
      const { redlock } = await connectAndRestart(context, server);
      const monitor = await startMonitor(context, server);
      context.expect(await untilAnswered(() => attempt(redlock))).toBe("quarantined");
      context.expect(listLockWrites(await monitor.take())).toEqual([]);
      context.expect(await readAnswer(attempt(connect(context, server)))).toBe("granted");
      context.expect(listLockWrites(await monitor.take())).not.toEqual([]);
    },
  );

  it.for(Object.entries(WAITING_CALLS))(
    "%s tries again when the pause ends",
    async ([, call], context) => {
      // After the usual delay, a call would try again too late.
      const options = { ttlMs: SHORT_TTL_MS, waitMs: 120_000, retryDelayMs: 60_000 };
      const server = await startServer(context);
      const { redlock, usedMs } = await connectAndRestart(context, server, options);
      await ask(redlock, "b");
      let workedMs = 0;
      await call(redlock, () => {
        workedMs = performance.now();
      });
      context.expect(workedMs - usedMs).toBeGreaterThan(SHORT_TTL_MS);
      context.expect(workedMs - usedMs).toBeLessThan(LONGEST_PAUSE_MS);
    },
  );

  it("a try in a pause throws an error that says why, and for how long", async (context) => {
    const { redlock, usedMs } = await connectAndRestart(context, await startServer(context));
    const { error, quarantinedMs } = await readRefusal(redlock);
    context.expect(quarantinedMs).toBeLessThanOrEqual(LONGEST_PAUSE_MS);
    context.expect(quarantinedMs).toBeGreaterThan(usedMs + LONGEST_PAUSE_MS - performance.now());
    context.expect(error.message).toContain(`quarantined for another ${quarantinedMs} ms`);
    context.expect(error.message).toMatch(/restarted or failed over.*restartGuard: false/);
  });

  it("a node fails once during a pause, and recovers when it grants a lock", async (context) => {
    const server = await startServer(context);
    const node = createNode(context, server);
    await useLock(lockOver(context, [node]));
    await server.restart();
    await ask(lockOver(context, [node]), "a");
    // This Redlock has missed the outage, so its events concern only the pause.
    const redlock = lockOver(context, [node]);
    const events: string[] = [];
    redlock.on("nodeFailed", ({ cause }) => events.push(cause.message));
    redlock.on("nodeRecovered", () => events.push("recovered"));
    await ask(redlock, "a");
    await redlock.inspect("a");
    await ask(redlock, "a");
    await waitForLock(redlock, "a");
    context.expect(events).toEqual([context.expect.stringContaining("quarantined"), "recovered"]);
  });

  it("inspect reports a pause, even as the first call after the restart", async (context) => {
    const { redlock } = await connectAndRestart(context, await startServer(context));
    const { verdict, nodes } = await pollUntil("the node answers", async () => {
      const inspection = await redlock.inspect("a");
      return inspection.nodes[0]?.state !== "failed" && inspection;
    });
    context.expect(verdict).toBe("unreachable");
    context
      .expect(nodes)
      .toMatchObject([{ state: "quarantined", quarantinedMs: context.expect.any(Number) }]);
  });

  it("inspect reports a pause if an ACL forbids the key of the line", async (context) => {
    const server = await startServer(context);
    const { redlock } = await connectAndRestart(context, server);
    await ask(redlock, "a");
    await server.command("ACL", "SETUSER", "default", "resetkeys", "~lock:b");
    const { nodes } = await redlock.inspect("b");
    context.expect(nodes).toMatchObject([{ state: "quarantined" }]);
  });
});

describe.concurrent("no needless pause", () => {
  it("a restart long ago causes no pause in a process that was idle", async (context) => {
    const { redlock } = await connectAndRestart(context, await startServer(context));
    await sleep(HOLDERS_FIRST_MS + 2_000);
    context.expect(await ask(redlock, "a", { ttlMs: SHORT_TTL_MS })).toBe("granted");
  });

  it("an outage that lasts longer than the pause is followed only by the time for holders", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server, { ttlMs: 2 * HOLDERS_FIRST_MS });
    await useLock(redlock);
    await server.kill();
    const refusal = readRefusal(redlock);
    await sleep(2 * HOLDERS_FIRST_MS + 1_000);
    await server.restart();
    context.expect((await refusal).quarantinedMs).toBeLessThanOrEqual(HOLDERS_FIRST_MS);
  });

  it("the time for which a server hangs before its restart counts towards the pause", async (context) => {
    const server = await startServer(context);
    const redlock = connect(context, server, { ttlMs: 2 * HOLDERS_FIRST_MS });
    await useLock(redlock);
    await server.hang();
    const refusal = readRefusal(redlock);
    await sleep(2 * HOLDERS_FIRST_MS + 1_000);
    await server.restart();
    context.expect((await refusal).quarantinedMs).toBeLessThanOrEqual(HOLDERS_FIRST_MS);
  });

  it("a new process gets its first lock from a server that has just restarted", async (context) => {
    const server = await startServer(context);
    await connectAndRestart(context, server);
    context.expect(await connect(context, server).tryAcquire("a")).not.toBeNull();
  });

  it.for([
    { route: "directly", hasProxy: false },
    { route: "through a proxy", hasProxy: true },
  ])(
    "a process that starts before its server and connects $route pauses only for the holders",
    async ({ hasProxy }, context) => {
      const server = await startServer(context);
      await server.kill();
      await using proxy = await tcpProxy(server);
      const refusal = readRefusal(connect(context, hasProxy ? proxy : server));
      await sleep(3_000);
      await server.restart();
      context.expect((await refusal).quarantinedMs).toBeLessThanOrEqual(HOLDERS_FIRST_MS);
    },
  );

  it("the restart of one of three servers causes no wait, but that of a second one does", async (context) => {
    const { servers } = await stopAfter(context, startServers(3));
    const nodes = servers.map((server) => createNode(context, server));
    const redlock = lockOver(context, nodes);
    await useLock(redlock);
    // A lock does not wait for the third node.
    await redlock.inspect("a");
    await servers[0]!.restart();
    context.expect(await redlock.tryAcquire("a")).not.toBeNull();
    const readState = async () => (await redlock.inspect("b")).nodes[0]?.state;
    await context.expect.poll(readState).toBe("quarantined");
    context.expect(await redlock.tryAcquire("b")).not.toBeNull();
    await servers[1]!.restart();
    context.expect(await ask(redlock, "c")).toBe("quarantined");
  });
});

describe.concurrent("what goes on during a pause", () => {
  async function startDurable(context: TestContext) {
    const server = await startServer(context, { persistence: "aof-always" });
    const redlock = connect(context, server);
    return {
      server,
      redlock,
      async pause(): Promise<void> {
        await server.restart();
        context.expect(await ask(redlock, "new")).toBe("quarantined");
      },
      async expectStillPaused(): Promise<void> {
        context.expect(await ask(redlock, "new")).toBe("quarantined");
      },
    };
  }

  it("every kind of lease is extended and released during a pause", async (context) => {
    const { redlock, pause, expectStillPaused } = await startDurable(context);
    const leases: Lease[] = [];
    for (const [kind, create] of Object.entries(LOCKS))
      leases.push(await create(redlock, kind).acquire());
    await pause();
    await Promise.all(
      leases.map(async (lease) => {
        await lease.extend(120_000);
        context.expect(lease.remainingMs()).toBeGreaterThan(60_000);
        context.expect(await lease.release()).toBe("released");
      }),
    );
    await expectStillPaused();
  });

  it("a lock is extended and released by its owner during a pause", async (context) => {
    const { redlock, pause, expectStillPaused } = await startDurable(context);
    await tryAcquireOrExtendByOwner(redlock, "a", BY_OWNER);
    await pause();
    context.expect(await extendByOwner(redlock, "a", BY_OWNER)).toBe(true);
    context.expect(await tryAcquireOrExtendByOwner(redlock, "a", BY_OWNER)).toBe(true);
    context.expect(await releaseByOwner(redlock, "a", BY_OWNER)).toBe("released");
    await expectStillPaused();
  });

  it("a lease that was handed over is restored during a pause", async (context) => {
    const { redlock, pause, expectStillPaused } = await startDurable(context);
    const handle = await (await redlock.acquire("a")).handOver();
    await pause();
    context.expect((await redlock.restore(handle)).isHeld()).toBe(true);
    await expectStillPaused();
  });

  it("a node in a pause still names the holder of a lock", async (context) => {
    const { server, redlock, pause } = await startDurable(context);
    await useLock(redlock);
    await connect(context, server).acquire("a", { owner: "other" });
    await pause();
    context.expect(await ask(redlock, "a")).toBe("held");
    context.expect(await redlock.inspect("a")).toMatchObject({ holder: { owner: "other" } });
  });

  it("once returns a stored result during a pause, and forget deletes it", async (context) => {
    const { server, redlock, pause, expectStillPaused } = await startDurable(context);
    await once(redlock, "a", KEEP, () => "first");
    await pause();
    context
      .expect(await once(redlock, "a", KEEP, () => "second"))
      .toMatchObject({ value: "first" });
    await forget(redlock, "a");
    await expectStillPaused();
    const result = await once(connect(context, server), "a", KEEP, () => "third");
    context.expect(result).toMatchObject({ value: "third" });
  });

  it.for([
    { lock: "kept", persistence: "aof-always" },
    { lock: "forgotten", persistence: "none" },
  ] as const)(
    "once stores the result of work that finishes during a pause, if the server has $lock its lock",
    async ({ persistence }, context) => {
      const server = await startServer(context, { persistence });
      const redlock = connect(context, server);
      await once(redlock, "a", KEEP, async () => {
        await server.restart();
        return ask(redlock, "new");
      });
      context.expect(await ask(redlock, "new")).toBe("quarantined");
      const result = await once(connect(context, server), "a", KEEP, () => "again");
      context.expect(result).toMatchObject({ value: "quarantined" });
    },
  );
});
