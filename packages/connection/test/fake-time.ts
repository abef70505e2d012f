import { afterEach, beforeEach, vi } from "vitest";

/** Runs each test of a file on fake timers. */
export function useFakeTime(): void {
  beforeEach(() => {
    vi.useFakeTimers();
    // At 0, a moment could not be told from a duration.
    vi.advanceTimersByTime(1_000_000);
  });
  afterEach(() => void vi.useRealTimers());
}

export const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** Lets `ms` pass, and returns the value or the error of a promise, or "pending". So no test can hang. */
export async function peek(promise: Promise<unknown>, ms = 0): Promise<unknown> {
  let outcome: unknown = "pending";
  const note = (value: unknown) => {
    outcome = value;
  };
  promise.then(note, note);
  await pass(ms);
  return outcome;
}
