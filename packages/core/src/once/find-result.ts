import { isRefusedByOwnKey } from "../acquire/refusal.ts";
import { explainTimeout } from "../acquire/timeout.ts";
import {
  isRedlockError,
  QuorumUnreachableError,
  type RedlockError,
  ResourceHeldError,
} from "../base/errors.ts";
import type { Settings } from "../base/settings.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { CancellableWait } from "../waiting/cancellable-wait.ts";
import { emitFailure, emitHit, type OnceCall, retrySettings, STORE_TRIES } from "./once-call.ts";
import type { Finding } from "./shared-rounds.ts";

/** Resolves with the payload on which a majority agrees, or with the lease under which to create one. */
export async function findResult(call: OnceCall): Promise<string | LeaseState> {
  const { engine, lock, settings, shared } = call;
  const { records } = lock;
  // The wait consists of several inner calls, of which the last one may be a try.
  const outageWatch = engine.outages.watch(lock.resources, records.askedMs);
  // The others get the answer even if this call aborts before it comes. Its successors may have as little time left.
  records.onAgreed = (result) => shared.share(result);
  try {
    for (let tries = 0; tries < STORE_TRIES; tries++) {
      const lease = await waitForResultOrLease(call, tries === 0 ? settings : retrySettings(call));
      if (lease && !getResult(call)) {
        const { newest } = records;
        if (!newest || !records.isResult(newest)) return lease;
        // Somebody may have been given this one, by nodes that do not answer now.
        lock.propose(lease, newest);
      }
      if (lease) await lease.release();
      const result = getResult(call);
      if (!result) continue;
      if (!lease) emitHit(call);
      return result.payload;
    }
    throw lock.createStoreError();
  } catch (thrown) {
    const waitedMs = lock.nowMs - records.askedMs;
    const error = explainTimeout(engine, settings, thrown, waitedMs, outageWatch);
    emitFailure(call, error);
    throw error;
  } finally {
    outageWatch.end();
  }
}

/** The result that the call may return, from its own rounds or from those of another call. */
function getResult({ lock: { records }, shared }: OnceCall): Finding | undefined {
  return records.agreed ?? shared.accept((finding) => records.isResult(finding));
}

/** Whether the newest record is a result. If no majority has it yet, the next holder of the lock stores it again. */
function expectsResult({ lock: { records }, shared }: OnceCall): boolean {
  return records.isResult((shared.hasAsked ? records : shared.latestRecords)?.newest);
}

/** Resolves with a lease, or with undefined if a majority agrees on a result, or will soon. */
async function waitForResultOrLease(
  call: OnceCall,
  settings: Settings,
): Promise<LeaseState | undefined> {
  try {
    return await acquire(call, settings, false).catch((error) => {
      // Its time has ended in the local queue, but the nodes may have a result by now.
      if (isRefusal(call, error) && !call.shared.hasAsked) return attemptLast(call);
      throw error;
    });
  } catch (error) {
    if (!isRefusal(call, error)) throw error;
    const isTaken = error.code === "RESOURCE_HELD" || isRefusedByOwnKey(error);
    if (isTaken && expectsResult(call)) return undefined;
    throw error;
  }
}

/** Attempts once, out of turn. The calls whose time ends together share one attempt, and so one transfer of the value. */
async function attemptLast(call: OnceCall): Promise<LeaseState | undefined> {
  const { engine, settings, shared } = call;
  const { clock } = engine.nodeGroup;
  const wait = new CancellableWait(clock, Infinity, settings.signal, engine.activeWaits);
  try {
    for (let running = shared.lastAttempt; running; running = shared.lastAttempt) {
      const refusal = await wait.race(running.refusal);
      if (getResult(call)) return undefined;
      if (refusal && shared.beganBefore(running)) throw copyRefusal(call, refusal);
    }
  } finally {
    wait.end();
  }
  const attempt = acquire(call, settings, true);
  const { promise: refusal, resolve: settle } = Promise.withResolvers<RedlockError | undefined>();
  attempt.then(
    () => settle(undefined),
    (error) => settle(isRefusal(call, error) ? error : undefined),
  );
  shared.slowCommandTimer.watch(attempt, settings, () => settle(undefined));
  shared.shareLastAttempt(refusal);
  return attempt;
}

function acquire(
  call: OnceCall,
  settings: Settings,
  isTry: boolean,
): Promise<LeaseState | undefined> {
  const needsNoLock = (): boolean => getResult(call) !== undefined;
  const isHit = (): boolean => needsNoLock() || expectsResult(call);
  return call.lock.acquireOrFindResult(settings, {
    isTry,
    isInnerCall: true,
    callStartMs: call.lock.records.askedMs,
    needsNoLock,
    isHit,
  });
}

/** Whether the call did not get the lock in its time. The reason of an abort can be such an error, too. */
const isRefusal = ({ settings }: OnceCall, error: unknown): error is RedlockError =>
  (isRedlockError(error, "RESOURCE_HELD") || isRedlockError(error, "QUORUM_UNREACHABLE")) &&
  error !== settings.signal?.reason;

/** Gives a call an error of its own for what the nodes have answered to another one. */
function copyRefusal({ engine, lock }: OnceCall, refusal: RedlockError): RedlockError {
  const { votes, cause } = refusal;
  if (isRedlockError(refusal, "RESOURCE_HELD"))
    return new ResourceHeldError(lock.resources, votes, refusal);
  const { reason } = refusal as QuorumUnreachableError;
  return new QuorumUnreachableError(lock.resources, votes, engine.nodeGroup.nodes.length, {
    cause,
    reason,
  });
}
