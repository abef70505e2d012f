import { roundTimeoutMs, type Settings, stallTimeoutMs } from "../base/settings.ts";
import { decideVerdict } from "../base/tally.ts";
import type { Place } from "../line/place.ts";
import { findBlockingPauseMs } from "../nodes/server-check.ts";
import type { OutageWatch } from "../queue/outage-history.ts";
import type { CreateRefusal } from "../queue/queue-entry.ts";
import type { Turn } from "../queue/turn.ts";
import type { Overtime } from "../quorum/overtime.ts";
import type { Primitive, WrapCommand } from "../quorum/primitive.ts";
import type { Round } from "../quorum/round.ts";
import { longestBackoffMs } from "../waiting/backoff.ts";
import { CancellableWait } from "../waiting/cancellable-wait.ts";
import type { Engine } from "./engine.ts";
import { type FailedAttempt, findOutageReason, isConclusive, isOutage } from "./failed-attempt.ts";
import { createRefusal, createStallRefusal, throwIfUnsupported } from "./refusal.ts";
import { explainTimeout, isHeldRefusal } from "./timeout.ts";
import type { LookupPolicy } from "./wait-policy.ts";
import { mayGrant } from "./young-servers.ts";

/**
 * One call that acquires a lock: what its next attempt asks for, when that is sent, and when the call is over. The three
 * kinds differ in their delays. `LineCall` stands in the line on the nodes, `BackoffCall` waits longer each time, and
 * `TryCall` only settles a split vote.
 */
export abstract class Call {
  readonly engine: Engine;
  readonly turn: Turn;
  readonly settings: Settings;
  readonly policy: Partial<LookupPolicy>;
  /** The time that the call has left, and whether it was aborted. */
  readonly wait: CancellableWait;
  /** The lock that the caller has asked for. */
  readonly primitive: Primitive;
  /** The array that all events of the call and of its lease share. */
  readonly resources: readonly string[];
  /** What the next attempt asks for. A semaphore asks for other permits after a failure. */
  nextPrimitive: Primitive;
  previous: FailedAttempt | undefined;
  failedAttempts = 0;
  /** Whether the next attempt waits for slow nodes until their timeout, if the others split the vote. */
  waitsForSlowNodes = false;
  /** Whether its latest attempt found an outage. */
  hasFoundOutage = false;
  #disconnects = 0;
  /** Undefined until the call has to wait, so that a free lock does not pay for it. */
  #outageWatch: OutageWatch | undefined;
  readonly #place: Place | undefined;

  constructor(
    engine: Engine,
    turn: Turn,
    policy: Partial<LookupPolicy>,
    waitMs: number,
    place: Place | undefined,
  ) {
    const { settings, primitive } = turn;
    this.engine = engine;
    this.turn = turn;
    this.settings = settings;
    this.policy = policy;
    const { activeWaits, startDelays } = engine;
    const { clock } = engine.nodeGroup;
    this.wait = new CancellableWait(clock, waitMs, settings.signal, activeWaits, startDelays);
    this.primitive = primitive;
    this.resources = policy.outerCall?.resources ?? primitive.resources;
    this.nextPrimitive = primitive;
    this.#place = place;
  }

  /** For how long the pauses of the nodes rule out a lock, according to the last attempt. Undefined if they do not. */
  get blockingPauseMs(): number | undefined {
    const { engine, previous } = this;
    return findBlockingPauseMs(previous?.votes ?? [], engine.nodeGroup.nodes.length);
  }

  /** Whether the call keeps waiting if an attempt fails. It then has time to save commands when it undoes that. */
  get keepsWaiting(): boolean {
    return false;
  }

  /** How long the next round may go on after its timeouts. */
  chooseOvertime(): Overtime {
    return {
      callStartMs: this.wait.countedSinceMs(),
      isRepeated: () => this.#repeatsAfterTimeout,
      onStall: () => this.#noteStall(),
    };
  }

  /** Adds the line of waiters to the commands that set the keys. Only a `LineCall` respects the line. */
  wrapAcquire(): WrapCommand | undefined {
    return undefined;
  }

  /** Adds the line to the commands that undo an attempt. */
  wrapUndo(): WrapCommand | undefined {
    return this.#place?.undo.bind(this.#place);
  }

  /** Replaces what the next attempt asks for. */
  askFor(primitive: Primitive): void {
    this.nextPrimitive = primitive;
  }

  /** Notes that the call does not get its lock immediately. */
  noteWaiting(): void {
    if (this.#outageWatch || !this.#canTimeOut) return;
    const { engine, primitive, wait } = this;
    this.#outageWatch = engine.outages.watch(primitive.resources, wait.startMs);
  }

  /** Notes that the nodes have granted or denied an attempt. */
  noteAnswer(): void {
    this.hasFoundOutage = false;
    this.engine.outages.noteAnswer(this.primitive.resources);
  }

  /** Waits for the servers that have just started. The attempt that they have held up does not count as failed. */
  waitForStart(failure: FailedAttempt, delayMs: number): Promise<void> {
    this.previous = failure;
    return this.wait.waitForStart(delayMs);
  }

  /** Learns from a failed attempt. Returns whether the next one needs a delay, or throws if the call is over. */
  noteFailure(failure: FailedAttempt): boolean {
    const { primitive, settings, policy, turn, wait } = this;
    this.previous = failure;
    this.failedAttempts++;
    if (failure.hasLostTurn) return false;
    this.noteWaiting();
    if (isOutage(failure)) this.#countOutage(failure);
    else this.noteAnswer();
    turn.noteLine?.(failure.votes);
    this.#noteSlowNodes(failure.abandoned);
    const isReconnecting = this.#noteLostConnections(failure);
    const asksForOtherKeys = this.#chooseNextKeys(failure);
    if (asksForOtherKeys || isReconnecting || policy.needsNoLock?.()) return false;

    throwIfUnsupported(primitive, settings, failure);
    const createError = createRefusal.bind(undefined, failure);
    // An attempt that is repeated at once has counted its time above, but leaves no refusal for the queue.
    if (isOutage(failure)) this.#noteOutage(createError, this.#nextResultMs());
    const keepsTurn = turn.noteFailure(createError, isConclusive(failure));
    if (wait.leftMs() === 0) throw createRefusal(failure, primitive.resources, primitive.weight);
    // A call that has lost its turn waits in the local queue instead.
    return keepsTurn;
  }

  /** Waits until another attempt makes sense, or throws the refusal if there is to be none. */
  abstract waitToRetry(failure: FailedAttempt): Promise<void>;

  /** Ends a delay in the line at once. */
  endDelay(): void {}

  /** The error that the caller gets in place of the one that has ended the waiting. */
  explain(error: unknown): unknown {
    const { engine, settings, policy, wait } = this;
    const amended = isHeldRefusal(error, settings)
      ? (policy.amendRefusal?.(error) ?? error)
      : error;
    if (!this.#canTimeOut) return amended;
    return explainTimeout(engine, settings, amended, wait.waitedMs(), this.#outageWatch);
  }

  /** Ends the waiting, with or without a lease. */
  end(): void {
    this.#outageWatch?.end();
    this.#place?.end(this.turn.hasLease);
    this.wait.end();
  }

  /**
   * Whether another attempt follows one that times out now. Not if `waitMs` is shorter than a stall, and the nodes keep
   * the order: the next attempt could not be answered any sooner, and the keys of this one could deny it.
   */
  get #repeatsAfterTimeout(): boolean {
    const { engine, settings, wait } = this;
    const { nodes, isOrdered } = engine.nodeGroup;
    if (isOrdered && settings.waitMs < stallTimeoutMs(nodes, settings)) return false;
    return wait.leftMs() > 0;
  }

  get #canTimeOut(): boolean {
    const { policy, settings } = this;
    return !policy.isTry && !policy.isInnerCall && settings.waitMs > 0;
  }

  #noteOutage(createError: CreateRefusal, nextResultMs: number): void {
    this.hasFoundOutage = true;
    this.engine.outages.noteOutage(this.primitive.resources, createError, nextResultMs);
  }

  /** Keeps the calls that give up in the queue meanwhile from blaming a holder. */
  #noteStall(): void {
    const { length } = this.engine.nodeGroup.nodes;
    this.#noteOutage(createStallRefusal.bind(undefined, length), 0);
  }

  /** An outage counts from the start of an attempt that has found it, until another attempt has a result. */
  #countOutage(failure: FailedAttempt): void {
    const { engine, primitive } = this;
    const reason = findOutageReason(failure);
    if (!reason) {
      engine.outages.stopCounting(primitive.resources);
      return;
    }
    const nowMs = engine.nodeGroup.clock.monotonicMs();
    // No attempt follows the last one of a call, so it says nothing about the time after it.
    const nextResultMs = this.policy.isTry || this.wait.leftMs() === 0 ? 0 : this.#nextResultMs();
    engine.outages.count(primitive.resources, {
      reason,
      votes: failure.votes,
      sinceMs: nowMs - failure.durationMs,
      untilMs: nowMs + nextResultMs,
    });
  }

  /**
   * If the silent nodes of an abandoned round turn out to grant, they were slow and not hung. Then the next attempt
   * waits for them. That lasts until an attempt is decided without being abandoned.
   */
  #noteSlowNodes(abandoned: Round | undefined): void {
    if (!abandoned) {
      this.waitsForSlowNodes = false;
      return;
    }
    abandoned.onDecision(decideVerdict, () => {
      if (mayGrant(abandoned)) this.waitsForSlowNodes = true;
    });
  }

  /**
   * Returns whether the call has lost its connections and may retry immediately. That helps if the server closed them
   * while the process was frozen, or if a proxy has forgotten them.
   */
  #noteLostConnections({ isInterrupted }: FailedAttempt): boolean {
    if (!isInterrupted) return false;
    this.#disconnects++;
    const { retriesAfterDisconnect } = this.engine.nodeGroup.platform;
    return this.#disconnects <= retriesAfterDisconnect && this.wait.leftMs() > 0;
  }

  /** How late the next result can come in an outage: after a delay, and a timeout each to connect and to answer. */
  #nextResultMs(): number {
    const { engine, settings, wait } = this;
    const timeoutMs = roundTimeoutMs(engine.nodeGroup.nodes, settings);
    const delayMs = this.blockingPauseMs ?? longestBackoffMs(settings, timeoutMs);
    return Math.min(wait.leftMs(), delayMs) + 2 * timeoutMs;
  }

  /** Lets the kind of lock choose what to ask for next. Returns whether that follows immediately. */
  #chooseNextKeys({ votes }: FailedAttempt): boolean {
    const retry = this.nextPrimitive.retry?.(votes);
    if (!retry) return false;
    this.nextPrimitive = retry.primitive;
    return retry.isImmediate;
  }
}
