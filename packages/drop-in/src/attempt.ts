import {
  atMost,
  type Claim,
  decideVerdict,
  findHolder,
  LeaseLostError,
  lossReason,
  majorityAnswer,
  QuorumUnreachableError,
  quorumSize,
  ResourceHeldError,
  type Round,
  readClocks,
  systemClock,
} from "@redlatch/core/internal";
import { Failure } from "./failure.ts";
import { Lease } from "./lease.ts";
import { BACKGROUND_MS } from "./timing.ts";

/** Resolves when an attempt has waited long enough for its votes. It has failed unless a majority has granted by then. */
export type WaitForVotes = (round: Round) => Promise<unknown>;

export const untilVerdict: WaitForVotes = (round) => round.until(decideVerdict);

/** Sets the keys of a claim on all servers. Undoes that unless it leads to a lease. */
export async function attempt(claim: Claim, waitForVotes: WaitForVotes): Promise<Lease | Failure> {
  const start = readClocks(systemClock);
  const round = claim.acquire({ connectMs: 0 });
  await waitForVotes(round);
  const lease = Lease.ifWon(claim, round, start);
  if (lease) return lease;
  const { denied, nodes } = round.tally;
  const undo = denied < nodes ? claim.undo(round) : undefined;
  const failure = await explainFailure(claim, round);
  if (!undo || round.tally.denied >= quorumSize(nodes)) return failure;
  const untilUndone = () => atMost(systemClock, BACKGROUND_MS, undo.complete());
  return new Failure(failure.code, failure.votes, failure.createError, untilUndone);
}

/** Takes over the keys of another process by extending them. If that fails, they stay as they are. */
export async function takeOver(claim: Claim): Promise<Lease | Failure> {
  const { resources } = claim.primitive;
  const start = readClocks(systemClock);
  const round = claim.takeOver();
  await untilVerdict(round);
  const lease = Lease.ifWon(claim, round, start);
  if (lease) return lease;
  const failure = await explainFailure(claim, round);
  if (failure.code !== "RESOURCE_HELD") return failure;
  const { votes, nodes, tally } = round;
  const why = "lost: it is no longer held on a majority of the nodes";
  return Failure.of(
    majorityAnswer(tally) === "no"
      ? new LeaseLostError(resources, why, votes)
      : new QuorumUnreachableError(resources, votes, nodes),
  );
}

async function explainFailure({ primitive, settings }: Claim, round: Round): Promise<Failure> {
  const { resources } = primitive;
  const isLate = decideVerdict(round.tally) === "won";
  // Waits for more votes if they can change the reason, so that it does not depend on the order of the replies.
  const reason = lossReason(round.tally) ?? (await round.until(lossReason));
  const { votes, nodes } = round;
  if (reason === "held" && !isLate) {
    return new Failure("RESOURCE_HELD", votes, () => {
      const rival = findHolder(votes);
      return new ResourceHeldError(resources, votes, rival.nodes >= quorumSize(nodes) ? rival : {});
    });
  }
  const why = `the answers took too long for a lock of ${settings.ttlMs} ms`;
  const late = isLate ? { cause: new Error(why), reason: "busy_process" as const } : undefined;
  return Failure.of(new QuorumUnreachableError(resources, votes, nodes, late));
}
