import type { LineStatus } from "../base/vote.ts";
import {
  FREE_MS,
  LATER_SUBSCRIBER_VISIT_MS,
  LONGEST_VISIT_MS,
  SHORT_DELAY_MS,
  SUBSCRIBER_VISIT_MS,
  USUAL_RETRY_DELAY_MS,
} from "../line/constants.ts";
import { isNextInLine, nextTicket, readLineStatuses } from "../line/lines.ts";
import type { Place } from "../line/place.ts";
import type { Turn } from "../queue/turn.ts";
import type { WrapCommand } from "../quorum/primitive.ts";
import { Call } from "./call.ts";
import type { Engine } from "./engine.ts";
import { type FailedAttempt, isBlockedByRestarts } from "./failed-attempt.ts";
import { attemptDurationMs, RetryTimer } from "./retry-timer.ts";
import type { WaitPolicy } from "./wait-policy.ts";

/**
 * A call that waits in the line on the nodes. It draws a ticket after its first denied attempt, and comes back when the
 * nodes have told it to, or when a release wakes it. While the nodes say nothing about a line, it backs off.
 */
export class LineCall extends Call {
  readonly #place: Place;
  readonly #timer: RetryTimer = new RetryTimer(this);
  /** When it first found the present holder, by how long the call has waited. */
  #rivalSinceMs = 0;
  #hasRetriedImmediately = false;
  /** Whether the holder has come through the line before this waiter, so that its release will wake the next one. */
  #expectsWakeUp = false;

  constructor(engine: Engine, turn: Turn, policy: WaitPolicy, place: Place) {
    super(engine, turn, policy, turn.settings.waitMs, place);
    this.#place = place;
  }

  override get keepsWaiting(): boolean {
    return true;
  }

  /** Earlier waiters come first. The last attempt usually ignores them, so that no call fails while the lock is free. */
  override wrapAcquire(): WrapCommand | undefined {
    // A semaphore whose permits are in different slots finds out that it can have no line.
    const hasLine = this.nextPrimitive.lines.length > 0;
    const { turn, wait } = this;
    const hasTimeForAnother = wait.leftMs() > 2 * (this.previous?.durationMs ?? 0);
    const respectsLine = hasTimeForAnother || turn.mustRespectLine?.();
    return hasLine && respectsLine ? this.#place.take.bind(this.#place) : undefined;
  }

  override endDelay(): void {
    this.#timer.interrupt();
  }

  override end(): void {
    this.#timer.listen([]);
    super.end();
  }

  override async waitToRetry(failure: FailedAttempt): Promise<void> {
    const statuses = failure.isAnswered ? readLineStatuses(failure.votes) : [];
    const retriesImmediately = statuses.length > 0 && this.#updatePlace(failure, statuses);
    const delayMs = retriesImmediately ? 0 : this.#chooseDelayMs(failure, statuses);
    const isNext = isNextInLine(statuses);
    if (!isNext) this.#expectsWakeUp = true;

    // If nobody can get the lock, a release would not help, and other tasks need not try.
    const isBlocked = isBlockedByRestarts(failure);
    this.#timer.listen(isBlocked ? [] : this.#chooseChannels(isNext, delayMs));
    if (!isBlocked) this.turn.yieldResources();

    if (retriesImmediately) this.#hasRetriedImmediately = true;
    else await this.#timer.sleep(delayMs, countAhead(statuses));
    // If the next attempt fails in spite of a wake-up, a client that ignores the line has the lock.
    if (this.#timer.hasMessage) this.#expectsWakeUp = false;
    this.#timer.clearMessage();
  }

  /** Draws a ticket, or moves to the line of another resource. Returns whether to retry immediately to register that. */
  #updatePlace(failure: FailedAttempt, statuses: readonly LineStatus[]): boolean {
    const place = this.#place;
    const hasChanged = place.update(statuses, failure.token, attemptDurationMs(this, failure));
    if (place.hasTicket) this.turn.shareTicket(nextTicket(statuses));
    // A call that keeps changing lines must not spin.
    return hasChanged && (place.hasTicket || !this.#hasRetriedImmediately);
  }

  #chooseDelayMs(failure: FailedAttempt, statuses: readonly LineStatus[]): number {
    const { engine, primitive } = this;
    const isInLine = statuses.length > 0;
    if (!isInLine && failure.holder) engine.lines.warnIfRejected(primitive.lines);
    const visitMs = isInLine ? this.#chooseVisitMs(failure, statuses) : undefined;
    return this.#timer.chooseDelayMs(failure, { visitMs, hasTicket: this.#place.hasTicket });
  }

  /** When to visit the line again: when the first node expects the waiter, within the limits that only it knows. */
  #chooseVisitMs({ rival, rivalStays }: FailedAttempt, statuses: readonly LineStatus[]): number {
    const { settings, wait } = this;
    if (!rivalStays || !rival.id) this.#rivalSinceMs = wait.waitedMs();
    let visitMs = Math.min(...statuses.map((status) => status.delayMs));
    if (countAhead(statuses) === 0) {
      // The nodes slow a waiter down during a long hold. But they do not notice when the lock passes between clients that
      // ignore the line, so the first waiter sleeps no longer than it has seen the same holder.
      const sameHolderMs = wait.waitedMs() - this.#rivalSinceMs;
      visitMs = Math.min(visitMs, Math.max(FREE_MS, sameHolderMs));
    }
    const { retryDelayMs } = settings;
    if (!this.#timer.isSubscribed) return scaleVisitMs(Math.max(1, visitMs), retryDelayMs);
    if (isNextInLine(statuses))
      return scaleVisitMs(Math.max(SUBSCRIBER_VISIT_MS, visitMs), retryDelayMs);
    // A waiter that polls rarely may be dropped from the line, and then gets no message.
    const shortDelayMs = Math.min(retryDelayMs, USUAL_RETRY_DELAY_MS);
    return scaleVisitMs(Math.max(LATER_SUBSCRIBER_VISIT_MS, visitMs), shortDelayMs);
  }

  /**
   * The line wakes a waiter on a channel of its own. Holders that have not waited in it publish only on the lock's
   * channel, so the next waiter listens to that one, too. If it expects a wake-up and visits soon anyway, a new
   * subscription is not worth its three commands.
   */
  #chooseChannels(isNext: boolean, delayMs: number): readonly string[] {
    const { engine, primitive, settings } = this;
    const place = this.#place;
    if (!settings.wakeUp) return [];
    if (!place.hasTicket) return primitive.channels;
    if (!isNext) return place.channels;
    const lockChannel = primitive.channels[place.resource ?? 0] as string;
    const reliesOnWakeUp =
      this.#timer.isSubscribed && this.#expectsWakeUp && delayMs <= SHORT_DELAY_MS;
    if (reliesOnWakeUp && !engine.subscriptions.isConfirmed(lockChannel)) return place.channels;
    return [...place.channels, lockChannel];
  }
}

/** How many waiters are ahead, on the node where they are the most. */
const countAhead = (statuses: readonly LineStatus[]): number =>
  Math.max(0, ...statuses.map((status) => status.ahead));

/**
 * The nodes plan visits for the usual `retryDelayMs`. A longer one stretches them, up to the longest visit or to itself.
 * A shorter one shortens them, but not below itself.
 */
function scaleVisitMs(visitMs: number, retryDelayMs: number): number {
  const scaledMs = (visitMs * retryDelayMs) / USUAL_RETRY_DELAY_MS;
  const longestMs = Math.max(LONGEST_VISIT_MS, retryDelayMs);
  const shortestMs = Math.min(visitMs, retryDelayMs);
  return Math.max(shortestMs, Math.min(scaledMs, longestMs));
}
