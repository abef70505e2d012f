import { startTimer } from "@redlatch/core/internal";

/** Calls back after `ms`, without keeping the process alive. Returns a function that cancels the call. */
export function after(ms: number, callback: () => void): () => void {
  const isInBackground = true;
  return startTimer(ms, callback, isInBackground);
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => after(ms, resolve));

/** Returns a function that reads the milliseconds since now. Only the wall clock counts while a machine is suspended. */
export function startStopwatch(): () => number {
  const monotonicMs = performance.now();
  const wallMs = Date.now();
  return () => Math.max(performance.now() - monotonicMs, Date.now() - wallMs);
}
