import { setImmediate } from "node:timers/promises";
import { parentPort } from "node:worker_threads";
import { simulateServerCheck } from "../server-check/simulate.ts";
import { WORLDS } from "../simulation/worlds.ts";
import type { Job, Kill, Outcome } from "./job.ts";

const SIMULATIONS = { ...WORLDS, "server-check": simulateServerCheck };

/** Runs in a worker thread: simulates seeds with a build of the core, until one violates an invariant. */
async function run({
  core,
  invariants,
  seeds,
  conditions,
  world = "locks",
}: Job): Promise<Outcome> {
  // Each simulation takes the classes that it needs from the build.
  const build = core === undefined ? {} : await import(core);
  let kill: Kill | undefined;
  let acquisitions = 0;
  for (const seed of seeds) {
    const result = await SIMULATIONS[world]({
      ...build,
      ...conditions,
      seed,
    });
    acquisitions += result.acquisitions;
    // A simulation consists only of microtasks. Objects that the core has registered for finalization are released only
    // between tasks.
    await setImmediate();
    const violation = result.violations.find(
      ({ invariant }) => invariants?.includes(invariant) ?? true,
    );
    if (!violation) continue;
    kill = { seed, invariant: violation.invariant, message: violation.message };
    break;
  }
  return { kill, acquisitions };
}

// Simulations create thousands of errors, and stack traces take time. To find the origin of an error, replay the seed
// in the main thread.
Error.stackTraceLimit = 0;

parentPort?.on("message", async (job: Job) => {
  parentPort?.postMessage(await run(job));
});
