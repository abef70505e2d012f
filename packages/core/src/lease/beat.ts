import { isComplete, majorityAnswer } from "../base/tally.ts";
import { remainingMs } from "../base/validity.ts";
import type { Claim } from "../quorum/claim.ts";
import { repairNode } from "../quorum/repair.ts";
import type { Round } from "../quorum/round.ts";
import { sendSharedExtension } from "../quorum/shared-extension.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { BaseLease } from "./base-lease.ts";
import type { SharedRound } from "./extension-rounds.ts";

/** What a beat asks for, and whom it tells what has become of its leases. */
interface BeatRequest {
  readonly ttlMs: number;
  /** A moment before its commands are sent, and the deadline that counts from there. */
  readonly from: Instant;
  readonly deadline: Instant;
  onRenewal(lease: BaseLease): void;
  /** A node has denied the lease, and the other nodes make no majority. */
  onDenial(lease: BaseLease): void;
  /** A node has failed this beat, but might extend each lease alone. Beats must stop for `forMs`, which may be 0. */
  onUnsuitable(forMs: number): void;
}

/** By claim: the indices of the nodes that have denied it so far. */
type Denials = Map<Claim, Set<number>>;

/**
 * Extends several leases with one round, and renews each that a majority has extended. It ends none. Resolves with the
 * round when that is decided.
 */
export async function runBeat(leases: readonly BaseLease[], request: BeatRequest): Promise<Round> {
  const { ttlMs, from, deadline } = request;
  const denials: Denials = new Map();
  const round = sendBeat(leases, request, denials);
  const { promise: decided, resolve } = Promise.withResolvers<void>();
  const shared: SharedRound = { round, ttlMs, sentMs: from.monotonicMs, decided };
  for (const { extender } of leases) extender.rounds.beginShared(shared);
  round.onDecision(isComplete, () => {
    for (const { lock } of leases) lock.claim.keyStates.endExtension(round);
  });

  const majority = await round.until(majorityAnswer);
  const now = readClocks((leases[0] as BaseLease).nodeGroup.clock);
  for (const lease of leases) {
    const isOverdue = remainingMs(lease.deadline, now) <= 0;
    if (denials.has(lease.lock.claim) || (majority === "yes" && isOverdue)) {
      const renewal = renewAfterFurtherVotes(lease, round, denials, request);
      // Until then, the lease has an extension in flight.
      lease.extender.rounds.queue(() => renewal);
    } else if (majority === "yes") {
      lease.renew(deadline, round.votesByNode, now);
      request.onRenewal(lease);
    }
    lease.extender.rounds.endShared(shared, majority);
  }
  resolve();
  round.onDecision(isComplete, () => {
    for (const lease of leases)
      if (denials.has(lease.lock.claim)) repairMinority(lease, round, denials);
  });
  return round;
}

/** Starts a round that adds its denials to `denials`. */
function sendBeat(leases: readonly BaseLease[], request: BeatRequest, denials: Denials): Round {
  const { ttlMs, from, onUnsuitable } = request;
  const claims = leases.map(({ lock }) => lock.claim);
  const leftMs = Math.max(...leases.map(({ deadline }) => remainingMs(deadline, from)));
  const onDenial = (claim: Claim, index: number): void => {
    denials.getOrInsertComputed(claim, () => new Set()).add(index);
  };
  return sendSharedExtension(claims, { ttlMs, leftMs }, { onDenial, onUnsuitable });
}

/** The first majority may not be enough for a lease that a node has denied, or whose deadline has passed. */
async function renewAfterFurtherVotes(
  lease: BaseLease,
  round: Round,
  denials: Denials,
  request: BeatRequest,
): Promise<void> {
  const { claim } = lease.lock;
  if (!(await hasMajority(claim, round, denials))) return request.onDenial(lease);
  if (lease.remainingMs() === 0) await claim.keyStates.untilKept(round);
  const deniers = denials.get(claim);
  const votes = round.votesByNode.map((vote, index) => (deniers?.has(index) ? undefined : vote));
  lease.renew(request.deadline, votes, readClocks(lease.nodeGroup.clock));
  request.onRenewal(lease);
}

/** Sets the key on the nodes that have denied it, unless that would hide the loss of a majority. */
async function repairMinority(lease: BaseLease, round: Round, denials: Denials): Promise<void> {
  const { claim } = lease.lock;
  if (!(await hasMajority(claim, round, denials))) return;
  for (const index of denials.get(claim) ?? []) repairNode(claim, index, lease.remainingMs());
}

/** Resolves with whether a majority has granted the beat and has not denied this claim. */
async function hasMajority(claim: Claim, round: Round, denials: Denials): Promise<boolean> {
  const majority = await round.until((tally) => {
    // A node grants the beat even if it denies some keys. That grant is not in the tally while the servers are
    // compared, or if the comparison has failed, so only the recorded votes are subtracted.
    const denied = round.votesByNode.filter(
      (vote, index) => vote?.outcome === "granted" && denials.get(claim)?.has(index),
    ).length;
    return majorityAnswer({ ...tally, granted: tally.granted - denied, denied });
  });
  return majority === "yes";
}
