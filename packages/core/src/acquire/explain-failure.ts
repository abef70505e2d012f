import { isConnectionLost } from "../base/error-kinds.ts";
import { decideVerdict, findHolder, type Holder, lossReason, quorumSize } from "../base/tally.ts";
import { readDenial, type Vote } from "../base/vote.ts";
import { nameKeyOnNode } from "../nodes/node-group.ts";
import type { Round } from "../quorum/round.ts";
import type { Call } from "./call.ts";
import type { FailedAttempt } from "./failed-attempt.ts";
import { findStartDelayMs } from "./young-servers.ts";

/** An attempt that has just been undone. */
interface UndoneAttempt
  extends Pick<FailedAttempt, "token" | "undo" | "durationMs" | "hasLostTurn"> {
  /** Its last round of votes. */
  readonly round: Round;
  /** Whether a majority has granted, but the validity or the turn of the call was over. */
  readonly hasWonTooLate: boolean;
}

/** Finds out why an attempt has failed. */
export async function explainFailure(
  { engine, primitive, settings, wait, previous }: Call,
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
    isLostLease: engine.restartWatch?.isLostLease(rival) === true,
    rival,
    rivalStays: rival.id !== undefined && rival.id === previous?.rival.id,
    holder: rival.nodes >= quorumSize(nodes) ? rival : undefined,
    takenResource: findTakenResource(primitive.resources, votes, rival),
    abandoned: decideVerdict(tally) ? undefined : round,
    startDelayMs: findStartDelayMs(round),
  };
}

function findTakenResource(
  resources: readonly string[],
  votes: readonly Vote[],
  rival: Holder,
): string | undefined {
  if (resources.length === 1) return resources[0];
  const denial = votes.map(readDenial).find(({ id }) => id === rival.id);
  const taken = denial?.taken ?? denial?.line?.taken;
  return taken === undefined ? undefined : resources[taken];
}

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
