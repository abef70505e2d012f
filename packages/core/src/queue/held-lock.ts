import type { Claim } from "../quorum/claim.ts";
import type { Instant } from "../runtime/clock.ts";

/** What an attempt, or a restored handle, has won. */
export interface HeldLock {
  readonly token: string;
  readonly owner: string | undefined;
  readonly claim: Claim;
  readonly deadline: Instant;
  /** When the acquisition began, perhaps in another process. A task that reuses the keys resets this and `grantedAt`. */
  readonly heldSince: Instant;
  /**
   * When this process got the lock, unless it has restored it. `minHoldMs` counts from here, because a busy process sets
   * its keys long after `heldSince`.
   */
  readonly grantedAt?: Instant;
}

/**
 * What the clocks say about a lease. It is `unsure` if its deadline has passed while an extension runs: an answer that
 * this process has not read yet may have extended it. If the deadline has passed and no extension runs, it is `ended`,
 * even before its timer fires.
 */
export type LeaseStatus = "held" | "unsure" | "ended";

/** What the local queue knows of a lease. */
export interface QueuedLease {
  readonly lock: HeldLock;
  status(): LeaseStatus;
  remainingMs(): number;
  /** Ends the lease for good, once its deadline has passed. It then leaves the queue. */
  expire(): void;
}
