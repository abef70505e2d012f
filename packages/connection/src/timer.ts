declare const process: { nextTick(call: () => void): void };

// Read once, because fake timers that replace it later would delay commands.
export const nextTick: (call: () => void) => void = process.nextTick.bind(process);

/** Resolves when the current code and the promises that it settles have run, before any timer or I/O. */
export const afterThisTick = (): Promise<void> => new Promise(nextTick);

/** Calls back after `ms`, without keeping the process alive. Returns a function that cancels the call. */
export function after(ms: number, callback: () => void): () => void {
  const timer = setTimeout(callback, ms);
  // Not every runtime's timers have it.
  (timer as { unref?(): void }).unref?.();
  return () => clearTimeout(timer);
}

/** Returns a function that reads the milliseconds since now. Only the wall clock counts while a machine is suspended. */
export function startStopwatch(): () => number {
  const [monotonicMs, wallMs] = [performance.now(), Date.now()];
  return () => Math.max(performance.now() - monotonicMs, Date.now() - wallMs);
}
