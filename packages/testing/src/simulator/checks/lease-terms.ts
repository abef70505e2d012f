import { isRedlockError, type Lease } from "@redlatch/core";
import type { Process } from "../clients/process.ts";
import { commandTtlMs, type Message } from "../network/message.ts";
import type { ClientSettings } from "../settings.ts";
import type { Attempt } from "../tracking/attempts.ts";
import type { Belief } from "../tracking/belief.ts";
import type { World } from "../world.ts";

/** The options with which a lease was requested. */
export interface Terms {
  readonly ttlMs: number;
  readonly driftFactor: number;
  readonly autoExtend: boolean;
  /** Whether Redlatch runs the work, as in `using`. */
  readonly runsWork: boolean;
  /** Whether `maxHoldMs` counts from the last call of `extend`, as it does if `acquire` extends by default. */
  readonly postponesLimit: boolean;
  readonly minHoldMs: number;
  readonly maxHoldMs: number;
}

/** How long automatic extension may go on after a call that has asked for `ttlMs`. */
export const holdLimitMs = ({ postponesLimit, maxHoldMs }: Terms, ttlMs: number): number =>
  postponesLimit ? Math.max(maxHoldMs, ttlMs) : maxHoldMs;

/** Checks that leases live neither too short nor too long, and are extended in time. */
export class LeaseTerms {
  readonly #world: World;
  readonly #settings: ClientSettings;

  constructor(world: World, settings: ClientSettings) {
    this.#world = world;
    this.#settings = settings;
  }

  /**
   * Returns whether an extension may only ask for the keys after news of another server. Its TTL must then not make the
   * lease longer.
   *
   * @param deadlineMs - That of the lease, by the monotonic clock.
   */
  mayConfirm({ startedMs, owner, terms }: Attempt, message: Message, deadlineMs: number): boolean {
    if (owner.lastNoticeMs < startedMs) return false;
    const validityMs = commandTtlMs(message) * (1 - (terms ?? this.#settings).driftFactor);
    return validityMs <= Math.max(0, deadlineMs - owner.clock.monotonicNowMs()) + 1;
  }

  /**
   * An extension is sent.
   *
   * @param asked - Whether the holder has called `extend`.
   * @param mayPass - Whether later extensions may go on with an earlier TTL, as after `addMs`.
   * @param delayMs - For how long a backlog may have delayed it.
   */
  extends(
    attempt: Attempt,
    message: Message,
    asked: boolean,
    mayPass: boolean,
    delayMs: number,
  ): void {
    const ttlMs = commandTtlMs(message);
    const { lastingTtlsMs } = attempt;
    if (!asked && lastingTtlsMs.size > 0 && !lastingTtlsMs.has(ttlMs)) {
      const lasting = [...lastingTtlsMs].join(" or ");
      this.#violate(attempt, `is extended to ${ttlMs} ms, ${lasting} ms were requested last`);
    }
    if (!mayPass) lastingTtlsMs.clear();
    lastingTtlsMs.add(ttlMs);
    attempt.askedTtlMs = ttlMs;
    const { terms, owner } = attempt;
    if (!terms) return;
    const heldMs = owner.clock.monotonicNowMs() - attempt.heldSinceMs;
    if (asked && terms.postponesLimit) {
      const limitMs = heldMs + holdLimitMs(terms, ttlMs);
      attempt.holdLimitMs = Math.max(attempt.holdLimitMs, limitMs);
    }
    if (asked) return;
    if (!terms.autoExtend)
      this.#violate(attempt, "is extended, although nobody has asked for that");
    // An extension that has begun may still repair keys and ask again.
    if (heldMs > attempt.holdLimitMs + 2.6 * this.#settings.nodeTimeoutMs + delayMs + 1) {
      this.#violate(
        attempt,
        `is extended after ${shown(heldMs)}, maxHoldMs allows ${shown(attempt.holdLimitMs)}`,
      );
    }
  }

  /** A node has executed a release that deletes keys. */
  deleted({ terms, token, startedMs, isHeldAtRelease }: Attempt): void {
    if (!terms || !isHeldAtRelease) return;
    const leastMs = startedMs + terms.minHoldMs * 0.95 - 1;
    if (this.#world.nowMs >= leastMs) return;
    const message = `${token} is deleted at ${shown(this.#world.nowMs)}, it has to stay until ${shown(leastMs)}`;
    this.#world.violate("terms", message);
  }

  /**
   * A call has got a lease. If its keys were handed over inside the process, they may have been extended for longer.
   */
  begins({ untilMs }: Belief, attempt: Attempt): void {
    const leftMs = untilMs - this.#world.nowMs;
    const { ttlMs = Infinity } = attempt.terms ?? {};
    if (leftMs <= ttlMs * 1.05 + 2) return;
    this.#violate(attempt, `begins with ${shown(leftMs)} left, ${shown(ttlMs)} were requested`);
  }

  /** A lease has reached its deadline. That must not happen if it is extended automatically and there are no faults. */
  ranOut(process: Process, lease: Lease, belief: Belief, attempt: Attempt | undefined): void {
    if (!attempt?.terms?.autoExtend || !isRedlockError(lease.signal.reason, "LEASE_LOST")) return;
    const { nowMs } = this.#world;
    // If one slow answer takes this long, there is no time for enough rounds.
    if (this.#settings.nodeTimeoutMs > 0.12 * (attempt.askedTtlMs ?? 0)) return;
    const overdueMs = nowMs - this.#settings.nodeTimeoutMs;
    for (const { sentAtMs } of attempt.underWay.keys()) if (sentAtMs < overdueMs) return;
    const longMs = 3 * (attempt.askedTtlMs ?? this.#settings.ttlMs);
    // The node has executed the command, but its reply is late.
    for (const { sentAtMs } of attempt.unanswered.keys())
      if (sentAtMs < overdueMs && sentAtMs > nowMs - longMs) return;
    const quietSinceMs = Math.max(
      ...attempt.troubles.values(),
      process.lastStillEndMs,
      process.lastJumpMs,
      belief.lastDipMs,
      belief.fromMs - longMs,
    );
    const heldMs = process.clock.monotonicNowMs() - attempt.heldSinceMs;
    if (nowMs - quietSinceMs < longMs || heldMs >= attempt.terms.maxHoldMs) return;
    this.#violate(attempt, "expired, although it is extended automatically and there was no fault");
  }

  #violate({ owner, token }: Attempt, message: string): void {
    this.#world.violate("terms", `${owner.id}'s lease ${token} ${message}`);
  }
}

const shown = (ms: number): string => `${ms.toFixed(2)} ms`;
