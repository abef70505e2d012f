import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { systemClock } from "../src/runtime/clock.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function expectCallAfter(delayMs: number): void {
  const callback = vi.fn();
  systemClock.after(delayMs, callback);
  vi.advanceTimersByTime(delayMs - 1);
  expect(callback).toHaveBeenCalledTimes(0);
  vi.advanceTimersByTime(1);
  expect(callback).toHaveBeenCalledTimes(1);
  expect(vi.getTimerCount()).toBe(0);
}

it.each([10, 1_000, 1_001, 2_000, 3_600_500])(
  "a wait by the system's clock calls back once after %d ms",
  expectCallAfter,
);

it("a long wait by the system's clock ends under fake timers that leave the clocks alone", () => {
  vi.useRealTimers();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  expectCallAfter(3_600_500);
});

it("a long wait by the system's clock counts the time for which the process was frozen", () => {
  const callback = vi.fn();
  systemClock.after(10_000, callback);
  const now = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 60_000);
  vi.advanceTimersByTime(1_001);
  now.mockRestore();
  expect(callback).toHaveBeenCalledTimes(1);
});

it.each([2 ** 31, Infinity])(
  "a wait of %d ms by the system's clock does not end early, and can be cancelled",
  (delayMs) => {
    const callback = vi.fn();
    const cancel = systemClock.after(delayMs, callback);
    vi.advanceTimersByTime(60_000);
    expect(vi.getTimerCount()).toBe(1);
    cancel();
    expect(vi.getTimerCount()).toBe(0);
    expect(callback).toHaveBeenCalledTimes(0);
  },
);

it("a timer keeps the process alive until it is cancelled, and is cleared as a background timer", () => {
  vi.useRealTimers();
  using set = vi.spyOn(globalThis, "setTimeout");
  using clear = vi.spyOn(globalThis, "clearTimeout");
  const cancel = systemClock.after(500, () => {});
  const timer = set.mock.results[0]!.value;
  const unref = vi.spyOn(timer, "unref");
  expect(timer.hasRef()).toBe(true);
  cancel();
  expect(unref).toHaveBeenCalledBefore(clear);
});

it.each([7, undefined])("a timer can be cancelled if setTimeout returns %s", (timer) => {
  using _set = vi.spyOn(globalThis, "setTimeout").mockReturnValue(timer as never);
  using clear = vi.spyOn(globalThis, "clearTimeout");
  systemClock.after(500, () => {})();
  expect(clear).toHaveBeenCalledWith(timer);
});
