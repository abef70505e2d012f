import { expect, it } from "vitest";
import { Cluster } from "../src/cluster/cluster.ts";
import { DEFAULT_CONDITIONS } from "../src/cluster/settings.ts";

/** Runs a cluster, and lists what happens in it with the times. */
async function record(seed: number, stepMs: number): Promise<readonly string[]> {
  const cluster = new Cluster({ ...DEFAULT_CONDITIONS, seed });
  const history: string[] = [];
  cluster.on((happening) => history.push(`${cluster.clock.now} ${JSON.stringify(happening)}`));
  const { clock } = cluster;
  while (clock.now < 6_000) await clock.advanceTo(Math.min(clock.now + stepMs, 6_000));
  return history;
}

it.each([
  [1, 2],
  [1, 5],
  [2, 3],
  [3, 4],
])("the workers go on while nodes %i and %i fail", async (first, second) => {
  const cluster = new Cluster(DEFAULT_CONDITIONS);
  await cluster.clock.advance(3_000);
  cluster.breakNode(first, "kill");
  cluster.breakNode(second, "hang");
  const before = cluster.workers.map(({ updates }) => updates);
  await cluster.clock.advance(12_000);
  cluster.workers.forEach(({ updates }, index) => {
    expect(updates).toBeGreaterThan(before[index] as number);
  });
  expect(cluster.counter.lostUpdates).toBe(0);
});

it("nobody gets the lock while three of five nodes are cut off, and somebody does afterwards", async () => {
  const cluster = new Cluster(DEFAULT_CONDITIONS);
  for (const node of [1, 2, 3]) cluster.breakNode(node, "cut-off");
  await cluster.clock.advance(10_000);
  expect(cluster.counter.updates).toBe(0);
  for (const node of [1, 2, 3]) cluster.breakNode(node, "recover");
  await cluster.clock.advance(5_000);
  expect(cluster.counter.updates).toBeGreaterThan(0);
});

it("without a lock the same work loses updates", async () => {
  const cluster = new Cluster(DEFAULT_CONDITIONS);
  await cluster.clock.advance(20_000);
  expect(cluster.counter.lostUpdates).toBe(0);
  expect(cluster.openCounter.lostUpdates).toBeGreaterThan(0);
});

it("the same seed gives the same course of events, however the time is divided", async () => {
  const history = await record(7, 16.7);
  expect(history.length).toBeGreaterThan(10);
  expect(await record(7, 250)).toEqual(history);
  expect(await record(8, 250)).not.toEqual(history);
});
