import { type Holder, quorumSize } from "../base/tally.ts";
import { findUnreachableReason } from "../base/unreachable-reason.ts";
import type { FailedVote, Vote } from "../base/vote.ts";
import type { OutageReason } from "../queue/outage-history.ts";
import type { PreviousAttempt } from "../quorum/previous-attempt.ts";
import type { Round } from "../quorum/round.ts";

/** Why an attempt has failed. */
export interface FailedAttempt extends PreviousAttempt {
  readonly token: string;
  readonly votes: readonly Vote[];
  readonly durationMs: number;
  /** Whether a majority has answered in time. */
  readonly isAnswered: boolean;
  /** The reason, if a majority has granted too late. */
  readonly expired: Error | undefined;
  /** Whether a majority has granted in time, but this process has no room for another holder any more. */
  readonly hasLostTurn: boolean;
  /** Whether only keys of this Redlock's earlier attempts or leases were in the way. Then nobody holds the lock. */
  readonly isOwnKey: boolean;
  /** Whether its rival is a lost lease of the same Redlock. */
  readonly isLostLease: boolean;
  /** The client that most nodes named when they denied. */
  readonly rival: Holder;
  /** Whether they named it in the previous attempt, too. Each attempt has a new token, so this rival is not retrying. */
  readonly rivalStays: boolean;
  /** The rival, if it has a majority. After a split vote nobody has the lock. */
  readonly holder: Holder | undefined;
  /** Which of the resources the rival has, if that is known. */
  readonly takenResource: string | undefined;
  /** The round, if the attempt was given up although silent nodes could still have made it win. */
  readonly abandoned: Round | undefined;
  /** When to attempt again, if the outcome depends on servers that have just started. */
  readonly startDelayMs: number | undefined;
}

/** One of the failed votes that match, if they are so many that no client can get the lock. */
export function findBlockingVote(
  { votes, undo: { nodes } }: FailedAttempt,
  matches: (vote: FailedVote) => boolean,
): FailedVote | undefined {
  const matching = votes.filter(
    (vote): vote is FailedVote => vote.outcome === "failed" && matches(vote),
  );
  const spareNodes = nodes - quorumSize(nodes);
  return matching.length > spareNodes ? matching[spareNodes] : undefined;
}

/** Whether so many nodes are in a pause or a quarantine that nobody can get the lock. */
export const isBlockedByRestarts = (failure: FailedAttempt): boolean =>
  findBlockingVote(failure, (vote) => "quarantinedMs" in vote) !== undefined;

/** Whether the attempt has failed because of the nodes, and not because of a holder or a competitor. */
export const isOutage = ({ isAnswered, isOwnKey }: FailedAttempt): boolean =>
  !isAnswered || isOwnKey;

/** Whether the nodes were down or paused. Undefined if the attempt has failed for any other reason. */
export function findOutageReason(failure: FailedAttempt): OutageReason | undefined {
  if (!isOutage(failure) || failure.expired) return undefined;
  const reason = failure.isOwnKey ? "outage" : findUnreachableReason(failure.votes);
  return reason === "outage" || reason === "pause" ? reason : undefined;
}

/** Whether another attempt would have failed, too: no majority has answered, or too many nodes have nothing free. */
export function isConclusive({ isAnswered, votes, undo: { nodes } }: FailedAttempt): boolean {
  const taken = votes.filter((vote) => vote.outcome === "denied" && !vote.free);
  return !isAnswered || taken.length > nodes - quorumSize(nodes);
}

/** Whether any node has granted the attempt. */
export const hasAnyGrant = ({ votes }: FailedAttempt): boolean =>
  votes.some(({ outcome }) => outcome === "granted");

/** Whether a majority has answered, and has named neither a holder nor the same rival as before. */
export const isSplitVote = ({ isAnswered, holder, rivalStays }: FailedAttempt): boolean =>
  isAnswered && !holder && !rivalStays;
