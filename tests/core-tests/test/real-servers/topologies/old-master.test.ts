import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { pollUntil, type RealServer, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished } from "vitest";
import { startPair } from "../../adapters/masters.ts";

// The row of docs/operations/restarts.md in which a replica takes over while clients still reach the old master.

const POLLING = { timeoutMs: 30_000, intervalMs: 50 };
const TTL_MS = 3_000;

function createNode(server: RealServer, name: string, minReplicas = 0) {
  const client = new Redis(server.url);
  onTestFinished(() => client.disconnect());
  return ioredisNode(client, { name, minReplicas });
}

function startProcess(...nodes: ConstructorParameters<typeof Redlock>[0]): Redlock {
  const restartGuard = { maxTtlMs: TTL_MS };
  const redlock = new Redlock(nodes, { restartGuard, ttlMs: TTL_MS });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  return redlock;
}

const acquire = (redlock: Redlock) =>
  pollUntil("the lock is granted", () => redlock.acquire("job", { waitMs: 0 }), POLLING);

/** Promotes the replica while the first process holds the lock, and waits until the second one gets it. */
async function countHolders(first: Redlock, replica: RealServer, second: Redlock): Promise<number> {
  const lease = await acquire(first);
  await replica.command("REPLICAOF", "NO", "ONE");
  return [lease, await acquire(second)].filter((each) => each.isHeld()).length;
}

it("the restart guard admits a second holder while a client still reaches the old master", async () => {
  const { master, replica } = await startPair();
  const first = startProcess(createNode(master, "pair"));
  expect(await countHolders(first, replica, startProcess(createNode(replica, "pair")))).toBe(2);
});

it("with minReplicas, a lease on the old master is lost before the new master grants the lock", async () => {
  const { master, replica } = await startPair();
  const first = startProcess(createNode(master, "pair", 1));
  // Without minReplicas, because the new master has no replica yet.
  expect(await countHolders(first, replica, startProcess(createNode(replica, "pair")))).toBe(1);
});

it("one old master among three nodes admits a second holder despite the restart guard", async () => {
  const { master, replica } = await startPair();
  const pool = await startServers(2);
  onTestFinished(() => pool.stop());
  const [b, c] = pool.servers as [RealServer, RealServer];
  const unreachable = (name: string) => ({
    name,
    send: () => Promise.reject(new Error("EHOSTUNREACH")),
  });
  const first = startProcess(createNode(master, "a"), createNode(b, "b"), unreachable("c"));
  const second = startProcess(createNode(replica, "a"), unreachable("b"), createNode(c, "c"));
  expect(await countHolders(first, replica, second)).toBe(2);
});
