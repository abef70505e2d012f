import type { Claim } from "../quorum/claim.ts";
import type { Instant } from "../runtime/clock.ts";

/** What an attempt, or a restored handle, has won. */
export interface HeldLock {
  readonly token: string;
  readonly owner: string | undefined;
  readonly claim: Claim;
  readonly deadline: Instant;
  /** When the lock was acquired, perhaps by another process. */
  readonly heldSince: Instant;
}

/** What the local queue knows of a lease. */
export interface QueuedLease {
  readonly lock: HeldLock;
  /** How long it may still last. A lease that finds out here that it has expired leaves the queue. */
  possibleMs(): number;
}
