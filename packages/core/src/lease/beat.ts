import { isComplete, majorityAnswer } from "../base/tally.ts";
import { remainingMs } from "../base/validity.ts";
import type { Round } from "../quorum/round.ts";
import { createSharedExtension, type FailureListener } from "../quorum/shared-extension.ts";
import type { TimedRound } from "../quorum/timed-round.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { BaseLease } from "./base-lease.ts";
import type { SharedRound } from "./extension-rounds.ts";

/** What a beat asks for, and whom it tells what has become of its leases. */
interface BeatRequest extends FailureListener {
  readonly ttlMs: number;
  /** A moment before its commands are sent, and the deadline that counts from there. */
  readonly from: Instant;
  readonly deadline: Instant;
  onDenial(lease: BaseLease): void;
  /** A majority has renewed the lease, and no node has denied it so far. */
  onRenewal(lease: BaseLease): void;
}

/** By lease: the indices of the nodes that have denied it. */
type Denials = Map<BaseLease, Set<number>>;

/** Extends several leases with one round, and renews each that a majority has extended. It ends none. */
export async function runBeat(leases: readonly BaseLease[], request: BeatRequest): Promise<void> {
  const { ttlMs, from, deadline } = request;
  const denials: Denials = new Map();
  const round = createBeatRound(leases, request, denials);
  const { promise: decided, resolve } = Promise.withResolvers<void>();
  const shared: SharedRound = { round, ttlMs, sentMs: from.monotonicMs, decided };
  for (const { extender } of leases) extender.rounds.beginShared(shared);
  round.onDecision(isComplete, () => {
    for (const { lock } of leases) lock.claim.keyStates.endExtension(round);
  });
  round.send();

  const majority = await round.until(majorityAnswer);
  const now = readClocks((leases[0] as BaseLease).nodeGroup.clock);
  for (const lease of leases) {
    const deniers = denials.get(lease);
    if (deniers) {
      const renewal = renewDespiteDenials(lease, round, deniers, deadline);
      // Until then, the lease has an extension in flight.
      lease.extender.rounds.queue(() => renewal);
    } else if (majority === "yes") {
      lease.renew(deadline, round.votesByNode, now);
      request.onRenewal(lease);
    }
    lease.extender.rounds.endShared(shared);
  }
  resolve();
}

/** Creates a round that adds its denials to `denials`, and sends nothing yet. */
function createBeatRound(
  leases: readonly BaseLease[],
  request: BeatRequest,
  denials: Denials,
): TimedRound {
  const { ttlMs, from, onFailure, onUnsuitable } = request;
  const claims = leases.map(({ lock }) => lock.claim);
  const leftMs = Math.max(...leases.map(({ deadline }) => remainingMs(deadline, from)));
  const onDenial = (position: number, index: number): void => {
    const lease = leases[position] as BaseLease;
    denials.getOrInsertComputed(lease, () => new Set()).add(index);
    request.onDenial(lease);
  };
  return createSharedExtension(claims, { ttlMs, leftMs }, { onDenial, onFailure, onUnsuitable });
}

/** The other nodes may still make a majority. A busy process may have no time left for the lease's own extension. */
async function renewDespiteDenials(
  lease: BaseLease,
  round: Round,
  deniers: ReadonlySet<number>,
  deadline: Instant,
): Promise<void> {
  const majority = await round.until((tally) =>
    majorityAnswer({ ...tally, granted: tally.granted - deniers.size, denied: deniers.size }),
  );
  if (majority !== "yes") return;
  const votes = round.votesByNode.map((vote, index) => (deniers.has(index) ? undefined : vote));
  lease.renew(deadline, votes, readClocks(lease.nodeGroup.clock));
}
