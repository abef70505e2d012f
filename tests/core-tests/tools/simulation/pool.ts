import { Worker } from "node:worker_threads";
import type { Batch, BatchResult } from "./worker.ts";

/** Small enough to show progress, and large enough to keep the threads busy. */
const BATCH = 20;

/** The progress of a run. */
export interface Progress {
  readonly result: BatchResult;
  /** All seeds before this one were simulated. */
  readonly next: number;
}

/** Simulates seeds on several threads, until `count` are done or the time is over. */
export async function runSeeds(
  wish: Batch & { readonly workers: number },
  isTimeUp: () => boolean,
  onProgress: (progress: Progress) => void,
): Promise<void> {
  const end = wish.from + wish.count;
  let upcoming = wish.from;
  const done = new Set<number>();
  let next = wish.from;
  const take = (): Batch | undefined => {
    if (upcoming >= end || isTimeUp()) return undefined;
    const from = upcoming;
    upcoming = Math.min(end, from + BATCH);
    return { from, count: upcoming - from, world: wish.world };
  };
  const finish = (result: BatchResult): void => {
    done.add(result.from);
    while (done.delete(next)) next = Math.min(end, next + BATCH);
    onProgress({ result, next });
  };
  await Promise.all(Array.from({ length: wish.workers }, () => work(take, finish)));
}

/** A worker thread does not inherit the module hooks of the main thread. */
const USE_SOURCES = new URL("../../../test-servers/src/processes/use-sources.ts", import.meta.url);

function work(take: () => Batch | undefined, finish: (result: BatchResult) => void): Promise<void> {
  const worker = new Worker(new URL("worker.ts", import.meta.url), {
    execArgv: ["--import", USE_SOURCES.href],
  });
  return new Promise((resolve, reject) => {
    const goOn = (): void => {
      const batch = take();
      if (batch) worker.postMessage(batch);
      else resolve(worker.terminate().then(() => {}));
    };
    worker.on("message", (result: BatchResult) => {
      finish(result);
      goOn();
    });
    worker.on("error", reject);
    goOn();
  });
}
