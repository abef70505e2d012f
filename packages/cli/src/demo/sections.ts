import type { Redlock } from "@redlatch/core";
import type { Section } from "./race.ts";

/** Lets one worker in at a time. Each worker has its own Redlock. */
export function lockedSection(
  createRedlock: (worker: string) => Redlock,
  resource: string,
  ttlMs: number,
): Section {
  return (worker, work, signal) => {
    const options = {
      ttlMs,
      owner: worker,
      waitMs: Infinity,
      retryDelayMs: 20,
      signal,
      fencing: true,
      // The race counts only the losses that keep a worker from writing.
      onLost: "return",
    } as const;
    return createRedlock(worker).using(resource, options, work);
  };
}

/** Lets all workers in at any time. */
export const openSection: Section = (_worker, work) => work({ assertHeld() {} });
