import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Mutex } from "../src/index.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("a pause that was aborted leaves no timer, which would keep the process alive", async () => {
  const refuse = async () => "held -1 other";
  const mutex = new Mutex({ eval: refuse, evalsha: refuse }, "a", { retryInterval: 60_000 });
  const controller = new AbortController();
  const waiting = mutex.acquire(controller.signal);
  await vi.advanceTimersByTimeAsync(100);
  expect(vi.getTimerCount()).toBe(1);
  controller.abort(new Error("shutdown"));
  await expect(waiting).rejects.toThrow("shutdown");
  expect(vi.getTimerCount()).toBe(0);
});
