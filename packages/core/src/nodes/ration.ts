import type { Platform } from "../runtime/platform.ts";

/** Limits how many rounds send their command to a suspected node that they do not need. It is a token bucket. */
export class Ration {
  readonly #limits: Platform["ration"];
  #rounds: number;
  #refilledMs = -Infinity;

  constructor(limits: Platform["ration"]) {
    this.#limits = limits;
    this.#rounds = limits.rounds;
  }

  /**
   * Takes one round from the ration. Returns false if none is left.
   *
   * @param timeoutMs - The node's timeout. The ration grows by at most one round in this time.
   */
  take(nowMs: number, timeoutMs: number): boolean {
    const { rounds, intervalMs } = this.#limits;
    const earned = (nowMs - this.#refilledMs) / Math.max(intervalMs, timeoutMs);
    this.#rounds = Math.min(rounds, this.#rounds + earned);
    this.#refilledMs = nowMs;
    if (this.#rounds < 1) return false;
    this.#rounds--;
    return true;
  }
}
