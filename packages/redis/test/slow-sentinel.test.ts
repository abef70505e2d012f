import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Sentinel } from "../src/client.ts";
import { watchForSlowConnection } from "../src/slow-sentinel.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Whether a sentinel counts as slow that is told to connect, and is ready, this long after its node was created. */
function isSlow(openMs: number, readyMs: number): boolean {
  const startMs = performance.now();
  const sentinel = {
    get isOpen() {
      return performance.now() - startMs >= openMs;
    },
    get isReady() {
      return performance.now() - startMs >= readyMs;
    },
  };
  const onSlow = vi.fn();
  watchForSlowConnection(sentinel as Sentinel, onSlow);
  vi.advanceTimersByTime(10_000);
  expect(vi.getTimerCount()).toBe(0);
  return onSlow.mock.calls.length > 0;
}

it.each([
  [0, 0, false],
  [0, 400, false],
  [0, 600, true],
  [3_100, 3_400, false],
  [3_240, 3_510, true],
  [3_100, 3_700, true],
  [Infinity, Infinity, false],
])("a sentinel that connects from %d ms to %d ms is slow: %s", (openMs, readyMs, expected) => {
  expect(isSlow(openMs, readyMs)).toBe(expected);
});
