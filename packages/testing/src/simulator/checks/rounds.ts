import type { RedlockEvents, Vote } from "@redlatch/core";
import type { Process } from "../clients/process.ts";
import type { Attempt } from "../tracking/attempts.ts";
import { shareKey } from "../tracking/operations.ts";
import type { OwnershipTracker } from "../tracking/ownership-tracker.ts";
import type { World } from "../world.ts";

/** Checks that a client reacts to answers in the same turn: that it decides, undoes an attempt or loses a lease. */
export class Rounds {
  readonly #world: World;
  readonly #ownership: OwnershipTracker;
  readonly #quorum: number;
  readonly #limitMs: number;
  /** If more nodes than this deny, no quorum is possible. */
  readonly #tooMany: number;
  readonly #undecided = new Set<Attempt>();
  /** Attempts that have led to neither a lease nor a release yet. */
  readonly #unfinished = new Set<Attempt>();
  /** Attempts that have failed, but their sender may not know why yet. */
  readonly #unexplained = new Set<Attempt>();
  readonly #touched = new Set<Attempt>();
  /** The attempts that had denials when they were decided, and no grant that had to count. */
  readonly #onlyDenied = new WeakSet<Attempt>();

  constructor(
    world: World,
    ownership: OwnershipTracker,
    nodes: number,
    quorum: number,
    limitMs: number,
  ) {
    this.#world = world;
    this.#ownership = ownership;
    this.#quorum = quorum;
    this.#limitMs = limitMs;
    this.#tooMany = nodes - quorum;
  }

  /** The attempts whose result their sender does not know yet. */
  get undecided(): Iterable<Attempt> {
    return this.#undecided;
  }

  begin(attempt: Attempt): void {
    this.#undecided.add(attempt);
    this.#unfinished.add(attempt);
  }

  /** The attempt has led to a lease. */
  won(attempt: Attempt): void {
    this.#unfinished.delete(attempt);
  }

  /** Returns whether a process is currently trying to get one of these keys, or finds out why it did not get it. */
  isTrying(process: Process, keys: readonly string[]): boolean {
    for (const attempt of this.#unexplained) {
      if (!this.#isUnexplained(attempt)) this.#unexplained.delete(attempt);
    }
    return [...this.#unfinished, ...this.#unexplained].some(
      (attempt) => attempt.process === process && shareKey(attempt.keys, keys),
    );
  }

  /** The sender has given up the attempt, so it has to undo it. */
  abandon(attempt: Attempt): void {
    this.#undecided.delete(attempt);
    if (this.#unfinished.delete(attempt)) this.#unexplained.add(attempt);
  }

  /** The only call for these keys has ended. If it was aborted and needed no undo, nothing else ends its attempt. */
  gaveUp(process: Process, keys: readonly string[]): void {
    for (const attempt of this.#undecided)
      if (attempt.process === process && shareKey(attempt.keys, keys)) this.abandon(attempt);
  }

  /** The sender has received an answer for the attempt in this turn. */
  touch(attempt: Attempt): void {
    this.#touched.add(attempt);
  }

  /**
   * An event has reported the result of an attempt. Finds out which one it is. Returns false if it is none of the known
   * ones, because every node had failed the previous undo and was sent nothing.
   */
  decided(process: Process, event: RedlockEvents["attempt"], keys: readonly string[]): boolean {
    const name = keys.join();
    const candidates = [...this.#undecided].filter(
      (each) => each.process === process && each.keys.join() === name,
    );
    const { votes } = event;
    const [attempt, ...others] = candidates.filter(
      (each) => hasVotes(each, votes) && this.#mayHaveFailed(each, votes),
    );
    // If several attempts may have got the same votes, their undo shows which one was lost. Attempts that no node was
    // sent, because all had failed the previous undo, are among them.
    const mayBeUnsent =
      process.hasUnsentAttempt && votes.every(({ outcome }) => outcome === "failed");
    if (!attempt || others.length > 0 || mayBeUnsent) {
      // An attempt gets no undo if all nodes have refused it, or if it has timed out before the others were sent it.
      for (const each of candidates) {
        const against =
          each.answered.size - each.granted.size + each.abstaining.size + each.errors.size;
        const isOverdue = this.#world.nowMs >= each.startedMs + this.#limitMs * 0.9;
        if (against > this.#tooMany || isOverdue) this.abandon(each);
      }
      return candidates.length > 0;
    }
    this.#undecided.delete(attempt);
    attempt.roundMs = event.elapsedMs;
    attempt.verdict = event.verdict;
    // An event also shows a grant that came after its node's timeout, but the round has counted that node as failed.
    const hasDenial = attempt.answered.size > attempt.granted.size;
    if (hasDenial && !attempt.hasTimelyGrant) this.#onlyDenied.add(attempt);
    if (event.verdict === "lost") this.abandon(attempt);
    this.#touched.add(attempt);
    return true;
  }

  turnEnded(process: Process): void {
    for (const attempt of this.#touched) {
      this.#expectDecision(process, attempt);
      this.#expectUndo(process, attempt);
      const { extension, token } = attempt;
      // After a beat, only its own extension ends the lease.
      const isGone = extension && !extension.isBeat && extension.denied.size > this.#tooMany;
      if (isGone) this.#ownership.expectLost(process, token);
    }
    this.#touched.clear();
  }

  /** A process has ended. */
  forget(process: Process): void {
    for (const attempt of this.#unfinished) {
      if (attempt.process === process) this.abandon(attempt);
    }
  }

  /** Returns whether missing answers decide if the lock was held or too few nodes were reached. */
  #isUnexplained({ answered, errors, abstaining, startedMs }: Attempt): boolean {
    const failed = errors.size + abstaining.size;
    const isOpen = answered.size < this.#quorum && failed <= this.#tooMany;
    return isOpen && this.#world.nowMs < startedMs + this.#limitMs * 1.1;
  }

  /** Returns whether this many votes may have failed, by errors or by the timeout. */
  #mayHaveFailed({ errors, abstaining, startedMs }: Attempt, votes: readonly Vote[]): boolean {
    // A suspected node that was not asked has not failed in this round.
    const failed = votes.filter(
      (vote) => vote.outcome === "failed" && vote.reason !== "skipped",
    ).length;
    return (
      failed <= errors.size + abstaining.size ||
      this.#world.nowMs >= startedMs + this.#limitMs * 0.9
    );
  }

  #expectDecision(process: Process, attempt: Attempt): void {
    const { token, granted, answered, errors } = attempt;
    const against = answered.size - granted.size + errors.size;
    const isClear = granted.size >= this.#quorum || against > this.#tooMany;
    const countsAllAnswers = !attempt.isVoteHeldBack && !attempt.hasLateAnswer;
    if (!isClear || !countsAllAnswers || !this.#undecided.has(attempt)) return;
    const message = `does not decide ${token}: ${granted.size} for, ${against} against`;
    this.#world.violate("decision", `${process.id} ${message}`);
  }

  #expectUndo(process: Process, attempt: Attempt): void {
    const { token, verdict, asked, undo, stragglers, answered, granted, abstaining } = attempt;
    // If a majority has denied, or all that had answered, the undo waits for the answers of the others.
    const isRefused = answered.size - granted.size >= this.#quorum || this.#onlyDenied.has(attempt);
    for (const node of verdict === "lost" ? asked : []) {
      const needsUndo = granted.has(node)
        ? !(isRefused && attempt.isVoteHeldBack)
        : !answered.has(node) && !abstaining.has(node) && !isRefused;
      if (undo.has(node) || !needsUndo) continue;
      this.#world.violate("leftover", `${process.id} does not undo ${token} on ${node.id}`);
    }
    for (const node of stragglers) {
      const message = `does not release ${token} on ${node.id}, which granted after the end`;
      this.#world.violate("leftover", `${process.id} ${message}`);
    }
    stragglers.clear();
  }
}

/** Returns whether these are the votes that the attempt's sender has received. */
function hasVotes({ answered, granted }: Attempt, votes: readonly Vote[]): boolean {
  const answers = votes.filter(({ outcome }) => outcome !== "failed");
  if (answers.length !== answered.size) return false;
  return Array.from(answered).every((node) => {
    const vote = answers.find((each) => each.node === node.id);
    return vote && (vote.outcome === "granted") === granted.has(node);
  });
}
