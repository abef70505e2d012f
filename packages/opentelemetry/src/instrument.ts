import type { Redlock } from "@redlatch/core";
import { LockRecorder } from "./lock-recorder.ts";

/** Options of {@link instrument}. */
export interface InstrumentOptions {
  /**
   * Returns the name of a resource for metrics and spans, for example `invoice` for `invoice:42`. Each name is a time
   * series of its own, so return only a few different ones, or undefined. Never return whole names: `runScheduled`
   * locks a new resource for each run. The part before the first colon is `scheduled` for all runs, and a job's name
   * for that job's own lock.
   *
   * @defaultValue none: metrics and spans contain no names of resources
   */
  readonly nameOf?: ((resource: string) => string | undefined) | undefined;
}

/**
 * Records metrics and spans of a Redlock, with its semaphores, read-write locks and elections, by the global providers
 * of OpenTelemetry. Each call that acquires a lock gets a span, whose parent is the span that was active at the call.
 *
 * That span, `redlatch.acquire`, has the attributes `redlatch.outcome` and `redlatch.resource`. A call that got the
 * lock also has `redlatch.attempts`, and a refused one has the holder's `redlatch.owner` or, with the outcome
 * `unreachable`, `redlatch.reason`. A failed span has the error's code in `error.type`. The span `redlatch.lost`, and
 * those of Redis commands and of your callback, are siblings of `redlatch.acquire`, not its children.
 *
 * A call of `once` counts as `hit` if it finds a result, as `acquired` if it runs its callback, and as `held` if its
 * `waitMs` runs out first. A lease that expires before its callback starts counts as `acquired` and `lost`, even if its
 * call then fails. Each successful `tryAcquireOrExtendByOwner` counts as `acquired` and `handed_over`. `extendByOwner`
 * and `releaseByOwner` are not counted. A node also counts as failing while it grants no new lock, because it is in a
 * pause or is nearly full.
 *
 * While the recording runs, Redlatch prints no console warnings about failing nodes and lost leases.
 *
 * @throws TypeError if `nameOf` is not a function.
 * @returns a function that ends the recording. Call it after `redlock.close()` if the process goes on.
 * @example
 * ```ts
 * import type { Redlock } from "@redlatch/core";
 * import { instrument } from "@redlatch/opentelemetry";
 *
 * declare const redlock: Redlock;
 * const stop = instrument(redlock, { nameOf: (resource) => resource.split(":")[0] });
 * ```
 */
export function instrument(
  redlock: Pick<Redlock, "on">,
  { nameOf }: InstrumentOptions = {},
): () => void {
  // Errors of listeners are ignored, so this mistake would be hard to find.
  if (nameOf !== undefined && typeof nameOf !== "function")
    throw new TypeError("nameOf must be a function from a resource to its name");
  const recorder = new LockRecorder(nameOf);
  const record = (): LockRecorder => recorder.followProvider();
  const removals = [
    redlock.on("waiting", ({ resources }) => record().waiting(resources)),
    redlock.on("acquired", (event) => record().acquired(event)),
    redlock.on("refused", (event) => record().refused(event)),
    redlock.on("released", ({ resources, outcome }) =>
      // The keys were gone before the release, and nobody had noticed.
      record().ended(resources, outcome === "expired" ? "lost" : "released"),
    ),
    redlock.on("lost", ({ resources }) => record().ended(resources, "lost")),
    redlock.on("handedOver", ({ resources }) => record().ended(resources, "handed_over")),
    redlock.on("notStored", ({ resources }) => record().notStored(resources)),
    redlock.on("nodeFailed", ({ node }) => record().nodeFailed(node)),
    redlock.on("nodeRecovered", ({ node }) => record().nodeRecovered(node)),
  ];
  return () => {
    for (const remove of removals) remove();
    recorder.stop();
  };
}
