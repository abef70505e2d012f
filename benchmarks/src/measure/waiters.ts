import { setTimeout as sleep } from "node:timers/promises";
import type { Locker } from "../subject.ts";
import { NO_ANSWER, within } from "./limit.ts";
import { monotonicMs } from "./monotonic.ts";
import type { Span } from "./overlaps.ts";
import { sum } from "./statistics.ts";

export interface WaiterWish {
  readonly key: string;
  readonly waiters: number;
  /** How long each task holds the lock. */
  readonly holdMs: number;
  readonly durationMs: number;
  /** A call that the library has not answered after this time counts as a timeout, and ends its task. */
  readonly limitMs: number;
}

export interface WaiterSlice {
  /** The number of locks that were acquired within the duration. */
  readonly locks: number;
  /** The number of calls that gave up, or got no answer. */
  readonly timeouts: number;
  /** All holds, including those that began too late to count. */
  readonly spans: readonly Span[];
  /** How long each call waited, whether it got the lock or not. */
  readonly waitsMs: readonly number[];
}

const PAUSE_AFTER_FAILURE_MS = 5;

/** Lets tasks compete for one key for a while. Calls that began in that time may wait to their end. */
export async function runWaiters(locker: Locker, wish: WaiterWish): Promise<WaiterSlice> {
  let locks = 0;
  let timeouts = 0;
  const spans: Span[] = [];
  const waitsMs: number[] = [];
  const endMs = monotonicMs() + wish.durationMs;
  const runTask = async (): Promise<void> => {
    do {
      const askedMs = monotonicMs();
      const release = await within(wish.limitMs, locker.acquire(wish.key)).catch(() => undefined);
      const answeredMs = monotonicMs();
      waitsMs.push(answeredMs - askedMs);
      if (typeof release !== "function") {
        timeouts++;
        if (release === NO_ANSWER) return;
        await sleep(PAUSE_AFTER_FAILURE_MS);
        continue;
      }
      if (answeredMs < endMs) locks++;
      await sleep(wish.holdMs);
      spans.push([answeredMs, monotonicMs()]);
      // A release that fails shows in the waits of the others.
      await within(wish.limitMs, release()).catch(() => {});
    } while (monotonicMs() < endMs);
  };
  await Promise.all(Array.from({ length: wish.waiters }, runTask));
  return { locks, timeouts, spans, waitsMs };
}

/** Returns the smallest number of locks, relative to the mean. 0 if there were none. */
export function leastToMean(locks: readonly number[]): number {
  const mean = sum(locks) / locks.length;
  return mean === 0 ? 0 : Math.min(...locks) / mean;
}
