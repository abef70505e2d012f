import { setTimeout as sleep } from "node:timers/promises";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, replicate, startCluster } from "@redlatch/test-servers";
import { Cluster } from "ioredis";
import { expect, it, onTestFinished } from "vitest";
import { lockOver } from "../adapters/masters.ts";
import { readSection } from "./manual.ts";

const CONDITIONS = readSection("operations.md", "No second holder after a failover");

/** The key of this lock is in a slot of the first shard. */
const RESOURCE = "{b}";

/** A Cluster with two shards of two replicas each, and a lock on the first shard. The second one loses its replicas. */
async function stopReplicasOfOneShard(settings: readonly string[]) {
  const args = ["--cluster-node-timeout", "3000", "--cluster-replica-no-failover", "yes"];
  const pools = await Promise.all(
    [2, 1, 1, 1, 1].map((shards) => startCluster(shards, { args: [...args, ...settings] })),
  );
  onTestFinished(async () => void (await Promise.all(pools.map((pool) => pool.stop()))));
  const servers = pools.flatMap((pool) => pool.servers);
  const [masters, replicas] = [servers.slice(0, 2), servers.slice(2)];
  await Promise.all(
    replicas.map((replica, index) => replicate(replica, masters[index < 2 ? 0 : 1]!, masters)),
  );

  const client = new Cluster(masters.map(({ host, port }) => ({ host, port })));
  onTestFinished(() => client.disconnect());
  const node = ioredisNode(client, { minReplicas: 2, timeoutMs: 2_000 });
  const redlock = lockOver(node, { ttlMs: 600_000 });
  redlock.on("nodeFailed", () => {});
  const lease = await redlock.acquire(RESOURCE);
  expect(await masters[0]!.command("GET", `lock:${RESOURCE}`)).toBe(lease.token);

  await Promise.all(replicas.slice(2).map((replica) => replica.kill()));
  const countReplicas = () => Promise.all(masters.map(readReplicaCount));
  return { lease, countReplicas, rival: lockOver(node) };
}

async function readReplicaCount(master: RealServer): Promise<number> {
  return Number(/connected_slaves:(\d+)/.exec(String(await master.command("INFO")))?.[1]);
}

it("a healthy shard keeps its replicas and its locks with the printed setting, and loses them without it", async () => {
  const [, name, value] = /every server has `(\S+) (\S+)`/.exec(CONDITIONS) ?? [];
  const advised = await stopReplicasOfOneShard([`--${name}`, `${value}`]);
  const control = await stopReplicasOfOneShard([]);

  await expect.poll(control.countReplicas).toEqual([1, 1]);
  await expect(control.lease.extend()).rejects.toThrow("1 of 2 replicas");

  // The control started later, so a replica of this Cluster would have moved by now.
  await sleep(2_000);
  expect(await advised.countReplicas()).toEqual([2, 0]);
  await advised.lease.extend();
  expect(await advised.rival.tryAcquire(RESOURCE)).toBeNull();
  expect(await advised.rival.tryUsing(`${RESOURCE}:new`, () => {})).toMatchObject({ ran: true });
}, 120_000);
