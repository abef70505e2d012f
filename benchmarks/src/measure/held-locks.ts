import { setTimeout as sleep } from "node:timers/promises";
import type { Locker, LossSignal } from "../subject.ts";

/** How many locks are acquired at once. */
const BATCH_SIZE = 500;

export interface HoldWish {
  readonly locks: number;
  /** The time over which the locks are acquired one by one. Without it they come in one burst. */
  readonly spreadMs?: number;
}

export interface HoldingCost {
  /** User and system time of this process, as a share of one core. */
  readonly cpuShare: number;
  /** By how much the heap has grown since before the first lock, without garbage. */
  readonly heapBytes: number;
  /** The number of locks that the library has reported as lost. */
  readonly lost: number;
}

export interface HeldLocks {
  /** Measures what the locks cost during this time. */
  watch(durationMs: number): Promise<HoldingCost>;
  /** Ends the work under all locks, and does not wait for their release. */
  end(): void;
}

/** Acquires locks that the library extends by itself. Resolves when all of them are held. */
export async function holdLocks(
  { using }: Locker,
  { locks, spreadMs = 0 }: HoldWish,
): Promise<HeldLocks> {
  if (!using) throw new Error("this subject does not extend its locks by itself");
  const heapBeforeBytes = measureHeapBytes();
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const hold = (key: string) =>
    new Promise<LossSignal>((resolve, reject) => {
      using(key, (signal) => {
        resolve(signal);
        return ended;
      }).catch(reject);
    });
  const signals: LossSignal[] = [];
  const batchSize = spreadMs > 0 ? 1 : BATCH_SIZE;
  const startMs = performance.now();
  while (signals.length < locks) {
    const earlyMs = startMs + (spreadMs * signals.length) / locks - performance.now();
    if (earlyMs > 0) await sleep(earlyMs);
    const keys = Array.from(
      { length: Math.min(batchSize, locks - signals.length) },
      (_, index) => `lease:${signals.length + index}`,
    );
    signals.push(...(await Promise.all(keys.map(hold))));
  }
  return {
    async watch(durationMs) {
      const cpuShare = await measureCpuShare(durationMs);
      const lost = signals.filter(({ aborted }) => aborted).length;
      return { cpuShare, lost, heapBytes: measureHeapBytes() - heapBeforeBytes };
    },
    end,
  };
}

async function measureCpuShare(durationMs: number): Promise<number> {
  const cpu = process.cpuUsage();
  const startMs = performance.now();
  await sleep(durationMs);
  const { user, system } = process.cpuUsage(cpu);
  return (user + system) / 1_000 / (performance.now() - startMs);
}

/** A forced collection slows locks down for a while, so call this only before the warm-up or after the measurement. */
function measureHeapBytes(): number {
  if (!globalThis.gc) throw new Error("measuring the heap needs node --expose-gc");
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}
