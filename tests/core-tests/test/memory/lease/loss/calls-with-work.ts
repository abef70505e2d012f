import {
  type Lease,
  once,
  ReadWriteLock,
  type Redlock,
  runScheduled,
  Semaphore,
  type UsingOptions,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";

export type Work = (lease: Pick<Lease, "signal">) => unknown;

type Call = (redlock: Redlock, options: UsingOptions<false>, work: Work) => Promise<unknown>;

/** Every call that runs work under the lock "a". */
export const CALLS_WITH_WORK: [name: string, call: Call][] = [
  ["using", (redlock, options, work) => redlock.using("a", options, work)],
  ["tryUsing", (redlock, options, work) => redlock.tryUsing("a", options, work)],
  ["a semaphore", (redlock, options, work) => new Semaphore(redlock, "a", 2).using(options, work)],
  [
    "a reader",
    (redlock, options, work) => new ReadWriteLock(redlock, "a").read.using(options, work),
  ],
  [
    "a writer",
    (redlock, options, work) => new ReadWriteLock(redlock, "a").write.tryUsing(options, work),
  ],
  ["once", (redlock, options, work) => once(redlock, "a", { ...options, keepMs: 1_000 }, work)],
  ["runScheduled", (redlock, options, work) => runScheduled(redlock, "a", "1", options, work)],
  ["reentrant", (redlock, options, work) => reentrant(redlock).using("a", options, work)],
  ["a nested call", nest(["a"])],
  ["a nested call for a further resource", nest(["a", "b"])],
];

/** Settles as the nested call does. Its error does not pass through the outer call, which could correct it. */
function nest(resources: string[]): Call {
  return async (redlock, options, work) => {
    const locks = reentrant(redlock);
    let nested: Promise<unknown> | undefined;
    await locks.using("a", { ...options, onLost: "return" }, async () => {
      nested = locks.using(resources, { onLost: options.onLost }, work);
      await nested.catch(() => {});
    });
    return nested;
  };
}
