import { AsyncLocalStorage } from "node:async_hooks";
import { Redlock } from "@redlatch/core";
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
