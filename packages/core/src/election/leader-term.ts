import { LeaseLostError, type RedlockError } from "../base/errors.ts";
import { laterBy, laterDeadline, remainingMs } from "../base/validity.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { REPEATED } from "../quorum/overtime.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { LeaderTerm } from "./base-election.ts";
import type { ElectionSettings } from "./election-options.ts";
import type { LeaderHealth } from "./leader-health.ts";
import { writeRecord } from "./leader-record.ts";
import { Renewal } from "./renewal.ts";

/**
 * A leader's record lives for this many times `leaseMs`. It is written again after half of that, in case nodes lost it.
 */
const RECORD_LEASES = 10;

/** A term of an {@link Election}. Renews the lease until the work has ended, so that no other process leads before. */
export class QuorumLeaderTerm implements LeaderTerm {
  readonly term: number;
  readonly #leaseState: LeaseState;
  readonly #settings: ElectionSettings;
  readonly #health: LeaderHealth;
  readonly #renewal: Renewal;
  /** Until when the leader may lead without another renewal. This is before its lease ends. */
  #leadsUntil: Instant;
  /** When to write the record next, by the monotonic clock. */
  #recordAtMs = 0;

  constructor(leaseState: LeaseState, settings: ElectionSettings, health: LeaderHealth) {
    const { heldSince, claim } = leaseState.lock;
    const { clock, background } = leaseState.nodeGroup;
    this.term = claim.fence as number;
    this.#leaseState = leaseState;
    this.#settings = settings;
    this.#health = health;
    this.#leadsUntil = laterBy(heldSince, settings.renewDeadlineMs);
    leaseState.beginWork();
    this.#writeRecord(settings.leaseMs * RECORD_LEASES);
    this.#renewal = new Renewal(clock, {
      check: () => (background.isClosed ? 0 : this.#check()),
      isHealthy: () => health.check(),
      renew: () => this.#renew().catch(() => {}),
      nextMs: (fromMs) => fromMs + settings.retryPeriodMs,
      after: (ms, callback) => background.schedule(ms, callback),
    });
    this.#renewal.start(heldSince.monotonicMs + settings.retryPeriodMs);
  }

  get signal(): AbortSignal {
    this.#check();
    return this.#leaseState.notice.signal;
  }

  abort(reason?: unknown): void {
    this.#leaseState.notice.abort(reason);
  }

  async leave(): Promise<RedlockError | undefined> {
    this.#leaseState.endWork();
    this.#renewal.stop();
    this.#writeRecord(0);
    await this.#leaseState.release();
    return this.#leaseState.notice.loss;
  }

  /** Aborts the work if the leader has not renewed in time. The lease is still renewed while that work ends. */
  #check(): number {
    const { resources, nodeGroup, extender } = this.#leaseState;
    if (this.#leaseState.status() !== "held") {
      // The loss of the lease aborts the signal.
      this.#leaseState.expire();
      return 0;
    }
    const leftMs = remainingMs(this.#leadsUntil, readClocks(nodeGroup.clock));
    if (leftMs > 0) return leftMs;
    const why = this.#health.explain(
      `not renewed within renewDeadlineMs (${this.#settings.renewDeadlineMs} ms)`,
      extender.obstacle,
    );
    this.abort(new LeaseLostError(resources, why, undefined, extender.obstacle));
    return Infinity;
  }

  async #renew(): Promise<void> {
    const {
      nodeGroup: { clock },
      extender,
    } = this.#leaseState;
    const { renewDeadlineMs, leaseMs } = this.#settings;
    const from = readClocks(clock);
    this.#health.clearObstacle();
    await extender.extend(undefined, REPEATED);
    this.#leadsUntil = laterDeadline(
      this.#leadsUntil,
      laterBy(from, renewDeadlineMs),
      readClocks(clock),
    );
    if (from.monotonicMs >= this.#recordAtMs) this.#writeRecord(leaseMs * RECORD_LEASES);
  }

  #writeRecord(ttlMs: number): void {
    const { lock, nodeGroup } = this.#leaseState;
    writeRecord(lock, ttlMs);
    this.#recordAtMs = nodeGroup.clock.monotonicMs() + ttlMs / 2;
  }
}
