import { type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { follow, pollUntil, type RealServer, startServers } from "@redlatch/test-servers";
import { onTestFinished } from "vitest";

/** Starts a master and its replica for one test. Resolves when the replica acknowledges writes. */
export async function startPair(): Promise<{ master: RealServer; replica: RealServer }> {
  const pool = await startServers(2);
  onTestFinished(() => pool.stop());
  const [master, replica] = pool.servers as [RealServer, RealServer];
  await follow(replica, master);
  await untilReplicated(master, replica);
  return { master, replica };
}

/** Resolves when the replica has everything that the master has now. */
export async function untilReplicated(master: RealServer, replica: RealServer): Promise<void> {
  const readOffset = async (server: RealServer) =>
    Number(
      /master_repl_offset:(\d+)/.exec(String(await server.command("INFO", "replication")))?.[1],
    );
  // A new replica gets writes only after its first acknowledgement, so an offset of 0 would prove nothing.
  await pollUntil("the master has written something", () => readOffset(master), POLLING);
  const offset = await readOffset(master);
  await pollUntil(
    "the replica is up to date",
    async () => (await readOffset(replica)) >= offset,
    POLLING,
  );
}

const POLLING = { timeoutMs: 30_000, intervalMs: 20 };

/** Cuts the link to a master's replicas, and keeps them from connecting again. */
export async function cutReplicas(master: RealServer): Promise<void> {
  await master.command("ACL", "SETUSER", "default", "-psync", "-sync");
  await master.command("CLIENT", "KILL", "TYPE", "replica");
}

/** A Redlock of one node that closes after the test. */
export function lockOver(node: RedisNode, options: RedlockOptions = {}): Redlock {
  const redlock = new Redlock([node], { nodeTimeoutMs: 5_000, ttlMs: 60_000, ...options });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  return redlock;
}

/** Reads how often a server has run a command. */
export async function countCalls(server: RealServer, command: string): Promise<number> {
  const stats = String(await server.command("INFO", "commandstats"));
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(stats)?.[1] ?? 0);
}
