import { type Lease, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import {
  follow,
  hurryReplicas,
  pollUntil,
  type RealServer,
  startSentinel,
  type WatchedServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { createSentinel } from "redis";
import { expect, it } from "vitest";
import { untilReplicated } from "../../adapters/masters.ts";

// The table of setups in docs/operations/restarts.md. A second replica has priority 0, so the
// first one is promoted.

const SETUPS = [
  { replicas: 1, minReplicas: 0, locks: "go on", lateLock: "two holders" },
  { replicas: 1, minReplicas: 1, locks: "stop", lateLock: "no holder" },
  { replicas: 2, minReplicas: 1, locks: "go on", lateLock: "two holders" },
  { replicas: 2, minReplicas: 2, locks: "stop", lateLock: "no holder" },
] as const;

const POLLING = { timeoutMs: 60_000, intervalMs: 100 };
const TOO_FEW_REPLICAS = /\d of \d replicas \(minReplicas\)/;

for (const { replicas, minReplicas, locks, lateLock } of SETUPS) {
  it.concurrent(`with ${replicas === 1 ? "one replica" : "two replicas"} and minReplicas ${minReplicas}, locks ${locks} during a replica's maintenance and after a failover, and a lock that the new master has missed has ${lateLock}`, async ({
    onTestFinished,
  }) => {
    const watched = await startSentinel({ hasPassiveReplica: replicas === 2 });
    onTestFinished(() => watched.stop());
    const { redlocks, stranded, close } = connect(watched, minReplicas);
    onTestFinished(close);
    const [master, replica, passive] = watched.servers;
    const holders = await Promise.all(redlocks.map(startHolder));
    const expectLocks = (state: "go on" | "stop") =>
      Promise.all(holders.map(state === "stop" ? expectStopped : expectWorking));

    const serviced = passive ?? replica;
    await serviced.kill();
    await expectLocks(locks);
    await rejoin(serviced, master);
    await expectLocks("go on");

    // A lease of this TTL cannot outlast a missing replica. It has time to try an extension even after a stall.
    const short = locks === "stop" ? await acquire(redlocks[0], 15_000) : undefined;
    await untilReplicated(master, replica);
    await cutOff(replica);
    const late =
      lateLock === "two holders"
        ? { following: await acquire(redlocks[0]), stranded: await acquire(stranded) }
        : undefined;
    if (!late) await expectLocks("stop");

    await failOver(watched);
    await expectLocks(locks);
    if (short) {
      await pollUntil("the short lease ends", () => short.signal.aborted, POLLING);
      expect(short.signal.reason.message).toContain("its deadline has passed");
      expect(short.signal.reason.cause).toMatchObject({ code: "QUORUM_UNREACHABLE" });
      await rejoin(master, replica);
      await expectLocks("go on");
    }
    if (late) {
      await expectKeyBack(late.following, replica);
      await expectSecondHolder(late.stranded, redlocks[1]);
    }
    await Promise.all([
      expectExclusive(holders[0] as Holder, redlocks[1]),
      expectExclusive(holders[1] as Holder, redlocks[0]),
    ]);
  });
}

/** Connects through the Sentinel with each driver. `stranded` reaches only the first master. */
function connect(
  { sentinel: { host, port }, servers: [master] }: WatchedServers,
  minReplicas: number,
) {
  const ioredis = new Redis({ name: "main", sentinels: [{ host, port }] });
  const nodeRedis = createSentinel({ name: "main", sentinelRootNodes: [{ host, port }] });
  const options = { minReplicas, timeoutMs: 1_000 };
  const settings = { ttlMs: 600_000, nodeTimeoutMs: 2_000, waitMs: 0 };
  const redlocks = [
    new Redlock([ioredisNode(ioredis, options)], settings),
    new Redlock([nodeRedisNode(nodeRedis, options)], settings),
  ] as const;
  const direct = new Redis(master.url);
  const stranded = new Redlock([ioredisNode(direct, options)], settings);
  nodeRedis.connect().catch(() => {});
  const close = async () => {
    await Promise.all([...redlocks, stranded].map((redlock) => redlock.close({ graceMs: 0 })));
    direct.disconnect();
    ioredis.disconnect();
    await nodeRedis.destroy();
  };
  return { redlocks, stranded, close };
}

/** A process with a lease that outlasts the test. */
interface Holder {
  readonly redlock: Redlock;
  readonly lease: Lease;
}

const startHolder = async (redlock: Redlock): Promise<Holder> => ({
  redlock,
  lease: await acquire(redlock),
});

let names = 0;

/** Each attempt has a name of its own, so that it does not meet the key of one that has failed. */
const newName = () => `job-${names++}`;

const acquire = (redlock: Redlock, ttlMs = 600_000): Promise<Lease> =>
  pollUntil(
    "a new lock is granted",
    () => redlock.acquire(newName(), { ttlMs, autoExtend: true }),
    POLLING,
  );

async function expectWorking({ redlock, lease }: Holder): Promise<void> {
  await pollUntil("the lease is extended", () => lease.extend().then(() => true), POLLING);
  await acquire(redlock);
}

async function expectStopped({ redlock, lease }: Holder): Promise<void> {
  expect(await askMaster(() => lease.extend())).toBe("too few replicas");
  expect(await askMaster(() => redlock.acquire(newName()))).toBe("too few replicas");
}

/** Repeats a call until the master has answered it. */
function askMaster(call: () => Promise<unknown>): Promise<"granted" | "too few replicas"> {
  const decide = async () => {
    try {
      await call();
      return "granted";
    } catch (error) {
      if (TOO_FEW_REPLICAS.test(String(error))) return "too few replicas";
      throw error;
    }
  };
  return pollUntil("the master answers", decide, POLLING);
}

/** A holder that cannot reach the new master still believes that it holds the lock. */
async function expectSecondHolder(first: Lease, rival: Redlock): Promise<void> {
  const second = await rival.acquire(first.resources, { waitMs: POLLING.timeoutMs });
  expect([first.isHeld(), second.isHeld()]).toEqual([true, true]);
}

/** A holder that reaches the new master in time loses its lease, but keeps others out. */
async function expectKeyBack(lease: Lease, master: RealServer): Promise<void> {
  const hasKey = async () =>
    (await master.command("GET", `lock:${lease.resources[0]}`)) === lease.token;
  await pollUntil("the key is back", hasKey, POLLING);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
}

/** The new master refuses others until the lease is released. */
async function expectExclusive({ lease }: Holder, rival: Redlock): Promise<void> {
  const ask = async () => ({ granted: await rival.tryAcquire(lease.resources) });
  expect(await pollUntil("the rival is answered", ask, POLLING)).toEqual({ granted: null });
  await lease.release();
  await rival.acquire(lease.resources, { waitMs: POLLING.timeoutMs });
}

/** Cuts one replica's link. Its master refuses the password, so it cannot connect again. */
async function cutOff(replica: RealServer): Promise<void> {
  await replica.command("CONFIG", "SET", "masterauth", "wrong");
  await replica.command("CLIENT", "KILL", "TYPE", "master");
}

async function rejoin(server: RealServer, master: RealServer): Promise<void> {
  await server.restart();
  await follow(server, master);
}

/** Starts the failover by command, because a timeout that is short enough for a test would also fire under load. */
async function failOver({ sentinel, servers: [master, replica] }: WatchedServers): Promise<void> {
  await hurryReplicas(replica);
  await sentinel.command("SENTINEL", "SET", "main", "failover-timeout", "60000");
  await master.kill();
  const start = () => sentinel.command("SENTINEL", "FAILOVER", "main");
  await pollUntil("the Sentinel has a replica to promote", start, POLLING);
  const isPromoted = async () => String(await replica.command("ROLE")).startsWith("master");
  await pollUntil("the replica is promoted", isPromoted, POLLING);
}
