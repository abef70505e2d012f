import { majorityAnswer, quorumSize } from "../base/tally.ts";
import { laterBy, laterDeadline, remainingMs } from "../base/validity.ts";
import type { VotesByNode } from "../base/vote.ts";
import type { Claim } from "../quorum/claim.ts";
import { putBack } from "../quorum/repair.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { SharedTimer } from "../runtime/shared-timer.ts";
import { EXTEND_AT, RETRY_AT } from "./extender.ts";

/** The delay after a round that has not found the keys on a majority. It doubles with each further one. */
const FIRST_RETRY_MS = 250;

/** What the keys need to know of their lease. */
export interface LostLease {
  readonly claim: Claim;
  /** The deadline and the TTL that it had. */
  readonly deadline: Instant;
  readonly ttlMs: number;
  /** Whether its keys are left to expire if they do not come back. Otherwise they are released. */
  readonly keepsKeys: boolean;
  /** Whether it would still be extended if it had not been lost. */
  wouldRenew(): boolean;
}

/**
 * The keys of a lost lease. If they went with a server, this class puts them back, because the work may still be
 * running. The lease stays lost: another process may have held the lock in between.
 *
 * | the nodes and their adapters say                     | what happens to the keys                          |
 * | ---------------------------------------------------- | ------------------------------------------------- |
 * | too many lack them, although their server has stayed | they are given up, because somebody deleted them  |
 * | a majority has them, and no server was replaced      | they are given up, because the lease just expired |
 * | a server was replaced                                | they are set when free, and live as a lease would |
 * | nothing certain                                      | the nodes are asked again                         |
 */
export class LostKeys {
  readonly claim: Claim;
  readonly #lease: LostLease;
  readonly #timer: SharedTimer;
  readonly #onEnd: () => void;
  /** How long the keys may live. It moves only after they have come back. */
  #until: Instant;
  #haveComeBack = false;
  #isAsking = false;
  /** Whether a server was replaced during the current round. */
  #isRoundOutdated = false;
  #retries = 0;
  #cancelTimer: (() => void) | undefined;

  constructor(lease: LostLease, timer: SharedTimer, onEnd: () => void) {
    this.claim = lease.claim;
    this.#lease = lease;
    this.#timer = timer;
    this.#onEnd = onEnd;
    this.#until = lease.deadline;
    this.claim.noteLoss();
  }

  /** Whether a server that had the keys was replaced, so that they are set again where they are free. */
  get haveComeBack(): boolean {
    return this.#haveComeBack;
  }

  /** Asks the nodes for the keys, and their adapters whether the servers were replaced. */
  examine(): void {
    this.#retries = 0;
    if (this.#isAsking) this.#isRoundOutdated = true;
    else this.#ask({ readsServers: true });
  }

  /** Sends no more commands, and leaves the keys as they are. */
  stop(): void {
    this.#cancelTimer?.();
    this.claim.letGo();
    this.#onEnd();
  }

  /** Treats the keys like those of any other lost lease. */
  giveUp(): void {
    this.stop();
    if (!this.#lease.keepsKeys) this.claim.release();
  }

  async #ask({ readsServers }: { readsServers: boolean }): Promise<void> {
    if (this.#isOver) return;
    this.#cancelTimer?.();
    this.#renew();
    if (this.#leftMs() < 1 && !this.#lease.wouldRenew()) return this.giveUp();

    const replaced = new Set<number>();
    const onReplaced = (index: number): void => {
      replaced.add(index);
      this.#haveComeBack = true;
    };
    this.#isAsking = true;
    this.#isRoundOutdated = false;
    const isRenewal = this.#haveComeBack;
    // An extension by 1 ms only asks.
    const ttlMs = Math.max(1, this.#leftMs());
    const round = this.claim.extend(ttlMs, this.#lease.ttlMs, readsServers ? { onReplaced } : {});
    const served = new Set<number>();
    // A replaced server gets the keys without waiting for the other nodes, which may hang.
    const putBackIfReplaced = async (index: number): Promise<void> => {
      const { outcome } = await round.voteFrom(index);
      if (outcome !== "denied" || !replaced.has(index)) return;
      served.add(index);
      this.#putBack(index);
    };
    await Promise.all(round.votesByNode.map((_, index) => putBackIfReplaced(index)));
    this.#isAsking = false;
    if (this.#isOver) return;

    const { tally, votesByNode } = round;
    const hasUnexplainedDenial = tally.denied > 0 && !readsServers;
    if (hasUnexplainedDenial || this.#isRoundOutdated) return this.#ask({ readsServers: true });
    const hasMajority = majorityAnswer(tally) === "yes";
    const wereDeleted = tally.denied - served.size > tally.nodes - quorumSize(tally.nodes);
    if (wereDeleted || (hasMajority && !this.#haveComeBack)) return this.giveUp();
    if (hasMajority || served.size > 0) this.#putBackWhereFree(votesByNode, served);

    if (hasMajority) this.#retries = 0;
    // Keys that have outlived an expired lease are about to expire, too.
    if (this.#haveComeBack && !isRenewal && tally.granted > 0) this.#askAfter(0);
    else this.#askAfter(hasMajority ? this.#untilRenewalMs() : this.#nextRetryMs());
  }

  #putBackWhereFree(votes: Readonly<VotesByNode>, served: ReadonlySet<number>): void {
    votes.forEach((vote, index) => {
      if (vote?.outcome === "denied" && vote.free && !served.has(index)) this.#putBack(index);
    });
  }

  #putBack(index: number): void {
    this.#renew();
    putBack(this.claim, index, this.#leftMs());
  }

  /** Gives keys that have come back the time that an extension would give their lease now. */
  #renew(): void {
    if (!this.#haveComeBack || !this.#lease.wouldRenew()) return;
    const now = this.#now();
    this.#until = laterDeadline(this.#until, laterBy(now, this.#lease.ttlMs), now);
  }

  #askAfter(delayMs: number): void {
    this.#cancelTimer = this.#timer.after(delayMs, () =>
      this.#ask({ readsServers: !this.#haveComeBack }),
    );
  }

  #untilRenewalMs(): number {
    return this.#lease.wouldRenew() ? this.#lease.ttlMs * EXTEND_AT : this.#leftMs();
  }

  /** In a long outage, the keys cost about as many commands as their lease did before it expired. */
  #nextRetryMs(): number {
    const usualMs = this.#lease.ttlMs * RETRY_AT;
    const delayMs = Math.min(FIRST_RETRY_MS, usualMs) * 2 ** this.#retries++;
    const retryMs = Math.min(delayMs, Math.max(FIRST_RETRY_MS, usualMs));
    return this.#lease.wouldRenew() ? retryMs : Math.min(retryMs, this.#leftMs());
  }

  get #isOver(): boolean {
    return this.claim.phase !== "lost";
  }

  #leftMs(): number {
    return Math.floor(remainingMs(this.#until, this.#now()));
  }

  #now(): Instant {
    return readClocks(this.claim.nodeGroup.clock);
  }
}
