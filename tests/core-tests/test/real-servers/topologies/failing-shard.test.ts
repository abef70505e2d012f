import { setTimeout as sleep } from "node:timers/promises";
import { type RedisNode, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { startCluster } from "@redlatch/test-servers";
import { Cluster } from "ioredis";
import { createCluster } from "redis";
import { expect, it, onTestFinished, vi } from "vitest";

it("with both clients, a Cluster that has lost one master is named once, and does not flood the events", async () => {
  const pool = await startCluster(3, { args: ["--cluster-require-full-coverage", "no"] });
  onTestFinished(() => pool.stop());
  const ioredis = new Cluster(pool.servers.map(({ host, port }) => ({ host, port })));
  const nodeRedis = createCluster({ rootNodes: pool.servers.map(({ url }) => ({ url })) });
  for (const client of [ioredis, nodeRedis]) client.on("error", () => {});
  await nodeRedis.connect();
  onTestFinished(() => {
    ioredis.disconnect();
    nodeRedis.destroy();
  });
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  onTestFinished(() => warn.mockRestore());

  const nodes: RedisNode[] = [ioredisNode(ioredis), nodeRedisNode(nodeRedis)];
  const plain = nodes.map((node) => new Redlock([node]));
  const watched = nodes.map((node) => new Redlock([node]));
  const failures = watched.map((redlock) => {
    const listener = vi.fn();
    redlock.on("nodeFailed", listener);
    return listener;
  });
  const redlocks = [...plain, ...watched];
  for (const redlock of redlocks) await redlock.using("first", { waitMs: 30_000 }, () => {});

  await pool.servers[0]!.kill();
  let grants = 0;
  for (let step = 0; step < 600 && warn.mock.calls.length < plain.length; step++) {
    for (const [index, redlock] of redlocks.entries())
      redlock.tryUsing(`order:${step}:${index}`, () => grants++).catch(() => {});
    await sleep(50);
  }
  await Promise.all(redlocks.map((redlock) => redlock.close()));

  expect(grants).toBeGreaterThan(0);
  expect(warn.mock.calls).toEqual(plain.map(() => [expect.stringContaining("no usable answer")]));
  for (const { mock } of failures) {
    expect(mock.calls.length).toBeGreaterThan(0);
    expect(mock.calls.length).toBeLessThan(5);
  }
});
