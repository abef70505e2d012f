import type { Clock } from "@redlatch/core";
import { systemClock } from "@redlatch/core/internal";

/** Calls back after `ms`, without keeping the process alive. Returns a function that cancels the call. */
export function startBackgroundTimer(clock: Clock, ms: number, callback: () => void): () => void {
  const isInBackground = true;
  return clock.after(ms, callback, isInBackground);
}

/** The same on the system's clock. */
export const after = (ms: number, callback: () => void): (() => void) =>
  startBackgroundTimer(systemClock, ms, callback);

export const sleep = (clock: Clock, ms: number): Promise<void> =>
  new Promise((resolve) => startBackgroundTimer(clock, ms, resolve));

/** Returns a function that reads the milliseconds since now. Only the wall clock counts while a machine is suspended. */
export function startStopwatch(): () => number {
  const monotonicMs = performance.now();
  const wallMs = Date.now();
  return () => Math.max(performance.now() - monotonicMs, Date.now() - wallMs);
}
