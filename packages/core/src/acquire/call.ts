import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { decideVerdict, type Holder } from "../base/tally.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { Place } from "../waiting/place.ts";
import { QueueEntry } from "../waiting/queue-entry.ts";
import { CancellableWait } from "./cancellable-wait.ts";
import type { Engine } from "./engine.ts";
import type { FailedAttempt } from "./failed-attempt.ts";

/** How a call waits. */
export interface WaitPolicy {
  /** Whether it waits only for the outcome of a split vote, as `tryAcquire` does. */
  readonly isTry?: boolean;
  /** Whether it is a candidate of an election. These need no order, and go on waiting after `waitMs`. */
  readonly isCandidate?: boolean;
  readonly holderDelay?: HolderDelay;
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

/** A call that acquires a lock, and what it has learned from its attempts. */
export class Call {
  readonly engine: Engine;
  readonly policy: Partial<LookupPolicy>;
  readonly entry: QueueEntry;
  readonly wait: CancellableWait;
  /** Undefined if it has nothing to do with the line of waiters. */
  readonly place: Place | undefined;
  /** What the next attempt asks for. */
  primitive: Primitive;
  previous: FailedAttempt | undefined;
  failures = 0;
  /** Whether the next attempt waits for slow nodes if the others split the vote. */
  isPatient = false;
  #wasInterrupted = false;
  readonly #waitsInLine: boolean;

  constructor(engine: Engine, primitive: Primitive, settings: Settings, policy: WaitPolicy) {
    const { nodes, clock } = engine.nodeGroup;
    const { isTry, isCandidate } = policy;
    const waitMs = isTry ? roundTimeoutMs(nodes, settings) : settings.waitMs;
    this.engine = engine;
    this.policy = policy;
    this.primitive = primitive;
    this.entry = new QueueEntry(primitive, settings);
    this.wait = new CancellableWait(clock, waitMs, settings.signal, engine.activeWaits);
    this.#waitsInLine = !isTry && !isCandidate && waitMs > 0;
    // A call that does not wait still calls the next waiter when it releases.
    if (this.#waitsInLine || (settings.wakeUp && !isCandidate))
      this.place = new Place(engine.lines, primitive, settings);
  }

  /** Whether earlier waiters come first. The last attempt ignores them, so that no call fails while the lock is free. */
  get respectsLine(): boolean {
    return (
      this.#waitsInLine &&
      this.primitive.lines.length > 0 &&
      this.wait.leftMs() > 2 * (this.previous?.durationMs ?? 0)
    );
  }

  /**
   * Notes a failed attempt. Returns whether the next one follows at once: if it asks for other keys, or if the call has
   * lost its connections for the first time, as when the server has closed them while the process was frozen.
   */
  learn(failure: FailedAttempt): boolean {
    const isFirstInterruption = failure.isInterrupted && !this.#wasInterrupted;
    this.#wasInterrupted ||= failure.isInterrupted;
    const retry = this.primitive.retry?.(failure.votes);
    this.primitive = retry?.primitive ?? this.primitive;
    this.previous = failure;
    this.failures++;
    // Silent nodes that turn out to grant were slow, and not hung.
    this.isPatient &&= failure.abandoned !== undefined;
    failure.abandoned?.onDecision(decideVerdict, (verdict) => {
      this.isPatient ||= verdict === "won";
    });
    return retry?.isImmediate || (isFirstInterruption && this.wait.leftMs() > 0);
  }
}
