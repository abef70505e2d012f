import type { Clock } from "@redlatch/core";
import {
  MAX_PAUSE_MS,
  NODES_UPDATE_RETURN_NOTICE,
  type ReturningHolders,
} from "@redlatch/core/internal";
import type { KnownMaster } from "../driver.ts";
import { randomSuffix } from "../runtime/random.ts";
import { startBackgroundTimer } from "../runtime/timer.ts";

/** How often a notice is renewed, or removed if the keys are back. */
const UPDATE_EVERY_MS = 100;
/** How long a notice outlives a holder that has died. */
const BASE_TTL_MS = 1_000;
/** The answers for many locks can keep a slow process from renewing its notice for seconds. */
const TTL_PER_LOCK_MS = 10;

/** The connection and key with which a reading reached its server. Updates use them to reach the same one. */
interface Route {
  readonly master: Pick<KnownMaster, "send">;
  readonly key: string;
  readonly runId: string;
}

/**
 * One Redlock's notice on a new server that its keys are coming back. Other processes take no new lock there meanwhile.
 *
 * The reading that finds the new server leaves the notice, because a holder of many locks may need seconds until it
 * handles the reply. This class renews it until the keys are back, but for at most the longest pause.
 */
export class ReturnNotice {
  readonly #holders: ReturningHolders;
  readonly #clock: Clock;
  readonly #id = randomSuffix();
  /** Undefined while no server has the notice. */
  #route: Route | undefined;
  #untilMs = -Infinity;
  #cancelUpdate: (() => void) | undefined;

  constructor(holders: ReturningHolders, clock: Clock) {
    this.#holders = holders;
    this.#clock = clock;
  }

  /** The arguments of the core's `lua/include/return-notice.lua`. */
  describe(longestMs: number = MAX_PAUSE_MS): string[] {
    const ttlMs = Math.min(BASE_TTL_MS + TTL_PER_LOCK_MS * this.#holders.count(), longestMs);
    return [this.#holders.noticeKey, this.#id, `${Math.floor(ttlMs)}`];
  }

  /** Starts to renew the notice that a reading left. `sentMs` is when that reading was sent. */
  keep(route: Route, sentMs: number): void {
    this.#route = route;
    this.#untilMs = sentMs + MAX_PAUSE_MS;
    this.#updateLater();
  }

  /** Takes the route of a later reading, which may have reached the notice's server over a new connection. */
  follow(route: Route): void {
    if (this.#route?.runId === route.runId) this.#route = route;
  }

  /** Does not wait for the next update, because the process may exit before that. */
  noteNoHolders(): void {
    // A lease that was just lost becomes a holder again within this task.
    if (this.#route) queueMicrotask(() => this.#update());
  }

  #updateLater(): void {
    this.#cancelUpdate?.();
    this.#cancelUpdate = startBackgroundTimer(this.#clock, UPDATE_EVERY_MS, () => this.#update());
  }

  #update(): void {
    if (!this.#route) return;
    const leftMs = this.#untilMs - this.#clock.monotonicMs();
    if (leftMs >= 1 && this.#holders.areKeysMissing()) {
      this.#send(this.#route, leftMs);
      this.#updateLater();
    } else {
      this.#send(this.#route, 0);
      this.#cancelUpdate?.();
      this.#route = undefined;
    }
  }

  async #send({ master, key }: Route, longestMs: number): Promise<void> {
    const args = this.describe(longestMs);
    try {
      await master.send(["EVAL", NODES_UPDATE_RETURN_NOTICE.lua, "1", key, ...args], key);
    } catch {
      // The notice expires by itself, and locks work without it.
    }
  }
}
