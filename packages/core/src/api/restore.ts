import type { Engine } from "../acquire/engine.ts";
import { LeaseLostError, QuorumUnreachableError, withUsualCauses } from "../base/errors.ts";
import { RULES, roundTimeoutMs, type Settings } from "../base/settings.ts";
import { isComplete, majorityAnswer, quorumSize } from "../base/tally.ts";
import { checkLength, checkOption, normalizeResources } from "../base/validate.ts";
import { deadlineAfter, laterBy, remainingMs } from "../base/validity.ts";
import { keyValue, type Vote } from "../base/vote.ts";
import type { LeaseHandle } from "../lease/lease.ts";
import { LeaseState } from "../lease/lease-state.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import { Turn } from "../queue/turn.ts";
import { Claim } from "../quorum/claim.ts";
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
 * Restores a lease: asks every node whether its keys still have the lease's token, and how long they live. The new
 * deadline counts from the time of this question, because another machine's clock cannot be trusted.
 */
export async function restore(
  engine: Engine,
  settings: Settings,
  handle: LeaseHandle,
): Promise<LeaseState> {
  const resources = normalizeResources(handle.resources);
  const { nodeGroup, activeWaits } = engine;
  const { token, owner, fencingToken } = handle;
  const { driftFactor, signal, fencing } = settings;
  if (fencing && fencingToken === undefined) {
    throw new TypeError("the handle has no fencing token: restore it with { fencing: false }");
  }
  const mutex = new MutexPrimitive(resources, settings);
  const claim = new Claim(nodeGroup, settings, mutex, {
    value: keyValue(token, owner),
    fence: fencingToken,
  });
  const wait = new CancellableWait(nodeGroup.clock, 0, signal, activeWaits);
  try {
    wait.throwIfStopped();
    const start = readClocks(nodeGroup.clock);
    const round = claim.confirmKeys();
    const limitMs = roundTimeoutMs(nodeGroup.nodes, settings);
    const majority = await wait.untilDecided(round, (tally) => {
      const answer = majorityAnswer(tally);
      // If the first nodes keep the keys only briefly, the others may keep them longer.
      const isBrief = quorumRemainingMs(round.votes, tally.nodes) < limitMs;
      return answer === "yes" && isBrief && !isComplete(tally) ? undefined : answer;
    });
    wait.throwIfStopped();
    const { votes, nodes } = round;
    if (majority === "unknown") throw new QuorumUnreachableError(resources, votes, nodes);
    const leftMs = quorumRemainingMs(votes, nodes);
    const deadline = deadlineAfter(start, leftMs, driftFactor);
    const validityMs = remainingMs(deadline, readClocks(nodeGroup.clock));
    if (majority === "no" || validityMs <= 0) {
      const why = "lost: it is no longer held on a majority of the nodes";
      // Only the message depends on the other machine's clock.
      const isEarly =
        majority === "no" && start.wallMs < handle.heldSinceMs + (handle.lifetimeMs ?? 0);
      const earlyWhy = withUsualCauses(
        `${why}. Either it was restored and released before, or its keys are gone`,
      );
      throw new LeaseLostError(resources, isEarly ? earlyWhy : why, votes);
    }
    const heldSince = localHeldSince(handle, start, leftMs);
    const lock = { token, owner, claim, deadline, heldSince };
    const turn = new Turn(engine, mutex, settings);
    // Another process may restore the same handle, so the keys must not outlive this lease.
    turn.preventStreak();
    claim.hold();
    const leaseState = new LeaseState(engine, turn, lock, validityMs);
    leaseState.extender.postponeLimit(settings.ttlMs);
    nodeGroup.events.emit("acquired", { resources, attempts: 1, waitedMs: wait.waitedMs() });
    return leaseState;
  } finally {
    wait.end();
  }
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
