import { decideVerdict, findHolder, type Holder, lossReason, quorumSize } from "../base/tally.ts";
import type { FailedVote, Vote } from "../base/vote.ts";
import { nameKeyOnNode } from "../nodes/node-group.ts";
import { isConnectionLost } from "../nodes/run-script.ts";
import type { Broadcast } from "../quorum/broadcast.ts";
import type { PreviousAttempt } from "../quorum/previous-attempt.ts";
import type { Call } from "./call.ts";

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
  /** The client that most nodes named when they denied. */
  readonly rival: Holder;
  /** Whether they named it in the previous attempt, too. Each attempt has a new token, so this rival is not retrying. */
  readonly rivalStays: boolean;
  /** The rival, if it has a majority. After a split vote nobody has the lock. */
  readonly holder: Holder | undefined;
  /** The round, if the attempt was given up although silent nodes could still have made it win. */
  readonly abandoned: Broadcast | undefined;
}

/** An attempt that has just been undone. */
interface UndoneAttempt
  extends Pick<FailedAttempt, "token" | "undo" | "durationMs" | "hasLostTurn"> {
  /** Its last round of votes. */
  readonly round: Broadcast;
  /** Whether a majority has granted, but the validity or the turn of the call was over. */
  readonly hasWonTooLate: boolean;
}

/** Finds out why an attempt has failed. */
export async function explainFailure(
  { engine, settings, wait }: Call,
  previous: FailedAttempt | undefined,
  { token, undo, round, durationMs, hasWonTooLate, hasLostTurn }: UndoneAttempt,
): Promise<FailedAttempt> {
  // Waits for more votes if they can change the reason, so that it does not depend on the order of the replies.
  const reason = hasWonTooLate ? "late" : await wait.untilDecided(round, lossReason);
  const { votes, nodes, tally } = round;
  const rival = findHolder(votes);
  return {
    token,
    undo,
    votes,
    durationMs,
    hasLostTurn,
    isAnswered: reason === "held",
    isInterrupted: reason === "unreachable" && lacksOnlyConnections(votes, nodes),
    expired: reason === "late" ? createLateError(durationMs, settings.ttlMs) : undefined,
    isOwnKey: reason === "held" && areAllReleasing(votes, engine.nodeGroup.releasing),
    rival,
    rivalStays: rival.id !== undefined && rival.id === previous?.rival.id,
    holder: rival.nodes >= quorumSize(nodes) ? rival : undefined,
    abandoned: decideVerdict(tally) ? undefined : round,
  };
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

/** Whether the restart guard keeps so many nodes from voting that nobody can get the lock. */
export const isBlockedByQuarantine = (failure: FailedAttempt): boolean =>
  findBlockingVote(failure, (vote) => "quarantinedMs" in vote) !== undefined;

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

const createLateError = (durationMs: number, ttlMs: number): Error =>
  new Error(`the answers took ${Math.ceil(durationMs)} ms, too long for a TTL of ${ttlMs} ms`);

/** Whether a majority could have answered if no connection had been lost. */
function lacksOnlyConnections(votes: readonly Vote[], nodes: number): boolean {
  const causes = votes.flatMap((vote) => (vote.outcome === "failed" ? vote.cause : []));
  const others = causes.filter((cause) => !isConnectionLost(cause));
  return others.length < causes.length && nodes - others.length >= quorumSize(nodes);
}

/** Whether the nodes name a holder, and only such whose keys this Redlock has failed to release. */
function areAllReleasing(votes: readonly Vote[], releasing: ReadonlySet<string>): boolean {
  const keys = votes.flatMap((vote) =>
    vote.outcome === "denied" && !vote.free ? nameKeyOnNode(vote.node, vote.token) : [],
  );
  return keys.length > 0 && keys.every((key) => releasing.has(key));
}
