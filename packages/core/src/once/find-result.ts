import { describeRefusal } from "../acquire/acquire.ts";
import { CancellableWait } from "../acquire/cancellable-wait.ts";
import { UNRELEASED_KEY } from "../acquire/failed-attempt.ts";
import { QuorumUnreachableError, type RedlockError, ResourceHeldError } from "../base/errors.ts";
import type { RedlockEvents } from "../base/events.ts";
import type { Settings } from "../base/settings.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { type OnceCall, ROUNDS, retrySettings } from "./once-call.ts";
import type { SharedRounds } from "./shared-rounds.ts";

/** A call of `once` that looks for a result. */
export interface Lookup extends OnceCall {
  readonly shared: SharedRounds;
}

/** Resolves with the payload on which a majority agrees, or with the lease under which to create one. */
export async function findResult(call: Lookup): Promise<string | LeaseState> {
  const { lock, settings, shared } = call;
  const { records } = lock;
  try {
    for (let round = 0; round < ROUNDS; round++) {
      const lease = await waitForResultOrLease(call, round === 0 ? settings : retrySettings(call));
      if (lease && !shared.findResult()) {
        const { newest } = records;
        if (!newest || !records.isResult(newest)) return lease;
        // Somebody may have been given this one, by nodes that do not answer now.
        lock.propose(lease, newest.payload, newest.untilMs);
      }
      if (lease) await lease.release();
      const result = shared.findResult();
      if (!result) continue;
      if (!lease) emitRefused(call, { code: "RESOURCE_HELD", owner: undefined, isHit: true });
      return result.payload;
    }
    throw lock.createStoreError();
  } catch (error) {
    emitRefused(call, describeRefusal(error, settings));
    throw error;
  }
}

/** Resolves with a lease, or with undefined if a majority agrees on a result, or will soon. */
async function waitForResultOrLease(
  call: Lookup,
  settings: Settings,
): Promise<LeaseState | undefined> {
  const { shared } = call;
  try {
    return await acquire(call, settings, false).catch((error) => {
      // Its time has ended in the local queue, but the nodes may have a result by now.
      if (isRefusal(call, error) && !shared.hasAsked) return attemptLast(call);
      throw error;
    });
  } catch (error) {
    const isTaken = error instanceof ResourceHeldError || Object(error).cause === UNRELEASED_KEY;
    if (isTaken && isRefusal(call, error) && shared.expectsResult) return undefined;
    throw error;
  }
}

/** Attempts once, out of turn. The calls whose time ends together share one attempt, and so one transfer of the value. */
async function attemptLast(call: Lookup): Promise<LeaseState | undefined> {
  const { engine, settings, shared } = call;
  const { clock } = engine.nodeGroup;
  const wait = new CancellableWait(clock, Infinity, settings.signal, engine.activeWaits);
  try {
    for (let running = shared.lastAttempt; running; running = shared.lastAttempt) {
      const refusal = await wait.race(running.refusal);
      if (shared.findResult()) return undefined;
      if (refusal && shared.beganBefore(running)) throw copyRefusal(call, refusal);
    }
  } finally {
    wait.end();
  }
  const attempt = acquire(call, settings, true);
  shared.shareLastAttempt(
    attempt.then(
      () => undefined,
      (error) => (isRefusal(call, error) ? error : undefined),
    ),
  );
  return attempt;
}

function acquire(
  { lock, shared }: Lookup,
  settings: Settings,
  isTry: boolean,
): Promise<LeaseState | undefined> {
  const hasResult = (): boolean => shared.findResult() !== undefined;
  return lock.acquireUnlessFound(settings, { isTry, hasResult }, () => shared.noteAsking());
}

/** Whether the call did not get the lock in its time. The reason of an abort can be such an error, too. */
const isRefusal = ({ settings }: Lookup, error: unknown): error is RedlockError =>
  (error instanceof ResourceHeldError || error instanceof QuorumUnreachableError) &&
  error !== settings.signal?.reason;

/** Gives a call an error of its own for what the nodes have answered to another one. */
function copyRefusal({ engine, lock }: Lookup, refusal: RedlockError): RedlockError {
  const { votes, cause } = refusal;
  if (refusal instanceof ResourceHeldError)
    return new ResourceHeldError(lock.resources, votes, refusal);
  const options = cause === undefined ? undefined : { cause };
  return new QuorumUnreachableError(lock.resources, votes, engine.nodeGroup.nodes.length, options);
}

function emitRefused(
  { engine, lock }: Lookup,
  refusal: Omit<RedlockEvents["refused"], "resources" | "waitedMs">,
): void {
  const waitedMs = lock.nowMs - lock.records.askedMs;
  engine.nodeGroup.events.emit("refused", { resources: lock.resources, waitedMs, ...refusal });
}
