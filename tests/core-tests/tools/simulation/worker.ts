import { parentPort } from "node:worker_threads";
import { WORLDS, type World } from "./worlds.ts";

/** A range of seeds. */
export interface Batch {
  readonly from: number;
  readonly count: number;
  /** @defaultValue "locks" */
  readonly world?: World | undefined;
}

/** The result of a batch. */
export interface BatchResult extends Batch {
  readonly acquisitions: number;
  readonly events: number;
  readonly faults: number;
  readonly failing: readonly { readonly seed: number; readonly violation: string }[];
}

/** Simulates a batch of seeds. */
export async function runBatch({ from, count, world = "locks" }: Batch): Promise<BatchResult> {
  let acquisitions = 0;
  let events = 0;
  let faults = 0;
  const failing: { seed: number; violation: string }[] = [];
  for (let seed = from; seed < from + count; seed++) {
    const result = await WORLDS[world]({ seed }).catch((error: unknown) => String(error));
    if (typeof result === "string") {
      failing.push({ seed, violation: result });
      continue;
    }
    acquisitions += result.acquisitions;
    events += result.events;
    faults += result.faults.length;
    const [first] = result.violations;
    if (first) failing.push({ seed, violation: `${first.invariant}: ${first.message}` });
  }
  return { from, count, acquisitions, events, faults, failing };
}

// Simulations create thousands of errors, and stack traces take time. To find the origin of an error, replay the seed
// in the main thread.
Error.stackTraceLimit = 0;

parentPort?.on("message", async (batch: Batch) => {
  parentPort?.postMessage(await runBatch(batch));
});
