import type { Engine } from "../acquire/engine.ts";
import { type FeatureState, getFeatureState } from "../api/feature-state.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";

/** A command is slow when it has taken this many times as long as the last one that was in time. */
const SLOW_FACTOR = 2;

/** Before the first answer, a command counts as slow after this fraction of its timeout. */
const FIRST_LIMIT_SHARE = 0.1;

/** Timers are no finer than this, in milliseconds. */
const LEAST_LIMIT_MS = 1;

/** A key without a measurement uses the last one of any key. */
const LATEST_LIMIT: FeatureState<{ ms?: number }> = {
  name: "slow command limit",
  create: () => ({}),
};

/**
 * Times how long the calls of one key wait for the command of another one: two usual round trips. Each key learns that
 * time by itself, because a large value takes longer.
 *
 * Each slow command doubles that time until one is in time again, like the retransmission timer of TCP. So a server
 * that stalls gets a few more commands, and not one from each caller.
 */
export class SlowCommandTimer {
  readonly #engine: Engine;
  #limitMs: number | undefined;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /**
   * Calls `onSlow` if the command takes too long. On ordered connections it does nothing, because no later command could
   * overtake this one.
   *
   * @param isRoundTrip - Whether an outcome shows how long the nodes take to answer.
   */
  watch<Outcome>(
    command: Promise<Outcome>,
    settings: Settings,
    onSlow: () => void,
    isRoundTrip?: (outcome: Outcome) => boolean,
  ): void {
    const engine = this.#engine;
    const { clock, nodes, isOrdered } = engine.nodeGroup;
    if (isOrdered) return;
    const latestLimit = getFeatureState(engine, LATEST_LIMIT);
    const limitMs =
      this.#limitMs ?? latestLimit.ms ?? FIRST_LIMIT_SHARE * roundTimeoutMs(nodes, settings);
    const sentMs = clock.monotonicMs();
    let isSlow = false;
    const cancel = clock.after(limitMs, () => {
      isSlow = true;
      this.#limitMs = SLOW_FACTOR * limitMs;
      onSlow();
    });
    command.then((outcome) => {
      cancel();
      if (isSlow || !isRoundTrip?.(outcome)) return;
      this.#limitMs = Math.max(LEAST_LIMIT_MS, SLOW_FACTOR * (clock.monotonicMs() - sentMs));
      latestLimit.ms = this.#limitMs;
    }, cancel);
  }
}
