import { forceRelease } from "../api/force-release.ts";
import { type Inspection, inspect } from "../api/inspect.ts";
import { type LockDefaults, type LockKind, NamedLock } from "../api/named-lock.ts";
import type { Redlock } from "../api/redlock.ts";
import { getRedlockState } from "../api/redlock-state.ts";
import type { ReleaseOutcome } from "../base/events.ts";
import { MOST_PERMITS } from "../base/key-names.ts";
import type { UsingOptions } from "../base/options.ts";
import { checkOption, isAllowed, type Rule } from "../base/validate.ts";
import { Limit } from "./limit.ts";
import { createPermit, permitResource } from "./permit.ts";
import { acquirePermits } from "./permit-turn.ts";

const PERMITS: Rule = [
  "number",
  "an integer from 1 to 1,000",
  (permits: number) => Number.isInteger(permits) && permits >= 1 && permits <= MOST_PERMITS,
];

const CHANGED_PERMITS: Rule = [
  "number",
  "an integer from 0 to 1,000",
  (permits: number) => Number.isInteger(permits) && permits >= 0 && permits <= MOST_PERMITS,
];

/** The option that only the calls of a semaphore have. */
export interface PermitOptions {
  /**
   * How many permits the call takes, all at once: an integer from 1 to 1,000. Later calls with the same limit wait
   * behind it. Its commands grow with this number. Behind twemproxy it has to be 1.
   *
   * While the call waits, the permits that become free are reserved for it. Lighter calls of another process can starve
   * it only if they do not wait (`tryAcquire`, `tryUsing` or `waitMs: 0`), if that process has a different limit, or if
   * the limit changes much faster than jobs finish. A call whose weight is above the limit waits until you raise the
   * limit, and does not block other calls in the meantime.
   *
   * @defaultValue 1
   */
  readonly weight?: number | undefined;
}

/** What is known about the permits of a semaphore. */
export interface SemaphoreInspection {
  /** How many permits a majority of the nodes reports as free. Those that are held above the limit count against it. */
  readonly free: number;
  /** How many processes wait for a permit, up to 128. */
  readonly waiters: number;
  /** One for each permit, in order. Their resources are those of the permits' leases. */
  readonly permits: readonly Inspection[];
}

/**
 * Lets at most `permits` holders work at the same time, on all machines together.
 *
 * A call takes one permit, or several with the option `weight`. Each permit is a lock of its own, whose name is in
 * `lease.resources`. With `fencing`, tokens grow for each permit.
 *
 * The name becomes the hash tag of the permits unless it contains one, so `a` and `{a}` are the same semaphore. If a
 * stray brace makes the tag invalid, as in `}a`, a call in a Cluster asks for one permit after the other.
 *
 * A call with `waitMs: 0` asks the nodes once, even if other tasks of its process are ahead of it, unless the process
 * holds all permits or is about to get them. Simultaneous calls can split the votes, so prefer `tryAcquire` and
 * `tryUsing`, which then retry.
 *
 * @example
 * ```ts
 * import { type Redlock, Semaphore } from "@redlatch/core";
 *
 * declare const redlock: Redlock;
 * const weatherApi = new Semaphore(redlock, "weather-api", 5);
 * const forecast = await weatherApi.using({ maxHoldMs: 30_000 }, async ({ signal }) => {
 *   const response = await fetch("https://example.com/forecast", { signal });
 *   if (!response.ok) throw new Error(`HTTP ${response.status}`);
 *   return response.json();
 * });
 * ```
 */
export class Semaphore<Fencing extends boolean = boolean> extends NamedLock<
  Fencing,
  PermitOptions
> {
  /** How many permits there are. `setPermits` changes it. */
  readonly permits: number;
  readonly #redlock: Redlock<Fencing>;
  readonly #limit: Limit;

  /**
   * @param name - The same for all clients. `redlock.acquire(name)` is another lock.
   * @param permits - How many holders there can be: 1 to 1,000. If clients have different numbers, the largest applies.
   * @throws TypeError or RangeError for a wrong name or number.
   */
  constructor(redlock: Redlock<Fencing>, name: string, permits: number, defaults?: LockDefaults) {
    const limit = new Limit(name, permits);
    const withWeight =
      (weight: number): LockKind =>
      (engine, settings, policy) =>
        acquirePermits(engine, limit, weight, settings, policy);
    super(redlock, name, withWeight(1), defaults, (given: UsingOptions & PermitOptions) => {
      refuseBareWeight(given, limit);
      if (!("weight" in Object(given))) return undefined;
      const { weight = 1, ...options } = given;
      checkOption("weight", weight, PERMITS);
      return { options, kind: withWeight(weight) };
    });
    checkOption("permits", permits, PERMITS);
    this.permits = permits;
    this.#redlock = redlock;
    this.#limit = limit;
  }

  /**
   * Changes the limit of this object, even for its calls that already wait. Holders keep their permits, and the object
   * admits no call until its own holders use fewer than the new limit. A call that needs more permits than the limit
   * waits for a larger one. If the limit changes often, keep one object for the semaphore.
   *
   * Other processes and objects keep their own limits. While these differ, the largest one decides how many holders there
   * can be. After all have lowered it, the total falls as the holders of the removed permits finish, and new calls can
   * get the remaining permits meanwhile. In a Cloudflare Worker each call counts as a process.
   *
   * Each limit has its own line of waiters. If the limit changes much faster than jobs end, the light calls of other
   * processes can starve a heavy one.
   *
   * A process with a smaller limit than the others may wait longer, because it cannot use the additional permits. In a
   * Cloudflare Worker, each change makes every waiting call ask the nodes again, so avoid frequent changes there.
   *
   * `inspect` and `forceRelease` cover the largest limit that the object has had.
   *
   * @param permits - 0 to 1,000. With 0, nobody is admitted.
   * @throws TypeError or RangeError for a wrong number.
   */
  setPermits(permits: number): void {
    checkOption("permits", permits, CHANGED_PERMITS);
    (this as { permits: number }).permits = permits;
    this.#limit.change(permits);
  }

  /**
   * Asks every node who holds the permits, and for how long. Changes no lock, and does not reject if nodes fail.
   *
   * With a `restartGuard`, it stores that guard on nodes that are new or have restarted, as an attempt to lock does.
   * That begins the guard's pause, and those nodes then refuse clients with another guard.
   */
  async inspect(): Promise<SemaphoreInspection> {
    const call = getRedlockState(this.#redlock).openInspection();
    const { lines } = createPermit(this.#limit, call.settings);
    const permits = await Promise.all(
      this.#resources().map((resource, permit) =>
        inspect(call, resource, permit === 0 ? lines : []),
      ),
    );
    const { waiters } = permits[0] as Inspection;
    const taken = permits.filter(({ verdict }) => verdict !== "free").length;
    return {
      free: Math.max(0, this.permits - taken),
      waiters,
      permits: permits.map((permit) => ({ ...permit, waiters })),
    };
  }

  /**
   * Deletes all permits on all nodes, even if other clients hold them. For operators. The holders do not notice before
   * their next extension, and until then there may be more holders than permits. `redlock.forceRelease` deletes a
   * single permit, by the resource that `inspect` names.
   *
   * Resolves with `released` if there was a permit to delete, `expired` if there was none, or `unreachable`.
   */
  async forceRelease(): Promise<ReleaseOutcome> {
    const { engine, settings } = getRedlockState(this.#redlock).open();
    const deletions = this.#resources().map((resource) => forceRelease(engine, settings, resource));
    const outcomes = await Promise.all(deletions);
    const order = ["unreachable", "released", "expired"] as const;
    return order.find((outcome) => outcomes.includes(outcome)) as ReleaseOutcome;
  }

  #resources(): readonly string[] {
    return Array.from({ length: this.#limit.largest }, (_, permit) =>
      permitResource(this.name, permit),
    );
  }
}

/**
 * In other libraries, `acquire(2)` takes two permits. A number above the limit is more likely a duration, and gets the
 * usual error, which advises `ttlMs`.
 */
function refuseBareWeight(options: unknown, { permits }: Limit): void {
  if (typeof options === "number" && isAllowed(options, PERMITS) && options <= permits)
    throw new TypeError(`options must be an object, got ${options}: use { weight: ${options} }`);
}
