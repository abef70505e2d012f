import type { Engine } from "../acquire/engine.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";

/** A command is slow when it has taken this many times as long as the last one that was in time. */
const SLOW_FACTOR = 2;

/** Before the first answer, a command counts as slow after this fraction of its timeout. */
const FIRST_PATIENCE = 0.1;

/** Timers are no finer than this, in milliseconds. */
const LEAST_PATIENCE_MS = 1;

/** A key without a measurement uses the last one of any key, which the engine keeps. */
interface PatienceHost extends Engine {
  oncePatienceMs?: number;
}

/**
 * How long the calls of one key wait for the command of another one: two usual round trips. Each key learns that time
 * by itself, because a large value takes longer.
 *
 * Each slow command doubles the patience until one is in time again, like the retransmission timer of TCP. So a server
 * that stalls gets a few more commands, and not one from each caller.
 */
export class Patience {
  readonly #engine: PatienceHost;
  #ms: number | undefined;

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
    const patienceMs =
      this.#ms ?? engine.oncePatienceMs ?? FIRST_PATIENCE * roundTimeoutMs(nodes, settings);
    const sentMs = clock.monotonicMs();
    let isSlow = false;
    const cancel = clock.after(patienceMs, () => {
      isSlow = true;
      this.#ms = SLOW_FACTOR * patienceMs;
      onSlow();
    });
    command.then((outcome) => {
      cancel();
      if (isSlow || !isRoundTrip?.(outcome)) return;
      this.#ms = Math.max(LEAST_PATIENCE_MS, SLOW_FACTOR * (clock.monotonicMs() - sentMs));
      engine.oncePatienceMs = this.#ms;
    }, cancel);
  }
}
