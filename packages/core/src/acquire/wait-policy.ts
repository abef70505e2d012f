import type { ResourceHeldError } from "../base/errors.ts";
import type { RedlockEvents } from "../base/events.ts";
import type { Holder } from "../base/tally.ts";
import type { Turn } from "../queue/turn.ts";
import type { CancellableWait } from "../waiting/cancellable-wait.ts";

/** How a call waits. */
export interface WaitPolicy {
  /** Whether it waits only for the outcome of a split vote, as `tryAcquire` does. */
  readonly isTry?: boolean;
  /** Whether it stays out of the line on the nodes. The candidates of an election need no order. */
  readonly ignoresLine?: boolean;
  readonly holderDelay?: HolderDelay;
  /** The whole wait of a candidate, which makes one call after another. */
  readonly campaign?: CancellableWait;
  /** Its turn in the local queue, if that is not an ordinary one. */
  readonly turn?: Turn | undefined;
  /** Whether the event `refused` is left out, because the caller goes on after an error with this code. */
  readonly hidesRefusal?: (code: RedlockEvents["refused"]["code"]) => boolean;
  /** Whether the end of its wait is not the end of the user's `waitMs`, so that its error says nothing about that. */
  readonly isInnerCall?: boolean;
  /** For the last attempt of `once`: when that call began, by the monotonic clock. */
  readonly callStartMs?: number;
  /** Adds what only the kind of lock knows to the error of a call that has found its lock taken. */
  readonly amendRefusal?: (error: ResourceHeldError) => ResourceHeldError;
  /** The call with `outageWaitMs` to which this try belongs. The events describe that call. */
  readonly outerCall?: OuterCall;
}

/** A call that consists of several tries. */
export interface OuterCall {
  readonly resources: readonly string[];
  readonly wait: CancellableWait;
  /** The attempts of the tries that have ended. Each try adds its own. */
  failedAttempts: number;
}

/** How a call of `once` or `forget` waits. It may turn out to need no lock. */
export interface LookupPolicy extends WaitPolicy {
  /** Whether `once` has found a result by now, or `forget` has found that its value is gone. */
  readonly needsNoLock: () => boolean;
  /** Whether a call that has got the lock will return a stored result all the same. */
  readonly isHit?: () => boolean;
}

/**
 * Replaces the usual delay `delayMs` while somebody holds the lock.
 *
 * @param uniform - A random number in [0, 1).
 */
export type HolderDelay = (delayMs: number, holder: Holder, uniform: number) => number;
