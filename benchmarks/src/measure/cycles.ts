import { setImmediate as nextTurn } from "node:timers/promises";
import type { Locker } from "../subject.ts";
import { NO_ANSWER, within } from "./limit.ts";
import { median } from "./statistics.ts";

export interface CycleWish {
  /** Each task has its own key, which begins with this. */
  readonly keyPrefix: string;
  /** The number of tasks that acquire and release at the same time. */
  readonly concurrency: number;
  readonly durationMs: number;
  /** How long to wait for the last ones. */
  readonly graceMs: number;
}

export interface CycleSlice {
  /** The median duration of an acquisition with its release. */
  readonly medianMs: number;
  readonly perSecond: number;
  /** User and system time of this process. */
  readonly cpuMsPerCycle: number;
  readonly failed: number;
  /** The number of tasks that were still waiting at the end. */
  readonly stuck: number;
  readonly firstError: string | undefined;
}

/** Acquires and releases free locks for a while. */
export async function runCycles(locker: Locker, wish: CycleWish): Promise<CycleSlice> {
  const latenciesMs: number[] = [];
  let failed = 0;
  let stuck = wish.concurrency;
  let firstError: string | undefined;
  const cpu = process.cpuUsage();
  const startMs = performance.now();
  const endMs = startMs + wish.durationMs;
  const lane = async (key: string): Promise<void> => {
    for (let nowMs = performance.now(); nowMs < endMs;) {
      try {
        const release = await locker.acquire(key);
        await release();
        const doneMs = performance.now();
        latenciesMs.push(doneMs - nowMs);
        nowMs = doneMs;
      } catch (error) {
        failed++;
        firstError ??= String(error);
        await nextTurn();
        nowMs = performance.now();
      }
    }
    stuck--;
  };
  const lanes = Array.from({ length: wish.concurrency }, (_, index) =>
    lane(`${wish.keyPrefix}:${index}`),
  );
  const ended = await within(wish.durationMs + wish.graceMs, Promise.all(lanes));
  const { user, system } = process.cpuUsage(cpu);
  const elapsedMs = ended === NO_ANSWER ? wish.durationMs : performance.now() - startMs;
  return {
    medianMs: median(latenciesMs),
    perSecond: (latenciesMs.length / elapsedMs) * 1_000,
    cpuMsPerCycle: (user + system) / 1_000 / latenciesMs.length,
    failed,
    stuck,
    firstError,
  };
}
