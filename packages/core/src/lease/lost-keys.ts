import { majorityAnswer, quorumSize } from "../base/tally.ts";
import { laterBy, laterDeadline, remainingMs } from "../base/validity.ts";
import type { Vote } from "../base/vote.ts";
import { FirstPlace } from "../line/first-place.ts";
import type { Lines } from "../line/lines.ts";
import type { Claim } from "../quorum/claim.ts";
import { putBack } from "../quorum/repair.ts";
import type { Round } from "../quorum/round.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { SharedTimer } from "../runtime/shared-timer.ts";
import { EXTEND_AT, RETRY_AT } from "./extension-plan.ts";

/** The delay after a round that has not found the keys on a majority. */
const FIRST_RETRY_MS = 250;
/** A pool or a Cluster finds a new server only by these rounds, and other processes may pause for only 2 seconds. */
const LONGEST_RETRY_MS = 1_000;

/** After this many rounds without a result, the nodes are assumed to be down. */
const RETRIES_UNTIL_OUTAGE = 3;

/**
 * | phase     | meaning                                     | its rounds                                   |
 * | --------- | ------------------------------------------- | -------------------------------------------- |
 * | examining | nobody knows yet why the keys are lost      | ask whether the servers were replaced        |
 * | outage    | the same, and the nodes seem to be down     | take turns with those of other lost leases   |
 * | returning | a server that had the keys was replaced     | set them where they are free, and renew them |
 *
 * News of a server ends an outage. Keys that are returning stay in that phase.
 */
type Phase = "examining" | "outage" | "returning";

/** What the lost keys of one Redlock share. */
interface LostKeysHost {
  readonly timer: SharedTimer;
  readonly lines: Lines;
  /** Whether these keys may send the next round of an outage. */
  mayProbe(): boolean;
  onEnd(): void;
}

interface Answers {
  readonly round: Round;
  /** The nodes that were sent the keys again, because their server was replaced. */
  readonly putBackOn: ReadonlySet<number>;
  /** How many nodes have said in time that they lack the keys, although their server has stayed. */
  readonly deletions: number;
}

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
  /** Called each time that its keys get more time. */
  onRenewal(): void;
  /** Called once, when nobody looks after its keys any more. */
  onEnd(): void;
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
 * | a replaced server has another token                  | they wait for it, before all calls in the line    |
 * | nothing certain                                      | the nodes are asked again                         |
 */
export class LostKeys {
  readonly claim: Claim;
  readonly #lease: LostLease;
  readonly #host: LostKeysHost;
  /** How long the keys may live. It moves only after they have come back. */
  #until: Instant;
  #phase: Phase = "examining";
  /** The round in flight, with the decision that follows it. */
  #asking: Promise<void> | undefined;
  #firstPlace: FirstPlace | undefined;
  /** Whether a server was replaced during the current round. */
  #isRoundOutdated = false;
  /** How many rounds in a row have not found the keys on a majority. */
  #retries = 0;
  #cancelTimer: (() => void) | undefined;

  constructor(lease: LostLease, host: LostKeysHost) {
    this.claim = lease.claim;
    this.#lease = lease;
    this.#host = host;
    this.#until = lease.deadline;
    this.claim.noteLoss();
  }

  /** Whether a server that had the keys was replaced, so that they are set again where they are free. */
  get wentWithServer(): boolean {
    return this.#phase === "returning";
  }

  /**
   * Whether the keys have come back, or may do so in a moment. Their last grants outlast a restart, but run out in an
   * outage, or while another holder is in their way.
   */
  get mayBeBack(): boolean {
    const { keyStates } = this.claim;
    return !this.#isOver && keyStates.isMajority((index) => keyStates.hasPromised(index));
  }

  /** Whether a node has refused the keys because it has another token. */
  isBlockedOn(index: number): boolean {
    return this.#firstPlace?.isTaken(index) === true;
  }

  /** Asks the nodes for the keys, and their adapters whether the servers were replaced. */
  examine(): void {
    this.#retries = 0;
    if (this.#phase === "outage") this.#phase = "examining";
    if (this.#asking) this.#isRoundOutdated = true;
    else this.#ask({ readsServers: true });
  }

  /** Resolves when the round in flight is over, and the keys have been sent to the servers that it found replaced. */
  async finishRound(): Promise<void> {
    await this.#asking;
  }

  /** Sets and extends no more keys, and leaves them as they are. */
  stop(): void {
    this.#cancelTimer?.();
    this.#firstPlace?.leaveAll();
    this.claim.letGo();
    this.#host.onEnd();
  }

  /** Treats the keys like those of any other lost lease. */
  giveUp(): void {
    this.stop();
    if (!this.#lease.keepsKeys) this.claim.release();
  }

  #ask({ readsServers }: { readsServers: boolean }): void {
    if (this.#isOver) return;
    this.#cancelTimer?.();
    this.#renew();
    if (this.#leftMs() < 1 && !this.#lease.wouldRenew()) this.giveUp();
    else if (this.#phase === "outage" && !this.#host.mayProbe()) this.#retry();
    else this.#asking = this.#askNodes({ readsServers });
  }

  async #askNodes({ readsServers }: { readsServers: boolean }): Promise<void> {
    const isRenewal = this.wentWithServer;
    this.#isRoundOutdated = false;
    const answers = await this.#runRound({ readsServers });
    this.#asking = undefined;
    if (this.#isOver) return;

    const hasUnexplainedDenial = answers.round.tally.denied > 0 && !readsServers;
    if (hasUnexplainedDenial || this.#isRoundOutdated) this.#ask({ readsServers: true });
    else this.#decide(answers, { isRenewal });
  }

  /** Extends the keys. A replaced server gets them without waiting for the other nodes, which may hang. */
  async #runRound({ readsServers }: { readsServers: boolean }): Promise<Answers> {
    const replaced = new Set<number>();
    const onReplaced = (index: number): void => {
      replaced.add(index);
      this.#phase = "returning";
    };
    // An extension by 1 ms only asks.
    const ttlMs = Math.max(1, this.#leftMs());
    const round = this.claim.extend(ttlMs, this.#lease.ttlMs, readsServers ? { onReplaced } : {});
    const putBackOn = new Set<number>();
    let deletions = 0;
    const followVote = async (index: number): Promise<void> => {
      const { outcome } = await round.voteFrom(index);
      if (outcome === "denied" && !replaced.has(index)) deletions++;
      // A master that lacks its `minReplicas` fails every vote, but it takes the keys.
      if (outcome === "granted" || !replaced.has(index)) return;
      putBackOn.add(index);
      this.#putBack(index);
    };
    await Promise.all(round.votesByNode.map((_, index) => followVote(index)));
    return { round, putBackOn, deletions };
  }

  #decide(answers: Answers, { isRenewal }: { isRenewal: boolean }): void {
    const { round, putBackOn, deletions } = answers;
    const { tally } = round;
    const hasMajority = majorityAnswer(tally) === "yes";
    const wereDeleted = deletions > tally.nodes - quorumSize(tally.nodes);
    if (wereDeleted || (hasMajority && !this.wentWithServer)) {
      this.giveUp();
      return;
    }
    if (hasMajority || putBackOn.size > 0) this.#putBackWhereFree(answers);

    if (hasMajority) this.#retries = 0;
    // A key that has survived the restart may have almost no TTL left, so it is renewed immediately.
    if (this.wentWithServer && !isRenewal && tally.granted > 0) this.#askAfter(0);
    else if (hasMajority) this.#askAfter(this.#untilRenewalMs());
    else this.#retry(untilRivalExpiresMs(round.votes));
  }

  #putBackWhereFree({ round, putBackOn }: Answers): void {
    round.votesByNode.forEach((vote, index) => {
      if (vote?.outcome === "denied" && vote.free && !putBackOn.has(index)) this.#putBack(index);
    });
  }

  #putBack(index: number): void {
    this.#renew();
    putBack(this.claim, index, this.#leftMs(), ({ outcome }) => {
      if (outcome === "granted") this.#firstPlace?.leave(index);
      if (outcome !== "denied" || this.#isOver) return;
      // The other token may be that of a live holder, so it is never replaced.
      this.#firstPlace ??= new FirstPlace(this.#host.lines, this.claim);
      this.#firstPlace.take(index);
    });
  }

  /** Gives keys that have come back the time that an extension would give their lease now. */
  #renew(): void {
    if (!this.wentWithServer || !this.#lease.wouldRenew()) return;
    const now = this.#now();
    this.#until = laterDeadline(this.#until, laterBy(now, this.#lease.ttlMs), now);
    this.#lease.onRenewal();
  }

  #askAfter(delayMs: number): void {
    const readsServers = this.#phase !== "returning" || this.#retries > 0;
    this.#cancelTimer = this.#host.timer.after(delayMs, () => this.#ask({ readsServers }));
  }

  #untilRenewalMs(): number {
    return this.#lease.wouldRenew() ? this.#lease.ttlMs * EXTEND_AT : this.#leftMs();
  }

  #retry(withinMs = Infinity): void {
    const delayMs = Math.min(retryDelayMs(this.#lease.ttlMs, this.#retries++), withinMs);
    if (this.#phase === "examining" && this.#retries > RETRIES_UNTIL_OUTAGE) this.#phase = "outage";
    this.#askAfter(this.#lease.wouldRenew() ? delayMs : Math.min(delayMs, this.#leftMs()));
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

/** Until the first key of another holder has expired. From then on, calls that ignore the line can get the lock. */
function untilRivalExpiresMs(votes: readonly Vote[]): number {
  const remaining = votes.map((vote) => vote.outcome === "denied" && vote.remainingMs);
  return Math.min(...remaining.filter((ms) => typeof ms === "number")) + 1;
}

/** The delay doubles up to the lease's own retry delay, but at most to `LONGEST_RETRY_MS`. */
function retryDelayMs(ttlMs: number, retries: number): number {
  const usualMs = ttlMs * RETRY_AT;
  const delayMs = Math.min(FIRST_RETRY_MS, usualMs) * 2 ** retries;
  return Math.min(delayMs, Math.max(FIRST_RETRY_MS, usualMs), LONGEST_RETRY_MS);
}
