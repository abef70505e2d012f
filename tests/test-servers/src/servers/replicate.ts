import { pollUntil } from "../polling.ts";
import type { RealServer } from "./real-server.ts";

/** Turns a node of another cluster into a replica in this one. Resolves when all `masters` know it. */
export async function replicate(
  replica: RealServer,
  master: RealServer,
  masters: readonly RealServer[],
): Promise<void> {
  await hurryReplicas(master);
  await replica.command("CLUSTER", "RESET", "HARD");
  // The replica is introduced to each of them, because gossip would take long.
  for (const { host, port } of masters) {
    await replica.command("CLUSTER", "MEET", host, String(port));
  }
  const id = String(await master.command("CLUSTER", "MYID"));
  await pollUntil("the replica replicates", async () => {
    await replica.command("CLUSTER", "REPLICATE", id);
    return true;
  });
  await pollUntil(
    "the replica is linked and known to all",
    async () => {
      const info = String(await replica.command("INFO", "replication"));
      const slots = await Promise.all(masters.map((server) => server.command("CLUSTER", "SLOTS")));
      const known = slots.every((reply) => JSON.stringify(reply).includes(`${replica.port}`));
      return info.includes("master_link_status:up") && known;
    },
    { timeoutMs: 30_000, intervalMs: 50 },
  );
}

/**
 * Makes a master send its data to a new replica at once. By default it waits 5 seconds for more replicas. A Cluster
 * lists a replica only after it has received something, which may be a ping every 10 seconds.
 */
export async function hurryReplicas(master: RealServer): Promise<void> {
  await master.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
  await master.command("CONFIG", "SET", "repl-ping-replica-period", "1");
}
