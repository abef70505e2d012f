import { roundTimeoutMs } from "../base/settings.ts";
import { untilPauseEndsMs } from "../nodes/server-check.ts";
import type { Clock } from "../runtime/clock.ts";
import { sharesTimer } from "../runtime/platform.ts";
import { backoffMs, FAILURES_UNTIL_LONGEST, splitVoteDelayMs } from "../waiting/backoff.ts";
import type { Call } from "./call.ts";
import {
  type FailedAttempt,
  hasAnyGrant,
  isBlockedByRestarts,
  isSplitVote,
} from "./failed-attempt.ts";

/** What the line on the nodes adds to the choice of a delay. */
export interface LineAdvice {
  /** When the nodes expect the waiter back. Undefined if they have said nothing about a line. */
  readonly visitMs: number | undefined;
  /** Whether the waiter has a ticket, so that the order of the line decides the next vote. */
  readonly hasTicket: boolean;
}

/** How soon a call of `once` looks for its result again during a pause. */
const LOOK_AGAIN_MS = 1_000;

const NO_LINE: LineAdvice = { visitMs: undefined, hasTicket: false };
const NO_CHANNELS: readonly string[] = [];

/** How long an attempt has taken. It exceeds its timeout only if the process was suspended or a clock has jumped. */
export const attemptDurationMs = ({ engine, settings }: Call, failure: FailedAttempt): number =>
  Math.min(failure.durationMs, roundTimeoutMs(engine.nodeGroup.nodes, settings));

/** Chooses the delay before a call's next attempt, and sleeps for that time or until a node reports a release. */
export class RetryTimer {
  readonly #call: Call;
  #channels = NO_CHANNELS;
  /** Failed attempts outside a line since the last message. */
  #failures = 0;
  #splitVotesInRow = 0;
  #hasMetHolder = false;
  #hasMetPause = false;
  #hasMessage = false;
  #isSleeping = false;
  #wake: (() => void) | undefined;
  readonly #onMessage = (): void => {
    this.#hasMessage = true;
    this.#failures = 0;
    this.#wake?.();
  };

  constructor(call: Call) {
    this.#call = call;
  }

  /** Whether a node has reported a release since `clearMessage`. That may have happened during an attempt. */
  get hasMessage(): boolean {
    return this.#hasMessage;
  }

  /** Whether a node has confirmed one of the subscriptions. */
  get isSubscribed(): boolean {
    const { subscriptions } = this.#call.engine;
    return this.#channels.some((channel) => subscriptions.isConfirmed(channel));
  }

  clearMessage(): void {
    this.#hasMessage = false;
  }

  /** Listens to these channels, and to no others. */
  listen(channels: readonly string[]): void {
    const { subscriptions } = this.#call.engine;
    for (const channel of this.#channels)
      if (!channels.includes(channel)) subscriptions.delete(channel, this.#onMessage);
    for (const channel of channels) subscriptions.add(channel, this.#onMessage);
    this.#channels = channels;
  }

  /** Stops listening, and ends the sleep if there is one. */
  interrupt(): void {
    this.listen(NO_CHANNELS);
    if (this.#isSleeping) this.#onMessage();
  }

  /**
   * The rest of a pause that rules out any lock, the delay that the line asks for, or else a backoff. The last two are
   * shorter if the lock will be free sooner.
   */
  chooseDelayMs(failure: FailedAttempt, { visitMs, hasTicket }: LineAdvice = NO_LINE): number {
    const { settings, policy, blockingPauseMs } = this.#call;
    if (blockingPauseMs !== undefined) return this.#chooseDelayInPauseMs(blockingPauseMs);
    const uniform = settings.random.uniform();
    const usualMs = visitMs ?? this.#backOff(failure, uniform);
    // In a line, a waiter that no node has granted has only been kept back for others.
    const hasCompeted = visitMs === undefined || hasAnyGrant(failure);
    this.#splitVotesInRow = isSplitVote(failure) && hasCompeted ? this.#splitVotesInRow + 1 : 0;

    const { holder } = failure;
    if (holder) {
      this.#hasMetHolder = true;
      const untilFreeMs = Math.min(usualMs, (holder.remainingMs ?? Infinity) + 1);
      return policy.holderDelay?.(untilFreeMs, holder, uniform) ?? untilFreeMs;
    }
    if (this.#splitVotesInRow === 0) return usualMs;

    // Nobody has the lock, so no release will be reported. Without tickets only chance can separate the competitors, and
    // a message that all of them have heard must not make them retry together.
    if (!hasTicket) this.clearMessage();
    const attemptMs = attemptDurationMs(this.#call, failure);
    const spreadMs = hasTicket
      ? Math.max(1, attemptMs) * uniform
      : splitVoteDelayMs(attemptMs, uniform) / 2;
    return Math.min(usualMs, spreadMs * 2 ** this.#splitVotesInRow);
  }

  /**
   * Sleeps for `delayMs`, for the rest of the call's time, or until a message has come.
   *
   * @param ahead - How many waiters are ahead in the line, for the event `waiting`.
   */
  async sleep(delayMs: number, ahead = 0): Promise<void> {
    const { engine, primitive, wait } = this.#call;
    const sleepMs = Math.min(delayMs, wait.leftMs());
    const { resources } = primitive;
    // A listener of the event may already interrupt it.
    this.#isSleeping = true;
    engine.nodeGroup.events.emit("waiting", { resources, delayMs: sleepMs, ahead });
    const keepWake = (wake: () => void): void => {
      this.#wake = wake;
    };
    if (!this.#hasMessage) await wait.sleep(sleepMs, keepWake, { timer: this.#chooseTimer() });
    this.#isSleeping = false;
  }

  #chooseTimer(): Pick<Clock, "after"> {
    const { engine, blockingPauseMs } = this.#call;
    const { clock, platform } = engine.nodeGroup;
    if (blockingPauseMs !== undefined) return engine.pauseTimer;
    return sharesTimer(platform, engine.activeWaits.size) ? engine.pollTimer : clock;
  }

  /**
   * A holder can store the result of `once` during a pause. So a call that knows of a holder keeps looking for it. Any
   * other one looks once more, because a holder may be about to put its keys back.
   */
  #chooseDelayInPauseMs(pauseMs: number): number {
    const isLookup = this.#call.policy.needsNoLock !== undefined;
    const looksAgain = isLookup && (this.#hasMetHolder || !this.#hasMetPause);
    this.#hasMetPause = true;
    return looksAgain ? Math.min(pauseMs, LOOK_AGAIN_MS) : pauseMs;
  }

  #backOff(failure: FailedAttempt, uniform: number): number {
    // A quarantine lasts for seconds, so the delay need not grow step by step.
    if (isBlockedByRestarts(failure)) this.#failures = FAILURES_UNTIL_LONGEST;
    const attemptMs = attemptDurationMs(this.#call, failure);
    const delayMs = backoffMs(this.#call.settings, this.#failures++, attemptMs, uniform);
    return Math.min(delayMs, untilPauseEndsMs(failure.votes));
  }
}
