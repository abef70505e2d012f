import type { Engine } from "../acquire/engine.ts";
import { LeaseLostError, QuorumUnreachableError, withUsualCauses } from "../base/errors.ts";
import type { RedisNode } from "../base/redis-node.ts";
import { RULES, roundTimeoutMs, type Settings } from "../base/settings.ts";
import { isComplete, quorumSize } from "../base/tally.ts";
import { checkLength, checkOption, normalizeResources } from "../base/validate.ts";
import { deadlineAfter, laterBy, remainingMs } from "../base/validity.ts";
import { keyValue, type Vote } from "../base/vote.ts";
import type { LeaseHandle } from "../lease/lease.ts";
import { LeaseState } from "../lease/lease-state.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import { Turn } from "../queue/turn.ts";
import { Claim } from "../quorum/claim.ts";
import type { WrapCommand } from "../quorum/primitive.ts";
import type { Round } from "../quorum/round.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import { CancellableWait } from "../waiting/cancellable-wait.ts";
import { decideRestore, type RestoreVerdict } from "./restore-verdict.ts";

/** One call of `restore`. */
interface RestoreCall {
  readonly engine: Engine;
  readonly settings: Settings;
  readonly handle: LeaseHandle;
  readonly mutex: MutexPrimitive;
  readonly wait: CancellableWait;
}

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
  const mutex = new MutexPrimitive(normalizeResources(handle.resources), settings);
  if (settings.fencing && handle.fencingToken === undefined) {
    throw new TypeError("the handle has no fencing token: restore it with { fencing: false }");
  }
  const wait = new CancellableWait(engine.nodeGroup.clock, 0, settings.signal, engine.activeWaits);
  const call = { engine, settings, handle, mutex, wait };
  try {
    // After a stall, our command can run between that of a call that has timed out and its undo. So another token shows
    // a loss only in a second attempt.
    const lease = await attemptRestore(call, { isLast: false });
    return lease ?? ((await attemptRestore(call, { isLast: true })) as LeaseState);
  } finally {
    wait.end();
  }
}

/** Resolves with undefined if another token has a majority, unless this is the last attempt. */
async function attemptRestore(
  { engine, settings, handle, mutex, wait }: RestoreCall,
  { isLast }: { readonly isLast: boolean },
): Promise<LeaseState | undefined> {
  wait.throwIfStopped();
  const { nodeGroup } = engine;
  const { resources } = mutex;
  const { owner, fencingToken } = handle;
  const { driftFactor } = settings;
  const former = { value: keyValue(handle.token, owner), fence: undefined };
  const token = settings.random.token();
  const claim = new Claim(nodeGroup, settings, mutex, {
    value: keyValue(token, owner),
    fence: fencingToken,
  });
  const start = readClocks(nodeGroup.clock);
  const undo = engine.restoreUndos.get(handle.token);
  const previous = undo && { undo, isInterrupted: false };
  // Both attempts share the call's time for a stall. So if each round trip takes over half of it, and longer than the
  // node's timeout, a handle that was restored before causes a QuorumUnreachableError while its lock is held.
  const overtime = { callStartMs: wait.startMs };
  const build = (node: RedisNode) => mutex.restore(node, claim, former.value);
  const round = claim.restore(build, { overtime, previous });
  let isLost = false;
  try {
    const verdict = await waitForVerdict(claim, round, wait);
    wait.throwIfStopped();
    if (verdict === "taken" && !isLast) return undefined;
    isLost = verdict === "taken" || verdict === "gone";
    const { votes, nodes } = round;
    const leftMs = quorumRemainingMs(votes, nodes);
    const deadline = deadlineAfter(start, leftMs, driftFactor);
    const hasExpired = verdict === "won" && remainingMs(deadline, start) <= 0;
    if (isLost || hasExpired) {
      const error = new LeaseLostError(resources, describeLoss(handle, verdict, start), votes);
      // This process has never had the lease.
      throw Object.assign(error, { workStarted: false });
    }
    const validityMs = remainingMs(deadline, readClocks(nodeGroup.clock));
    if (verdict !== "won" || validityMs <= 0) throw createRetryError(resources, verdict, round);

    claim.hold();
    const heldSince = localHeldSince(handle, start, leftMs);
    const lock = { token, owner, claim, deadline, heldSince };
    const leaseState = new LeaseState(engine, new Turn(engine, mutex, settings), lock, validityMs);
    leaseState.extender.limit.postpone(settings.ttlMs);
    const formerKeys = new Claim(nodeGroup, settings, mutex, former);
    const cleanUp = releaseFormerKeys(formerKeys, round, Math.max(handle.ttlMs, leftMs));
    nodeGroup.background.track(cleanUp, settings.waitUntil);
    nodeGroup.events.emit("acquired", { resources, attempts: 1, waitedMs: wait.waitedMs() });
    return leaseState;
  } finally {
    // Unless the lease is lost, the keys get the handle's token back, so that any receiver can try again.
    const giveBack: WrapCommand = (node) => mutex.restore(node, former, claim.value);
    const wrap = isLost ? undefined : giveBack;
    if (claim.phase === "attempting") noteUndo(engine, handle, claim.undo(round, { wrap }));
  }
}

function waitForVerdict(
  { nodeGroup, settings }: Claim,
  round: Round,
  wait: CancellableWait,
): Promise<RestoreVerdict> {
  const limitMs = roundTimeoutMs(nodeGroup.nodes, settings);
  return wait.untilDecided(round, (tally) => {
    const verdict = decideRestore(tally, round.votes, nodeGroup.releasing);
    // If the first nodes keep the keys only briefly, the others may keep them longer.
    const isBrief = quorumRemainingMs(round.votes, tally.nodes) < limitMs;
    return verdict === "won" && isBrief && !isComplete(tally) ? undefined : verdict;
  });
}

/** Keeps the next call with this handle from overtaking the undo. */
function noteUndo({ restoreUndos }: Engine, { token }: LeaseHandle, undo: Round): void {
  restoreUndos.set(token, undo);
  undo.onDecision(isComplete, () => {
    if (restoreUndos.get(token) === undo) restoreUndos.delete(token);
  });
}

/** The error of a call that has got no lease, although its handle may still be good. */
function createRetryError(
  resources: readonly string[],
  verdict: RestoreVerdict,
  { votes, nodes }: Round,
): QuorumUnreachableError {
  if (verdict === "unknown") return new QuorumUnreachableError(resources, votes, nodes);
  const why =
    verdict === "won"
      ? "the answers took too long for the rest of the lease"
      : "another restore of this handle may be in the way, so try again";
  return new QuorumUnreachableError(resources, votes, nodes, { cause: new Error(why) });
}

function describeLoss(handle: LeaseHandle, verdict: RestoreVerdict, start: Instant): string {
  const why = "lost: it is no longer held on a majority of the nodes";
  // Only the message depends on the other machine's clock.
  const isEarly = verdict !== "won" && start.wallMs < handle.heldSinceMs + (handle.lifetimeMs ?? 0);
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
