import { vi } from "vitest";

/** Lets the time of the fake timers pass until the promise is settled. */
export async function finish(running: Promise<void>): Promise<void> {
  let isSettled = false;
  const settle = () => {
    isSettled = true;
  };
  running.then(settle, settle);
  while (!isSettled) await vi.advanceTimersToNextTimerAsync();
  return running;
}
