import { register } from "prom-client";
import { once, ReadWriteLock, Redlock } from "redlatch";
import { memoryNode } from "redlatch/testing";
import { expect, it, onTestFinished } from "vitest";
import { measure } from "../src/prom-client.ts";

/** The current value of a metric with these labels. */
async function readValue(name: string, labels: Record<string, string> = {}): Promise<unknown> {
  const metric = (await register.getMetricsAsJSON()).find((candidate) =>
    name.startsWith(candidate.name),
  );
  const values = metric?.values as { metricName?: string; labels: object; value: number }[];
  const isMeant = (labelsOfValue: object) =>
    Object.entries(labels).every(([label, value]) => Reflect.get(labelsOfValue, label) === value);
  return values.find((found) => (found.metricName ?? name) === name && isMeant(found.labels))
    ?.value;
}

it("the recipe for prom-client measures waiting, holds, losses, refusals and failing nodes", async () => {
  const nodes = ["a", "b", "c"].map((name) => memoryNode({ name }));
  const redlock = new Redlock(nodes);
  onTestFinished(() => register.clear());
  measure(redlock);
  nodes[0]?.kill();
  const lock = new ReadWriteLock(redlock, "a");
  const reader = await lock.read.acquire();
  const writing = lock.write.acquire();
  await expect.poll(() => readValue("redlatch_waiting")).toBe(1);
  expect(await readValue("redlatch_held")).toBe(1);
  expect(await readValue("redlatch_node_failing", { node: "a" })).toBe(1);
  await reader.release();
  const writer = await writing;
  await lock.read.tryAcquire();
  writer.handOver();
  const deleted = await redlock.acquire("b");
  const other = new Redlock(nodes);
  await other.forceRelease("b");
  await deleted.release();
  await other.close();
  expect(await readValue("redlatch_waiting")).toBe(0);
  expect(await readValue("redlatch_held")).toBe(0);
  const acquired = "redlatch_acquire_duration_seconds_count";
  expect(await readValue(acquired, { outcome: "acquired" })).toBe(3);
  expect(await readValue(acquired, { outcome: "held" })).toBe(1);
  const held = "redlatch_hold_duration_seconds_count";
  expect(await readValue(held, { outcome: "released" })).toBe(1);
  expect(await readValue(held, { outcome: "handed_over" })).toBe(1);
  expect(await readValue(held, { outcome: "lost" })).toBe(1);
  for (const _ of ["a run", "a hit", "a hit"])
    await once(redlock, "c", { keepMs: 60_000 }, () => 1);
  expect(await readValue(acquired, { outcome: "acquired" })).toBe(4);
  expect(await readValue(acquired, { outcome: "hit" })).toBe(2);
  expect(await readValue(acquired, { outcome: "held" })).toBe(1);
  await once(redlock, "d", { keepMs: 60_000 }, () => 1n).catch(() => {});
  expect(await readValue("redlatch_results_not_stored_total")).toBe(1);
  await redlock.close();
});
