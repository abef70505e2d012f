import type { Engine } from "../acquire/engine.ts";
import { LeaseLostError, QuorumUnreachableError, withUsualCauses } from "../base/errors.ts";
import { RULES, roundTimeoutMs, type Settings } from "../base/settings.ts";
import { isComplete, type MajorityAnswer, majorityAnswer, quorumSize } from "../base/tally.ts";
import { checkLength, checkOption, normalizeResources } from "../base/validate.ts";
import { deadlineAfter, laterBy, remainingMs } from "../base/validity.ts";
import { keyValue, type Vote } from "../base/vote.ts";
import type { LeaseHandle } from "../lease/lease.ts";
import { LeaseState } from "../lease/lease-state.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import { Turn } from "../queue/turn.ts";
import { Claim } from "../quorum/claim.ts";
import type { Round } from "../quorum/round.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import { CancellableWait } from "../waiting/cancellable-wait.ts";

/** Checks a handle, which has come from another process. */
export function checkHandle(handle: LeaseHandle): void {
  const { token, ttlMs, heldSinceMs, lifetimeMs = 0, owner, fencingToken } = handle ?? {};
  const isValid =
    typeof token === "string" &&
    token !== "" &&
    Number.isFinite(heldSinceMs) &&
    Number.isFinite(lifetimeMs) &&
    (owner === undefined || typeof owner === "string") &&
    (fencingToken === undefined || (Number.isSafeInteger(fencingToken) && fencingToken > 0));
  if (!isValid) throw new TypeError("restore needs a handle of lease.handOver()");
  checkLength("the token of a handle", token);
  checkLength("the owner of a handle", owner);
  checkOption("ttlMs", ttlMs, RULES.ttlMs);
}

/**
 * Restores a lease. Each node that still has the handle's token replaces it with a new one, so only one call can get a
 * majority. The deadline counts from the time of this command, because another machine's clock cannot be trusted.
 */
export async function restore(
  engine: Engine,
  settings: Settings,
  handle: LeaseHandle,
): Promise<LeaseState> {
  const resources = normalizeResources(handle.resources);
  const { nodeGroup, activeWaits } = engine;
  const { owner, fencingToken } = handle;
  const { driftFactor, signal, fencing } = settings;
  if (fencing && fencingToken === undefined) {
    throw new TypeError("the handle has no fencing token: restore it with { fencing: false }");
  }
  const mutex = new MutexPrimitive(resources, settings);
  const former = { value: keyValue(handle.token, owner), fence: undefined };
  const token = settings.random.token();
  const claim = new Claim(nodeGroup, settings, mutex, {
    value: keyValue(token, owner),
    fence: fencingToken,
  });
  const wait = new CancellableWait(nodeGroup.clock, 0, signal, activeWaits);
  let round: Round | undefined;
  try {
    wait.throwIfStopped();
    const start = readClocks(nodeGroup.clock);
    round = claim.restore((node) => mutex.restore(node, claim, former.value));
    const majority = await waitForMajority(claim, round, wait);
    wait.throwIfStopped();
    const { votes, nodes } = round;
    if (majority === "unknown") throw new QuorumUnreachableError(resources, votes, nodes);
    const leftMs = quorumRemainingMs(votes, nodes);
    const deadline = deadlineAfter(start, leftMs, driftFactor);
    const validityMs = remainingMs(deadline, readClocks(nodeGroup.clock));
    if (majority === "no" || validityMs <= 0) {
      const error = new LeaseLostError(resources, describeLoss(handle, majority, start), votes);
      // This process has never had the lease.
      throw Object.assign(error, { workStarted: false });
    }

    claim.hold();
    const heldSince = localHeldSince(handle, start, leftMs);
    const lock = { token, owner, claim, deadline, heldSince };
    const leaseState = new LeaseState(engine, new Turn(engine, mutex, settings), lock, validityMs);
    leaseState.extender.postponeLimit(settings.ttlMs);
    const formerKeys = new Claim(nodeGroup, settings, mutex, former);
    const cleanUp = releaseFormerKeys(formerKeys, round, Math.max(handle.ttlMs, leftMs));
    nodeGroup.background.track(cleanUp, settings.waitUntil);
    nodeGroup.events.emit("acquired", { resources, attempts: 1, waitedMs: wait.waitedMs() });
    return leaseState;
  } catch (error) {
    // The keys get the handle's token back, so that the caller or another receiver can try again.
    if (round) claim.undo(round, { wrap: (node) => mutex.restore(node, former, claim.value) });
    throw error;
  } finally {
    wait.end();
  }
}

function waitForMajority(
  { nodeGroup, settings }: Claim,
  round: Round,
  wait: CancellableWait,
): Promise<MajorityAnswer> {
  const limitMs = roundTimeoutMs(nodeGroup.nodes, settings);
  return wait.untilDecided(round, (tally) => {
    const answer = majorityAnswer(tally);
    // If the first nodes keep the keys only briefly, the others may keep them longer.
    const isBrief = quorumRemainingMs(round.votes, tally.nodes) < limitMs;
    return answer === "yes" && isBrief && !isComplete(tally) ? undefined : answer;
  });
}

function describeLoss(handle: LeaseHandle, majority: MajorityAnswer, start: Instant): string {
  const why = "lost: it is no longer held on a majority of the nodes";
  // Only the message depends on the other machine's clock.
  const isEarly = majority === "no" && start.wallMs < handle.heldSinceMs + (handle.lifetimeMs ?? 0);
  return isEarly
    ? withUsualCauses(`${why}. Either its handle was restored before, or its keys are gone`)
    : why;
}

/**
 * Releases the keys with the handle's token on the nodes that have not replaced it. Such a node may have missed the
 * command, or may still get the first process's acquisition. An extension then sets the new keys there.
 *
 * @param ttlMs - How long those keys may live.
 */
async function releaseFormerKeys(formerKeys: Claim, round: Round, ttlMs: number): Promise<void> {
  await round.complete();
  if (round.tally.granted === round.nodes) return;
  const { keyStates } = formerKeys;
  keyStates.noteTtl(ttlMs);
  round.votesByNode.forEach((vote, index) => {
    if (vote?.outcome !== "granted") keyStates.noteWrite(index);
  });
  formerKeys.release({ isUndo: true });
}

/**
 * When the lock was acquired, by this process' clocks. Compares the other process' wall clock only if the handle comes
 * from an older version.
 *
 * @param leftMs - How long the keys still live.
 */
function localHeldSince(
  { heldSinceMs, lifetimeMs }: LeaseHandle,
  now: Instant,
  leftMs: number,
): Instant {
  const heldMs = Math.max(0, lifetimeMs ? lifetimeMs - leftMs : now.wallMs - heldSinceMs);
  return laterBy(now, -heldMs);
}

/** How long a majority keeps the keys, in milliseconds: the smallest of the largest remaining TTLs. */
function quorumRemainingMs(votes: readonly Vote[], nodes: number): number {
  const remaining = votes.flatMap((vote) =>
    vote.outcome === "granted" ? (vote.remainingMs ?? 0) : [],
  );
  return remaining.sort((a, b) => b - a)[quorumSize(nodes) - 1] ?? 0;
}
