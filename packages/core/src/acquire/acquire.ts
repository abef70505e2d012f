import type { Settings } from "../base/settings.ts";
import { LeaseState } from "../lease/lease-state.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { attempt } from "./attempt.ts";
import type { Call } from "./call.ts";
import type { Engine } from "./engine.ts";
import { describeRefusal } from "./refusal.ts";
import { startCall } from "./start-call.ts";
import type { LookupPolicy, WaitPolicy } from "./wait-policy.ts";

/** Acquires a lock. With a {@link LookupPolicy}, resolves with undefined if the call turns out to need none. */
export function acquire(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy: LookupPolicy,
): Promise<LeaseState | undefined>;
export function acquire(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy?: WaitPolicy,
): Promise<LeaseState>;
export function acquire(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy: Partial<LookupPolicy> = {},
): Promise<LeaseState | undefined> {
  return runCall(startCall(engine, primitive, settings, policy));
}

/** Waits for the call's turn in this process, and makes attempts until it has a lease or its time has passed. */
export async function runCall(call: Call): Promise<LeaseState | undefined> {
  const { engine, policy, turn, wait } = call;
  try {
    wait.throwIfStopped();
    turn.request();
    for (;;) {
      // A call can lose its turn again before it resumes.
      while (!turn.tryBegin(wait)) {
        call.noteWaiting();
        await turn.waitToBegin(wait, call.hasFoundOutage);
      }
      wait.throwIfStopped();
      if (policy.needsNoLock?.()) {
        turn.giveUp();
        return undefined;
      }
      const reused = turn.followPreviousTask();
      if (reused) {
        const lease = new LeaseState(engine, turn, reused.lock, reused.leftMs, call.resources);
        return reportLease(call, lease, call.failedAttempts);
      }
      const attempting = attempt(call);
      turn.watchAttempt?.(attempting);
      const result = await attempting;
      if (result instanceof LeaseState) {
        call.noteAnswer();
        return reportLease(call, result, call.failedAttempts + 1);
      }
      if (result.startDelayMs !== undefined && !policy.needsNoLock?.()) {
        await call.waitForStart(result, result.startDelayMs);
        continue;
      }
      // Throws when the call is over.
      const needsDelay = call.noteFailure(result);
      if (needsDelay) await call.waitToRetry(result);
    }
  } catch (thrown) {
    turn.giveUp();
    const error = call.explain(thrown);
    if (policy.outerCall) policy.outerCall.failedAttempts += call.failedAttempts;
    reportRefusal(call, error);
    throw error;
  } finally {
    call.end();
  }
}

function reportLease(
  { engine, wait, policy }: Call,
  lease: LeaseState,
  attempts: number,
): LeaseState {
  const { events } = engine.nodeGroup;
  if (events.isHeard("acquired")) {
    const { outerCall } = policy;
    const event = {
      resources: lease.resources,
      attempts: attempts + (outerCall?.failedAttempts ?? 0),
      waitedMs: (outerCall?.wait ?? wait).waitedMs(),
    };
    events.emit("acquired", policy.isHit?.() ? { ...event, isHit: true } : event);
  }
  return lease;
}

function reportRefusal({ engine, resources, settings, wait, policy }: Call, error: unknown): void {
  const refusal = describeRefusal(error, settings);
  if (policy.hidesRefusal?.(refusal.code)) return;
  engine.nodeGroup.events.emit("refused", { resources, waitedMs: wait.waitedMs(), ...refusal });
}
