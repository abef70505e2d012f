import type { RedlockError, ResultNotStoredError } from "./errors.ts";
import { findSimilarName } from "./similar-names.ts";
import type { UnreachableReason } from "./unreachable-reason.ts";
import type { Vote } from "./vote.ts";

/**
 * All events of a Redlock, and what their listeners receive. All events of one call share the same `resources` object,
 * so you can use it as a Map key to track the call.
 */
export interface RedlockEvents {
  /** An attempt to acquire a lock succeeded or failed. */
  attempt: {
    readonly resources: readonly string[];
    readonly verdict: "won" | "lost";
    readonly votes: readonly Vote[];
    readonly elapsedMs: number;
  };
  /** A lease was acquired. */
  acquired: {
    readonly resources: readonly string[];
    /** From the call to the lease, in milliseconds. */
    readonly waitedMs: number;
    /** How many attempts the call made. 0 if it reused the keys of the previous task of this process. */
    readonly attempts: number;
    /** True if a call of `once` found a stored result while acquiring the lock, and so does not run its work. */
    readonly isHit?: boolean;
  };
  /**
   * A call ended without a lease. `tryAcquire` and `tryUsing` emit it, too. An election candidate that keeps waiting
   * does not.
   */
  refused: {
    readonly resources: readonly string[];
    /**
     * The `code` of the error, or `ABORTED` if the caller's signal has aborted. The TypeError for a feature that the
     * nodes do not allow counts as `QUORUM_UNREACHABLE`.
     */
    readonly code: "RESOURCE_HELD" | "QUORUM_UNREACHABLE" | "CLOSED" | "ABORTED";
    /** With the code `QUORUM_UNREACHABLE`: the `reason` of the error, or `configuration` for a TypeError. */
    readonly reason?: UnreachableReason;
    /** From the call to its end, in milliseconds. */
    readonly waitedMs: number;
    /** The holder's `owner` label, if known. */
    readonly owner: string | undefined;
    /**
     * True if the call needed no lock: `once` found a stored result, or `forget` found its `value` already gone. Such a
     * call has succeeded, whatever `code` says.
     */
    readonly isHit?: boolean;
  };
  /** A lease was extended. */
  extended: {
    readonly resources: readonly string[];
    readonly remainingMs: number;
    /** What the nodes have answered so far. */
    readonly votes: readonly Vote[];
  };
  /**
   * A lease ended before it was released, or its release found the keys gone. Without a listener, Redlatch warns of a
   * loss that no call throws: at `release()`, in `once`, and if the work throws another error. For a lease from
   * `acquire` or `restore` that is extended automatically, it warns as soon as the lease is lost.
   */
  lost: { readonly resources: readonly string[]; readonly error: RedlockError };
  /** A lease was released. `outcome` is what a majority of the nodes answered. */
  released: {
    readonly resources: readonly string[];
    readonly outcome: ReleaseOutcome;
    /** What the nodes have answered so far. If the next task reuses the keys, they have only confirmed them. */
    readonly votes: readonly Vote[];
  };
  /** A lease was handed over to another process. */
  handedOver: { readonly resources: readonly string[] };
  /**
   * The work of a call of `once` has returned, but its value was not stored. The call throws this error. If the value
   * can never be stored, Redlatch also prints a warning, which does not show the value.
   */
  notStored: { readonly resources: readonly string[]; readonly error: ResultNotStoredError };
  /**
   * A node gave no usable answer, is in a pause, or may evict the lock. Emitted once until the node recovers, and again
   * when a pause begins.
   *
   * Without a listener, Redlatch warns if the failure lasts about a second. A server at `maxmemory`, or a Cluster with
   * one failing shard, may still grant some locks. Its warning then appears after about five seconds, if it fails at
   * least that often. In Cloudflare Workers, the warning about a hung node is not repeated while the other nodes form a
   * majority.
   */
  nodeFailed: { readonly node: string; readonly cause: Error };
  /**
   * A failed node answers again. A node that was refusing acquisitions, for example because it was out of memory,
   * counts as recovered once it grants a lock or has refused none for a minute. A Cluster that fails again within five
   * seconds of a recovery recovers only when it answers at least five seconds after its last failure. If the process is
   * idle by then, the Cluster stays failed until the next lock. The two events still alternate if the failing shard is
   * rarely asked, or is behind a proxy.
   */
  nodeRecovered: { readonly node: string };
  /**
   * Other clients of the `keyPrefix` use other nodes, so both can hold the same lock at the same time. The error lists
   * their nodes. Emitted at the first acquisition. While this client is refused, later acquisitions emit it again, at
   * most every 10 seconds.
   */
  nodeListMismatch: { readonly error: Error };
  /** A call has to wait. It tries again after `delayMs` at the latest. `tryAcquire` and `tryUsing` never emit it. */
  waiting: {
    readonly resources: readonly string[];
    readonly delayMs: number;
    /** How many tasks of this process wait ahead of the call or, if there are none, how many other processes do. */
    readonly ahead: number;
  };
  /**
   * A lease was garbage-collected without being released, and will expire. If the lease is extended automatically, the
   * event comes after its first extension. Otherwise it needs a listener at the time of the acquisition.
   */
  unreleased: { readonly resources: readonly string[] };
  /** A node failed or a lease was lost. Combines `nodeFailed` and `lost` as an Error that you can log. */
  error: Error;
}

/**
 * The result of a release. `released`: a majority deleted the lease's keys. `expired`: the lock was already free or
 * held by somebody else, or a server had lost it. `unreachable`: too many nodes timed out or failed; the release
 * continues in the background until the keys expire.
 */
export type ReleaseOutcome = "released" | "expired" | "unreachable";

/** The outcome of a release, by what a majority has answered. */
export const RELEASE_OUTCOMES = { yes: "released", no: "expired", unknown: "unreachable" } as const;

type Listener<Event> = (event: Event) => unknown;

/** Tells listeners what happened. A listener that throws or rejects changes nothing for anybody. */
export class Events<All = RedlockEvents> {
  readonly #listeners = new Map<keyof All, Set<Listener<never>>>();
  readonly #names: readonly string[];

  /** @param names - All events that there are, as an object so that the compiler finds a missing one. */
  constructor(names: Record<keyof All, true>) {
    this.#names = Object.keys(names);
  }

  /** Adds a listener. One for an event that does not exist is never called, so the first one causes a warning. */
  on<Name extends keyof All>(name: Name, listener: Listener<All[Name]>): () => void {
    if (!this.#names.includes(name as string) && !this.#listeners.has(name)) {
      const similar = findSimilarName(String(name), this.#names);
      const hint = similar ? `did you mean "${similar}"?` : `there are ${this.#names.join(", ")}`;
      console.warn(`[redlatch] there is no event "${String(name)}": ${hint}`);
    }
    const listeners = this.#listeners.getOrInsertComputed(name, () => new Set());
    // A function of our own, so that the same listener added twice is two subscriptions.
    const subscription: Listener<All[Name]> = (event) => listener(event);
    listeners.add(subscription);
    return () => {
      listeners.delete(subscription);
    };
  }

  /** Whether anybody listens. */
  isHeard(name: keyof All): boolean {
    return (this.#listeners.get(name)?.size ?? 0) > 0;
  }

  emit<Name extends keyof All>(name: Name, event: All[Name]): void {
    const listeners = this.#listeners.get(name);
    if (!listeners) return;
    // A copy, because a listener may subscribe again.
    for (const listener of [...listeners]) {
      if (!listeners.has(listener)) continue;
      try {
        Promise.resolve((listener as Listener<All[Name]>)(event)).catch(() => {});
      } catch {
        // As promised by `on`.
      }
    }
  }
}

/** The events of a Redlock. */
export class RedlockEventEmitter extends Events {
  constructor() {
    super({
      attempt: true,
      acquired: true,
      refused: true,
      extended: true,
      lost: true,
      released: true,
      handedOver: true,
      notStored: true,
      nodeFailed: true,
      nodeRecovered: true,
      nodeListMismatch: true,
      waiting: true,
      unreleased: true,
      error: true,
    });
  }

  /** Adds a listener: for `error` to the events that it stands for. */
  override on<Name extends keyof RedlockEvents>(
    name: Name,
    listener: Listener<RedlockEvents[Name]>,
  ): () => void {
    if (name !== "error") return super.on(name, listener);
    const report = listener as Listener<Error>;
    const removals = [
      super.on("lost", ({ error }) => report(error)),
      super.on("nodeFailed", ({ node, cause }) =>
        report(new Error(`node ${node} failed: ${cause.message}`, { cause })),
      ),
    ];
    return () => {
      for (const remove of removals) remove();
    };
  }
}
