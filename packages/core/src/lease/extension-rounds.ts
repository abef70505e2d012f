import { QuorumUnreachableError, type RedlockError, withUsualCauses } from "../base/errors.ts";
import { roundTimeoutMs } from "../base/settings.ts";
import { isComplete, type MajorityAnswer, majorityAnswer } from "../base/tally.ts";
import { deadlineAfter, driftMs, elapsedMs, remainingMs } from "../base/validity.ts";
import type { Vote } from "../base/vote.ts";
import { type Overtime, REPEATED } from "../quorum/overtime.ts";
import { repairAbsentNodes, repairFreeNodes } from "../quorum/repair.ts";
import type { Round } from "../quorum/round.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { ExtendedLease } from "./extended-lease.ts";
import { EXTEND_AT, type ExtensionPlan } from "./extension-plan.ts";

/** An automatic extension is urgent if only this part of the TTL is left. */
const URGENT_AT = 0.55;

/** It is also urgent if a round trip may take this part of the TTL, because two of those outlast a round. */
const URGENT_ROUND_TRIP = 0.25;

/** A round ends this soon after its timeout, in milliseconds, unless the process is busy. */
const TIMEOUT_LAG_MS = 5;

/** Extensions that fail within this many milliseconds of the first share the time for a stall. */
const FAILURE_SERIES_MS = 4_000;

/** The result of an extension. */
export interface Extension {
  readonly outcome: "renewed" | "lost" | "unknown";
  readonly votes: readonly Vote[];
  /** Its last round, in which some nodes may still answer. Absent if nothing was sent. */
  readonly round?: Round;
}

/** A round with which a heartbeat extends many leases. */
export interface SharedRound {
  readonly round: Round;
  readonly ttlMs: number;
  /** By the monotonic clock. */
  readonly sentMs: number;
  /** Resolves when the round has renewed all leases that it will renew. */
  readonly decided: Promise<void>;
}

/** Sends the extensions of one lease, one after the other. Their answers renew the lease or end it. */
export class ExtensionRounds {
  readonly #lease: ExtendedLease;
  readonly #plan: Pick<ExtensionPlan, "isOff">;
  /** How many extensions run or are queued. */
  #running = 0;
  /** Resolves when the last of them is over. */
  #last: Promise<void> | undefined;
  /** When the last round was sent, by the monotonic clock. */
  #sentMs = 0;
  /** The last round, until it is decided. */
  #undecided: Round | undefined;
  /**
   * Why the last round has failed, and when the first one in that series of failures was sent. Manual extensions and
   * confirmations also count, but beats do not.
   */
  #failure: { readonly error: RedlockError; readonly sinceMs: number } | undefined;
  /** The last round, if that was a beat and has failed. An error for each of its leases would cost more than the beat. */
  #failedBeat: Round | undefined;
  /** The shortest time that a renewal has taken, or the age of the keys when the lease began, in whole milliseconds. */
  #fastestMs: number;

  /** @param leftMs - How long the lease still lasts. */
  constructor(lease: ExtendedLease, plan: Pick<ExtensionPlan, "isOff">, leftMs: number) {
    const { ttlMs, driftFactor } = lease.settings;
    this.#lease = lease;
    this.#plan = plan;
    this.#fastestMs = Math.max(0, Math.floor(ttlMs - driftMs(ttlMs, driftFactor) - leftMs));
  }

  get isRunning(): boolean {
    return this.#running > 0;
  }

  /** Whether the nodes have ever answered this lease within their timeout. */
  get areNodesFast(): boolean {
    const { nodeGroup, settings } = this.#lease;
    return this.#fastestMs < roundTimeoutMs(nodeGroup.nodes, settings);
  }

  /** Why the last extension has failed, or has no answer yet. */
  get obstacle(): RedlockError | undefined {
    if (!this.#failedBeat) return this.#failure?.error ?? this.#describeSilence();
    const { votes, nodes } = this.#failedBeat;
    return new QuorumUnreachableError(this.#lease.resources, votes, nodes);
  }

  /** One extension at a time. Without one in flight it starts at once, before the caller can block. */
  queue<Value>(extension: () => Value | Promise<Value>): Promise<Value> {
    return this.#runAfter(this.isRunning ? this.#last : undefined, extension);
  }

  /**
   * Extends the keys on all nodes. If the majority needs absent nodes, repairs their keys and extends again.
   *
   * @param chooseTtlMs - Called for each round, because the TTL of a confirmation shrinks while keys are repaired.
   */
  async extend(chooseTtlMs: () => number, overtime: Overtime = REPEATED): Promise<Extension> {
    const lease = this.#lease;
    const extension = await this.#runRound(chooseTtlMs(), lease.remainingMs(), overtime);
    if (extension.outcome !== "unknown") return extension;
    const hasMajority = await repairAbsentNodes(lease.lock.claim, lease, extension.votes);
    return hasMajority ? this.#runRound(chooseTtlMs(), lease.remainingMs(), overtime) : extension;
  }

  /** Extends the keys without waiting for the extension in flight. Those that are queued later wait for this one. */
  extendAtOnce(ttlMs: number): void {
    this.#runAfter(undefined, () => this.#runRound(ttlMs, ttlMs, REPEATED));
  }

  /** Counts a beat as the extension in flight, so that the lease waits for its answers as it would for its own. */
  beginShared({ round, ttlMs, sentMs, decided }: SharedRound): void {
    const { keyStates } = this.#lease.lock.claim;
    keyStates.noteTtl(ttlMs, sentMs);
    keyStates.beginExtension(round);
    this.#running++;
    this.#last = decided;
    this.#sentMs = sentMs;
    this.#undecided = round;
  }

  endShared({ round, decided }: SharedRound, majority: MajorityAnswer): void {
    this.#failedBeat = majority === "yes" ? undefined : round;
    this.#running--;
    if (this.#last === decided) this.#last = undefined;
    if (this.#undecided === round) this.#undecided = undefined;
  }

  /** How long until the answers to the round in flight are so late that this process must have been busy. */
  unreadMs(ttlMs: number): number {
    const { nodeGroup, lock, settings } = this.#lease;
    if (!this.isRunning || !lock.claim.keyStates.isExtending) return Infinity;
    const limitMs = Math.max(ttlMs * EXTEND_AT, roundTimeoutMs(nodeGroup.nodes, settings));
    return this.#sentMs + limitMs + TIMEOUT_LAG_MS - nodeGroup.clock.monotonicMs();
  }

  /**
   * A series of failures gets the time for a stall only once. If the connection is dead, the lease needs its remaining
   * time to try again over a new one.
   */
  chooseOvertime(calledMs: number): Overtime {
    return { callStartMs: this.#findSeriesStartMs(calledMs) };
  }

  /** If the nodes are slower than their timeout, repeating a round that short would not help. */
  chooseAutomaticOvertime(): Overtime {
    return this.areNodesFast ? REPEATED : {};
  }

  async #runAfter<Value>(
    previous: Promise<void> | undefined,
    extension: () => Value | Promise<Value>,
  ): Promise<Value> {
    // Without the outcome, or that would stay in memory.
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#last = promise;
    this.#running++;
    try {
      if (previous) await previous;
      return await extension();
    } finally {
      this.#running--;
      if (this.#last === promise) this.#last = undefined;
      resolve();
    }
  }

  /** Asks all nodes once to extend the keys, within `leftMs`. Sends nothing once the Redlock is closed. */
  async #runRound(ttlMs: number, leftMs: number, overtime: Overtime): Promise<Extension> {
    const lease = this.#lease;
    if (leftMs <= 0) {
      lease.expire();
      return { outcome: "lost", votes: [] };
    }
    if (lease.nodeGroup.background.isClosed) return { outcome: "unknown", votes: [] };
    const from = this.#now();
    this.#sentMs = from.monotonicMs;
    const { claim } = lease.lock;
    // A busy process or a slow server may leave no time to send the script's text in a second command.
    const isLate = this.#fastestMs > ttlMs * URGENT_ROUND_TRIP || leftMs < ttlMs * URGENT_AT;
    const isUrgent = !this.#plan.isOff && !this.#failure && isLate;
    const round = claim.extend(ttlMs, leftMs, { sendsText: isUrgent, overtime });
    this.#undecided = round;
    lease.schedule();
    const majority = await round.until(majorityAnswer);
    if (this.#undecided === round) this.#undecided = undefined;
    if (majority === "yes" && remainingMs(lease.deadline, this.#now()) <= 0)
      await claim.keyStates.untilKept(round);
    const { votes, nodes, votesByNode } = round;
    const sinceMs = this.#findSeriesStartMs(from.monotonicMs);
    this.#failedBeat = undefined;
    this.#failure =
      majority === "unknown"
        ? { error: new QuorumUnreachableError(lease.resources, votes, nodes), sinceMs }
        : undefined;
    if (majority === "no") lease.lose(this.#describeDenial(), votes);
    if (majority === "yes") {
      const now = this.#now();
      this.#fastestMs = Math.min(this.#fastestMs, Math.floor(elapsedMs(from, now)));
      lease.renew(deadlineAfter(from, ttlMs, lease.settings.driftFactor), votesByNode, now);
    }
    // Only the answers to a later round could still save a lease that is past its deadline.
    const hasLaterRound = this.#sentMs > from.monotonicMs;
    if (lease.status() === "unsure" && !hasLaterRound) lease.expire();
    if (lease.status() === "ended") return { outcome: "lost", votes, round };
    if (majority !== "yes") return { outcome: "unknown", votes, round };
    round.onDecision(isComplete, () => repairFreeNodes(claim, lease, round.votes));
    return { outcome: "renewed", votes, round };
  }

  /** When the series of failures began to which an extension at `atMs` would belong. */
  #findSeriesStartMs(atMs: number): number {
    const sinceMs = this.#failure?.sinceMs ?? atMs;
    return atMs - sinceMs < FAILURE_SERIES_MS ? Math.min(sinceMs, atMs) : atMs;
  }

  /** A node's timeout can be longer than the rest of the lease, which then ends before any extension has failed. */
  #describeSilence(): RedlockError | undefined {
    if (!this.#undecided) return undefined;
    const { votes, nodes, votesByNode } = this.#undecided;
    // The answers have just arrived, and the round is about to be decided.
    if (majorityAnswer(this.#undecided.tally) === "yes") return undefined;
    const silent = this.#lease.nodeGroup.nodes.filter((_, index) => !votesByNode[index]);
    const cause = new Error(
      `no answer yet from ${silent.map(({ name }) => name).join(", ")}, or this process was too busy to read it`,
    );
    return new QuorumUnreachableError(this.#lease.resources, votes, nodes, { cause });
  }

  /** Why a majority has denied an extension. After the deadline the keys may simply have expired. */
  #describeDenial(): string {
    const why = "on too many nodes its keys are gone or belong to another client";
    return remainingMs(this.#lease.deadline, this.#now()) > 0 ? withUsualCauses(why) : why;
  }

  #now(): Instant {
    return readClocks(this.#lease.nodeGroup.clock);
  }
}
