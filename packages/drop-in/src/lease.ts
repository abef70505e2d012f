import {
  BaseLease,
  type Claim,
  deadlineAfter,
  decideVerdict,
  type Instant,
  isRedlockError,
  type RedlockError,
  type Round,
  readClocks,
  receivedVotes,
  remainingMs,
  systemClock,
  type Vote,
  type VotesByNode,
  WATCH_STEP_MS,
} from "@redlatch/core/internal";
import { Failure } from "./failure.ts";

/** A new lease is late if less than this part of its TTL is left. */
const LATE_SHARE = 1 / 4;

/**
 * A lock that is held. It has a timer only while somebody watches it: some programs never release their locks, and those
 * must not stay in memory until they expire.
 */
export class Lease extends BaseLease {
  #votes: Readonly<VotesByNode> = [];
  #onLoss: ((error: RedlockError) => void) | undefined;

  /**
   * Returns a lease if a majority has granted a claim, and some of its validity is left.
   *
   * @param start - A moment before the commands of the round were sent.
   */
  static ifWon(claim: Claim, round: Round, start: Instant): Lease | undefined {
    if (decideVerdict(round.tally) !== "won") return undefined;
    const { settings, primitive, value } = claim;
    const deadline = deadlineAfter(start, settings.ttlMs, settings.driftFactor);
    const leftMs = remainingMs(deadline, readClocks(systemClock));
    if (leftMs <= 0) return undefined;
    claim.hold();
    const lock = { token: value, owner: undefined, claim, deadline, heldSince: start };
    const lease = new Lease(lock, settings, primitive.resources, leftMs);
    lease.#votes = round.votesByNode;
    return lease;
  }

  /** The votes on the acquisition, or on the last extension. */
  get votes(): readonly Vote[] {
    return receivedVotes(this.#votes);
  }

  /**
   * Whether the grant took so long that the lease could expire before its first automatic extension. The program would
   * then be told of a loss, although the servers have only just set the keys.
   */
  get isLate(): boolean {
    return this.remainingMs() < this.settings.ttlMs * LATE_SHARE;
  }

  /** Attempts once to extend the lease. */
  async extend(ttlMs?: number): Promise<this | Failure> {
    try {
      await this.extender.extend(ttlMs);
      return this;
    } catch (error) {
      if (isRedlockError(error)) return Failure.of(error);
      throw error;
    }
  }

  /** Calls `onLoss` when the lease is lost, in place of an earlier function. With `autoExtend`, begins to extend it. */
  watch(onLoss: ((error: RedlockError) => void) | undefined): void {
    this.#onLoss = onLoss;
    if (this.notice.loss) this.afterLoss();
    else if (this.status() === "ended") this.expire();
    else this.schedule();
  }

  /** Ends the lease, and leaves its keys on the servers. */
  letGo(): void {
    if (this.state === "held") this.end("released");
    this.extender.stop();
    this.lock.claim.letGo();
  }

  override renew(deadline: Instant, votes: Readonly<VotesByNode>, now: Instant): void {
    this.#votes = votes;
    super.renew(deadline, votes, now);
  }

  protected startTimer(delayMs: number, callback: () => void): (() => void) | undefined {
    return this.#onLoss && systemClock.after(Math.min(delayMs, WATCH_STEP_MS), callback, true);
  }

  protected afterLoss(): void {
    this.#onLoss?.(this.notice.loss as RedlockError);
  }
}
