import { AsyncLocalStorage } from "node:async_hooks";
import {
  type Lease,
  type Redlock,
  ResourceHeldError,
  type TryUsingResult,
  type UsingOptions,
  type Work,
} from "@redlatch/core";
import {
  getRedlockState,
  markWorkStarted,
  normalizeResources,
  noteTimeout,
  readWorkArguments,
  refuseLazyValue,
  type WorkArguments,
} from "@redlatch/core/internal";
import { type Context, findHold, inherit } from "./context.ts";
import { Hold } from "./hold.ts";
import {
  assertAllHeld,
  countSignalReads,
  findError,
  noteThrown,
  passOnSignalReads,
  peekRemainingMs,
  peekSignal,
  replaceAbortError,
} from "./outer-lease.ts";
import { Scope } from "./scope.ts";
import { anySignal, throwIfAborted } from "./signals.ts";

/** `using` and `tryUsing` of a Redlock, for calls that may be nested. */
export type ReentrantRedlock<Fencing extends boolean = boolean> = Pick<
  Redlock<Fencing>,
  "using" | "tryUsing"
>;

type Resources = string | readonly string[];
type Arguments = WorkArguments<Work<unknown>>;

/** A call, with its resources divided into those that its caller holds and the others. */
interface Call {
  readonly redlock: Redlock;
  readonly held: ReadonlyMap<string, Hold>;
  readonly others: readonly string[];
  readonly options: UsingOptions;
  readonly work: Work<unknown>;
  readonly isTry: boolean;
}

const NO_HOLDS: Context = new Map();

/**
 * Returns `using` and `tryUsing` for nested calls. A call for a resource that its caller holds uses that lease, without
 * a command. Nested calls that run in parallel still exclude each other.
 *
 * A call that begins after the outer work has ended acquires the lock again, unless it comes from inside a nested call
 * that is still running. Nested calls that were already waiting use the outer lock, too.
 *
 * Of a nested call's options, only `waitMs`, `signal` (while it waits) and `onLost` apply. If it names resources that
 * its caller does not hold, it acquires them and gets their lease. After a lost lock, each call throws `LEASE_LOST`
 * when its work returns, so the innermost error reaches you unless you catch it.
 *
 * Nesting is detected with `AsyncLocalStorage`. If a queue runs a job in the async context of another caller that holds
 * the lock, the job counts as nested, and runs concurrently with the holder. So bind each job to its own caller with
 * `AsyncResource.bind`. If a function serves several callers, as a batch function does, bind it while you hold no lock.
 *
 * @example
 * ```ts
 * import type { Redlock } from "@redlatch/core";
 * import { reentrant } from "@redlatch/reentrant";
 *
 * declare const redlock: Redlock;
 * const locks = reentrant(redlock);
 * await locks.using("account:7", () => locks.using("account:7", () => console.log("inside")));
 * ```
 */
export function reentrant<Fencing extends boolean>(
  redlock: Redlock<Fencing>,
): ReentrantRedlock<Fencing> {
  const state = getRedlockState(redlock);
  state.reentrant ??= new Reentrant();
  const instance = state.reentrant as Reentrant;
  return {
    using: async (resource: Resources, ...args: Arguments) =>
      ((await instance.call(redlock, resource, args, false)) as { value: unknown }).value,
    tryUsing: (resource: Resources, ...args: Arguments) =>
      instance.call(redlock, resource, args, true),
  } as ReentrantRedlock<Fencing>;
}

class Reentrant {
  readonly #contexts = new AsyncLocalStorage<Context>();

  async call(
    redlock: Redlock,
    resource: Resources,
    args: Arguments,
    isTry: boolean,
  ): Promise<TryUsingResult<unknown>> {
    const usage = `${isTry ? "tryUsing" : "using"}(resource, options, work)`;
    const [options = {}, work] = readWorkArguments(args, usage);
    const context = this.#contexts.getStore() ?? NO_HOLDS;
    const held = new Map<string, Hold>();
    const others: string[] = [];
    for (const name of normalizeResources(resource)) {
      const hold = findHold(context, name);
      if (hold) held.set(name, hold);
      else others.push(name);
    }
    const call: Call = { redlock, held, others, options, work, isTry };
    return held.size === 0 ? this.#acquire(call, options) : this.#nest(call);
  }

  /** Runs the call when its siblings have finished with the resources that the caller holds. */
  async #nest(call: Call): Promise<TryUsingResult<unknown>> {
    const { redlock, held, others, options, isTry } = call;
    const { clock, waitMs, signal, onLost } = getRedlockState(redlock).resolve(options);
    const leases = getLeases(held);
    const [firstLease] = leases as [Lease];
    throwIfAborted(signal);
    // Only a call that asks for a fencing token itself needs one.
    if (options.fencing && leases.some(({ fencingToken }) => fencingToken === undefined))
      throw new TypeError(
        "a nested call needs a fencing token: give the outer call { fencing: true }",
      );
    const startMs = clock.monotonicMs();
    const wait = { clock, waitMs: isTry ? 0 : waitMs, signal };
    if (!(await Hold.borrow([...held.values()], wait))) {
      throwIfAborted(signal);
      const remainingMs = peekRemainingMs(firstLease);
      if (isTry) return { ran: false, remainingMs };
      const resources = [...held.keys()];
      const holder = { remainingMs, resource: resources.find((name) => held.get(name)?.isLent) };
      const error = new ResourceHeldError(resources, [], holder);
      throw waitMs > 0 ? noteTimeout(error, clock.monotonicMs() - startMs) : error;
    }
    const earlierReads = leases.map(countSignalReads);
    try {
      const result: TryUsingResult<unknown> =
        others.length === 0
          ? { ran: true, value: await this.#run(call, firstLease) }
          : await this.#acquire(call, { ...options, signal: combineSignals(signal, leases) });
      const error = onLost === "throw" ? findError(leases, earlierReads) : undefined;
      // Other calls throw the same error, but not with this value.
      if (error)
        throw result.ran ? error.copy().withValue(result.value, { isNested: true }) : error.copy();
      return result;
    } catch (caught) {
      const error = replaceAbortError(caught, leases);
      noteThrown(error, leases);
      throw error;
    } finally {
      for (const hold of held.values()) hold.giveBack();
    }
  }

  /** Runs the call under a new lease for the resources that the caller does not hold. */
  async #acquire(call: Call, options: UsingOptions): Promise<TryUsingResult<unknown>> {
    const { redlock, held, others, isTry } = call;
    const run: Work<unknown> = async (lease) => {
      try {
        return await this.#run(call, lease);
      } finally {
        passOnSignalReads(lease, getLeases(held));
      }
    };
    if (isTry) return redlock.tryUsing(others, options, run);
    return { ran: true, value: await redlock.using(others, options, run) };
  }

  /** Runs the work in a scope of its own, and waits for the nested calls that it has begun. */
  async #run({ held, others, work }: Call, lease: Lease): Promise<unknown> {
    assertAllHeld(getLeases(held));
    const scope = new Scope([...held.values()].map((hold) => hold.scope));
    const holds = new Map<string, Hold>();
    for (const [name, hold] of held) holds.set(name, new Hold(hold.lease, scope, hold));
    for (const name of others) holds.set(name, new Hold(lease, scope));
    const context = new Map([...inherit(this.#contexts.getStore() ?? NO_HOLDS), ...holds]);
    try {
      const value = await this.#contexts.run(context, work, lease);
      refuseLazyValue(value, holds.keys());
      return value;
    } catch (error) {
      throw markWorkStarted(error);
    } finally {
      scope.end();
      await Hold.close([...holds.values()]);
    }
  }
}

function getLeases(holds: ReadonlyMap<string, Hold>): Lease[] {
  return [...holds.values()].map(({ lease }) => lease);
}

/** A signal that aborts with the call's own, and when one of the caller's leases ends. */
function combineSignals(signal: AbortSignal | undefined, leases: readonly Lease[]): AbortSignal {
  return anySignal([signal ?? [], leases.map(peekSignal)].flat());
}
