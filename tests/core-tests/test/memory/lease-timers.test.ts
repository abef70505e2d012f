import { AsyncLocalStorage } from "node:async_hooks";
import { Election, type Lease, once, Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";

afterEach(() => vi.useRealTimers());

it("2,000 leases are extended with few timers, and leave none", async () => {
  vi.useFakeTimers();
  const redlock = new Redlock([memoryNode()], { ttlMs: 3_000, autoExtend: true });
  const leases = [];
  for (let count = 0; count < 2_000; count++) leases.push(await redlock.acquire(`a${count}`));
  await vi.advanceTimersByTimeAsync(3_500);
  expect(leases.filter((lease) => lease.isHeld())).toHaveLength(2_000);
  expect(vi.getTimerCount()).toBeLessThan(10);
  for (const lease of leases) await lease.release();
  expect(vi.getTimerCount()).toBe(0);
});

it("a lease is extended although the timers of an earlier one were cleared", async () => {
  vi.useFakeTimers();
  const redlock = new Redlock([memoryNode()], { autoExtend: true });
  await redlock.acquire("a");
  vi.clearAllTimers();
  const lease = await redlock.acquire("b");
  await vi.advanceTimersByTimeAsync(30_000);
  expect(lease.isHeld()).toBe(true);
});

it.each<[string, (redlock: Redlock, lease: Lease) => Promise<unknown>]>([
  ["an extension", (_, lease) => lease.extend()],
  ["a wait behind the holder", (redlock) => redlock.acquire("a", { waitMs: 3_600_000 })],
  ["an endless wait behind the holder", (redlock) => redlock.acquire("a", { waitMs: Infinity })],
  ["a call without a node timeout", (redlock) => redlock.acquire("b", { nodeTimeoutMs: Infinity })],
  ["a campaign", (redlock) => new Election(redlock, "a").run(() => {})],
  ["a call of once", (redlock) => once(redlock, "b", { keepMs: 86_400_000 }, () => 1)],
  [
    "a shutdown that drains",
    (redlock) => redlock.close({ drain: true, waitForLeases: true, graceMs: 60_000 }),
  ],
])("a test keeps its lease if it runs the pending fake timers during %s", async (_, begin) => {
  vi.useFakeTimers();
  const redlock = new Redlock([memoryNode()]);
  const lease = await redlock.acquire("a");
  const startMs = Date.now();
  begin(redlock, lease).catch(() => {});
  vi.runOnlyPendingTimers();
  await vi.runOnlyPendingTimersAsync();
  expect(Date.now() - startMs).toBeLessThan(3_000);
  expect(lease.isHeld()).toBe(true);
});

it("a lease's signal aborts in the async context of its caller", async () => {
  const request = new AsyncLocalStorage<string>();
  onTestFinished(() => request.disable());
  const redlock = new Redlock([memoryNode()], { ttlMs: 1_500 });
  const contexts = ["a", "b"].map((name) =>
    request.run(name, async () => {
      const { signal } = await redlock.acquire(name);
      return new Promise((resolve) =>
        signal.addEventListener("abort", () => resolve(request.getStore())),
      );
    }),
  );
  expect(await Promise.all(contexts)).toEqual(["a", "b"]);
});
