import { setTimeout as sleep } from "node:timers/promises";
import type { Locker, LossSignal } from "../subject.ts";

/** The most locks that are acquired concurrently. */
const BATCH_SIZE = 500;

export interface HoldWish {
  readonly locks: number;
  /** The time over which the locks are acquired evenly. Without it they come in one burst. */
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
  /** How long it took to acquire all locks. */
  readonly acquiredAfterMs: number;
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
  const startMs = performance.now();
  while (signals.length < locks) {
    const earlyMs = startMs + (spreadMs * signals.length) / locks - performance.now();
    if (earlyMs > 0) await sleep(earlyMs);
    // One lock after the other would fall behind, because thousands are due in a second.
    const due = countDue(locks, spreadMs, performance.now() - startMs) - signals.length;
    const keys = Array.from(
      { length: Math.min(BATCH_SIZE, Math.max(1, due)) },
      (_, index) => `lease:${signals.length + index}`,
    );
    signals.push(...(await Promise.all(keys.map(hold))));
  }
  return {
    acquiredAfterMs: performance.now() - startMs,
    async watch(durationMs) {
      const cpuShare = await measureCpuShare(durationMs);
      const lost = signals.filter(({ aborted }) => aborted).length;
      return { cpuShare, lost, heapBytes: measureHeapBytes() - heapBeforeBytes };
    },
    end,
  };
}

/** Returns how many locks should have been requested by now. The first is due at the start. */
const countDue = (locks: number, spreadMs: number, elapsedMs: number): number =>
  elapsedMs >= spreadMs ? locks : Math.floor((locks * elapsedMs) / spreadMs) + 1;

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
