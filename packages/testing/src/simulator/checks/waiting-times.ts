import type { RedlockEvents } from "@redlatch/core";
import type { Process } from "../clients/process.ts";
import type { Attempt } from "../tracking/attempts.ts";
import type { Operation, Operations } from "../tracking/operations.ts";
import type { World } from "../world.ts";

/** The settings that the check of waiting times needs. */
export interface Backoff {
  readonly retryDelayMs: number;
  readonly retryJitter: number;
  readonly nodeTimeoutMs: number;
  readonly restartGuard?: object | undefined;
}

/** The delay doubles up to this many times its base. */
const MAX_GROWTH = 10;

/** It does not grow beyond this many retry delays. */
const MAX_RETRY_DELAYS = 20;

/** The longest delay in a line, in retry delays. */
const LONGEST_VISIT = 15;

/** Checks that a client waits neither too long nor too short between attempts. */
export class WaitingTimes {
  readonly #world: World;
  readonly #operations: Operations;
  readonly #quorum: number;
  readonly #backoff: Backoff;
  readonly #tells: boolean;

  constructor(
    world: World,
    operations: Operations,
    quorum: number,
    backoff: Backoff,
    tells: boolean,
  ) {
    this.#tells = tells;
    this.#world = world;
    this.#operations = operations;
    this.#quorum = quorum;
    this.#backoff = backoff;
  }

  waits(process: Process, { delayMs }: RedlockEvents["waiting"], keys: readonly string[]): void {
    const waiting = this.#operations
      .waitingIn(process)
      .find((each) => !each.isSettled && each.keys.join() === keys.join());
    const roundMs = waiting?.lastAttempt?.roundMs;
    if (!waiting || roundMs === undefined || this.#entersQueue(process, keys)) return;
    const patienceMs = waiting.monotonicMs + waiting.waitMs - process.clock.monotonicNowMs();
    // This call gives up now, so the event is about the next one.
    if (patienceMs <= 0) return;
    if (waiting.sleptAfter === waiting.lastAttempt) return;
    waiting.sleptAfter = waiting.lastAttempt;
    const { retryDelayMs, retryJitter, nodeTimeoutMs } = this.#backoff;
    // If it took longer than the timeout, the process was paused during the round.
    const baseMs = Math.max(retryDelayMs, 2 * Math.min(roundMs, nodeTimeoutMs));
    const { answered, isInLine } = waiting.lastAttempt as Attempt;
    const isUnreachable = answered.size < this.#quorum;
    waiting.isCounted &&= isUnreachable && waiting.attempts === ++waiting.pauses;
    // After a message the backoff starts again. If too many nodes abstain, the longest delay is used from the beginning.
    const isCounted = waiting.isCounted && !this.#tells && !this.#backoff.restartGuard;
    const growth = Math.min(2 ** (waiting.attempts - 1), MAX_GROWTH);
    const longestMs = Math.max(baseMs, MAX_RETRY_DELAYS * retryDelayMs);
    const growMs = (factor: number): number => Math.min(baseMs * factor, longestMs);
    const leastMs = Math.min(growMs(isCounted ? growth : 1) * (1 - retryJitter), patienceMs);
    const backoffMs = growMs(isCounted ? growth : MAX_GROWTH) * (1 + retryJitter);
    const mostMs =
      isInLine && !isUnreachable ? Math.max(backoffMs, retryDelayMs * LONGEST_VISIT) : backoffMs;
    const holderMs = this.#holderMs(waiting);
    if (delayMs > mostMs + 0.01) this.#violate(process, delayMs, `at most ${mostMs.toFixed(2)}`);
    if (isUnreachable && delayMs < leastMs - 0.01) {
      this.#violate(process, delayMs, `at least ${leastMs.toFixed(2)} while nodes fail`);
    }
    if (holderMs !== undefined && delayMs > holderMs + 2) {
      this.#violate(process, delayMs, `at most ${holderMs} as the holder's keys expire then`);
    }
  }

  /** Returns whether another new call reports that it waits in the queue. */
  #entersQueue(process: Process, keys: readonly string[]): boolean {
    const last = this.#operations
      .waitingIn(process)
      .findLast((each) => !each.isSettled && each.keys.join() === keys.join());
    return last?.attempts === 0 && last.startedMs === process.ranMs;
  }

  /** Returns how long the holder's keys live, if a quorum of nodes has denied because of the same holder. */
  #holderMs({ lastAttempt }: Operation): number | undefined {
    for (const left of lastAttempt?.denials.values() ?? []) {
      if (left.length >= this.#quorum) return Math.max(...left);
    }
    return undefined;
  }

  #violate(process: Process, delayMs: number, bound: string): void {
    const message = `${process.id} sleeps ${delayMs.toFixed(2)} ms between attempts, ${bound}`;
    this.#world.violate("waiting", message);
  }
}
