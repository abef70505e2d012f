import { startTimer } from "../../core/src/runtime/clock.ts";

declare const process: { nextTick(call: () => void): void };

// Read once, because fake timers that replace it later would delay commands.
export const nextTick: (call: () => void) => void = process.nextTick.bind(process);

/** Resolves when the current code and the promises that it settles have run, before any timer or I/O. */
export const afterThisTick = (): Promise<void> => new Promise(nextTick);

/** Calls back after `ms`, without keeping the process alive. Returns a function that cancels the call. */
export const after = (ms: number, callback: () => void): (() => void) =>
  startTimer(ms, callback, true);

/** Returns a function that reads the milliseconds since now. Only the wall clock counts while a machine is suspended. */
export function startStopwatch(): () => number {
  const [monotonicMs, wallMs] = [performance.now(), Date.now()];
  return () => Math.max(performance.now() - monotonicMs, Date.now() - wallMs);
}
