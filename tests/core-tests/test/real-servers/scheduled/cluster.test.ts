import { type RedisNode, Redlock, runScheduled } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { type ServerPool, startCluster } from "@redlatch/test-servers";
import { Cluster } from "ioredis";
import { createCluster } from "redis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";

let pool: ServerPool;

beforeAll(async () => {
  pool = await startCluster(3);
});
afterAll(() => pool?.stop());

function connectIoredis(): RedisNode {
  const client = new Cluster(pool.servers.map(({ host, port }) => ({ host, port })));
  onTestFinished(() => client.disconnect());
  return ioredisNode(client);
}

async function connectNodeRedis(): Promise<RedisNode> {
  const client = createCluster({ rootNodes: pool.servers.map(({ url }) => ({ url })) });
  await client.connect();
  onTestFinished(() => client.destroy());
  return nodeRedisNode(client);
}

it.each([
  { name: "cleanup", fencing: false },
  { name: "report", fencing: true },
  { name: "{tenant:7}:invoices", fencing: true },
])(
  "on a Cluster, machines with both clients do each run of $name once",
  async ({ name, fencing }) => {
    const nodes = [connectIoredis(), connectIoredis(), await connectNodeRedis()];
    const machines = nodes.map((node) => new Redlock([node], { fencing, nodeTimeoutMs: 5_000 }));
    async function startAll(second: number, work = async () => {}): Promise<string[]> {
      const date = new Date(second * 1_000);
      const calls = machines.map((redlock) => runScheduled(redlock, name, date, work));
      return (await Promise.all(calls))
        .map((result) => (result.ran ? "ran" : result.reason))
        .sort();
    }

    // The runs have different slots, so most are on another master than the job's lock.
    for (let second = 0; second < 10; second++)
      expect(await startAll(second)).toEqual(["duplicate", "duplicate", "ran"]);
    const slow = await startAll(10, async () => {
      expect(await startAll(11)).toEqual(["duplicate", "duplicate", "overlap"]);
    });
    expect(slow).toContain("ran");
    await Promise.all(machines.map((redlock) => redlock.close()));
  },
);
