import type { PermitOptions, Redlock, UsingOptions } from "@redlatch/core";
import type { Lock, World } from "./world.ts";

/* The kinds of lock, and the ways in which calls for them arrive. */

export const times = <Value>(count: number, create: (index: number) => Value): Value[] =>
  Array.from({ length: count }, (_, index) => create(index));

export const plainLock =
  (redlock: Redlock, options: UsingOptions = {}): Lock =>
  (work) =>
    redlock.using("job", options, work);

export const twoResources =
  (redlock: Redlock): Lock =>
  (work) =>
    redlock.using(["job", "report"], work);

export const permit =
  (
    { core }: World,
    redlock: Redlock,
    permits: number,
    options: UsingOptions & PermitOptions = {},
  ): Lock =>
  (work) =>
    new core.Semaphore(redlock, "api", permits).using(options, work);

export const reader =
  ({ core }: World, redlock: Redlock, options: UsingOptions<false> = {}): Lock =>
  (work) =>
    new core.ReadWriteLock(redlock, "job").read.using(options, work);

export const writer =
  ({ core }: World, redlock: Redlock): Lock =>
  (work) =>
    new core.ReadWriteLock(redlock, "job").write.using(work);

/** A call of `once` whose value has 1 kB. */
export const result =
  ({ core }: World, redlock: Redlock, key = "page"): Lock =>
  (work) =>
    core.once(redlock, key, { keepMs: 600_000 }, () => work().then(() => "x".repeat(1_000)));

/** Returns the length of the next hold, in milliseconds. */
export type Holds = () => number;

/** Holds between half of `meanMs` and one and a half. */
export const around =
  ({ chance }: World, meanMs: number): Holds =>
  () =>
    meanMs * chance.between(0.5, 1.5);

/** Each task calls again as soon as its last call has ended. */
export function loop(
  world: World,
  tasks: readonly Lock[],
  turns: number,
  holds: Holds = () => 0,
): Promise<unknown> {
  const repeat = async (lock: Lock, index: number): Promise<void> => {
    const holdsMs = times(turns, holds);
    await world.sleep(index);
    for (const holdMs of holdsMs) await world.call(lock, holdMs);
  };
  return Promise.all(tasks.map(repeat));
}

/** Each task calls once, `gapMs` after the one before it. */
export function burst(
  world: World,
  tasks: readonly Lock[],
  gapMs: number,
  holds: Holds = () => 0,
): Promise<unknown> {
  const call = async (lock: Lock, index: number): Promise<void> => {
    const holdMs = holds();
    await world.sleep(index * gapMs);
    await world.call(lock, holdMs);
  };
  return Promise.all(tasks.map(call));
}

/** Independent calls arrive at random processes, every `meanGapMs` on average. */
export function arrivals(
  world: World,
  processes: readonly Lock[],
  { calls, meanGapMs }: { readonly calls: number; readonly meanGapMs: number },
  holds: Holds = () => 0,
): Promise<unknown> {
  const { chance } = world;
  let arrivalMs = 0;
  const call = async (): Promise<void> => {
    const [lock, holdMs] = [chance.pick(processes), holds()];
    arrivalMs -= meanGapMs * Math.log(1 - chance.uniform());
    await world.sleep(arrivalMs);
    await world.call(lock, holdMs);
  };
  return Promise.all(times(calls, call));
}

/** Takes these locks and holds them for `holdMs`. Neither they nor anything before them counts as a call. */
export async function occupy(world: World, locks: readonly Lock[], holdMs: number): Promise<void> {
  const take = (lock: Lock): Promise<void> =>
    new Promise((resolve, reject) => {
      lock(() => {
        resolve();
        return world.sleep(holdMs);
      }).catch(reject);
    });
  await Promise.all(locks.map(take));
  world.startCounting();
}
