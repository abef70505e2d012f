import { afterEach, expect, it, vi } from "vitest";
import Redlock from "../../redlock/src/index.ts";

afterEach(() => void vi.useRealTimers());

it("a test that runs its pending fake timers during a release does not jump to the end of the lock", async () => {
  vi.useFakeTimers();
  let reply = Promise.resolve(1);
  const client = { eval: () => reply, evalsha: () => reply };
  const lock = await new Redlock([client as never]).acquire(["a"], 3_600_000);
  reply = new Promise(() => {});
  const startMs = Date.now();
  lock.release();
  await vi.advanceTimersByTimeAsync(0);
  await vi.runOnlyPendingTimersAsync();
  expect(Date.now() - startMs).toBeLessThan(3_000);
});
