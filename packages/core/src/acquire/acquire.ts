import type { ResourceHeldError } from "../base/errors.ts";
import type { RedlockEvents } from "../base/events.ts";
import type { Settings } from "../base/settings.ts";
import { decideVerdict } from "../base/tally.ts";
import { remainingMs } from "../base/validity.ts";
import { LeaseState } from "../lease/lease-state.ts";
import type { Broadcast } from "../quorum/broadcast.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { readClocks } from "../runtime/clock.ts";
import { splitVoteDelayMs } from "../waiting/backoff.ts";
import { attempt } from "./attempt.ts";
import { Call, type LookupPolicy, type WaitPolicy } from "./call.ts";
import type { Engine } from "./engine.ts";
import { createRefusal, type FailedAttempt, throwIfUnsupported } from "./failed-attempt.ts";
import { createLocalRefusal, waitInQueue } from "./wait-in-queue.ts";
import { Waiter } from "./waiter.ts";

/**
 * Waits for its turn in this process, and attempts until it gets a lease or its time has passed. Resolves with undefined
 * if its policy finds first that it needs no lock.
 */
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
export async function acquire(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy: Partial<LookupPolicy> = {},
): Promise<LeaseState | undefined> {
  const call = new Call(engine, primitive, settings, policy);
  const { entry, wait } = call;
  // Most calls need none.
  let waiter: Waiter | undefined;
  try {
    enter(call);
    for (;;) {
      if (!policy.isTry && engine.queue.begin(entry, wait.leftMs() === 0)) await waitInQueue(call);
      wait.throwIfStopped();
      if (policy.needsNoLock?.()) return leaveQueue(call);
      const streak = entry.inheritance?.grant.streak;
      const inherited = inherit(call);
      const result = inherited ?? (await attempt(call, streak));
      if (result instanceof LeaseState)
        return succeed(call, result, call.failures + (inherited ? 0 : 1));
      const abandoned = result.abandoned && call.previous?.abandoned;
      if (call.learn(result) || policy.needsNoLock?.()) continue;
      throwIfUnsupported(result, entry);
      const competes = engine.queue.fail(entry, createRefusal.bind(undefined, result));
      if (wait.leftMs() === 0) throw createRefusal(result, primitive.resources);
      waiter ??= new Waiter(call);
      if (policy.isTry) await pauseAfterSplitVote(call, result, abandoned);
      else if (competes) await waiter.pause(result);
    }
  } catch (error) {
    leaveQueue(call);
    reportRefusal(call, error);
    throw error;
  } finally {
    waiter?.end();
    call.place?.end(entry.lease !== undefined);
    wait.end();
  }
}

/** Joins the queue of this process. A call that does not wait only looks whether this process has the lock. */
function enter({ engine: { queue }, entry, wait, policy }: Call): void {
  wait.throwIfStopped();
  const holder = policy.isTry && queue.findHolder(entry.primitive.queues);
  if (holder) throw createLocalRefusal(entry, holder);
  if (!policy.isTry) queue.enter(entry);
}

/** Takes what the previous task of this process has left to the call. Returns a lease if those are valid keys. */
function inherit({ engine, entry, place }: Call): LeaseState | undefined {
  const { grant, hasKeys } = engine.queue.takeInheritance(entry) ?? {};
  if (!grant) {
    place?.adopt(entry.arrival?.ticket);
    return undefined;
  }
  const leftMs = remainingMs(grant.deadline, readClocks(engine.nodeGroup.clock));
  if (!hasKeys) place?.goFirst(grant.token);
  else if (leftMs > 0) return new LeaseState(engine, entry, grant, leftMs);
  else grant.claim.release();
  return undefined;
}

/**
 * Throws unless the vote was split. Nobody has the lock then, so a job that several machines start at once would run on
 * none of them.
 *
 * @param abandoned - The previous round, if both were given up because of silent nodes.
 */
async function pauseAfterSplitVote(
  { entry, wait }: Call,
  failure: FailedAttempt,
  abandoned: Broadcast | undefined,
): Promise<void> {
  const { isAnswered, holder, rivalStays, durationMs, votes } = failure;
  // A rival that stays is no competitor, so only the silent nodes can help.
  if (
    rivalStays &&
    abandoned &&
    (await wait.untilDecided(abandoned, decideVerdict)) === "won" &&
    wait.leftMs() > 0
  )
    return;
  // The competitors that have a grant decide it among themselves. More would only split the vote again.
  const isOut =
    entry.primitive.capacity === 1 && votes.every(({ outcome }) => outcome !== "granted");
  if (!isAnswered || holder || rivalStays || isOut)
    throw createRefusal(failure, entry.primitive.resources);
  // The first node that answers has granted to one competitor only, so all agree on who goes first.
  const goesFirst = votes.find(({ outcome }) => outcome !== "failed")?.outcome === "granted";
  const leftMs = wait.leftMs();
  await wait.sleep(
    goesFirst
      ? Math.min(Math.max(1, durationMs / 2), leftMs / 4)
      : splitVoteDelayMs(durationMs, entry.settings.random.uniform(), leftMs),
  );
}

function succeed({ engine, wait, policy }: Call, lease: LeaseState, attempts: number): LeaseState {
  const { events } = engine.nodeGroup;
  if (events.isHeard("acquired")) {
    const event = { resources: lease.resources, attempts, waitedMs: wait.waitedMs() };
    events.emit("acquired", policy.isHit?.() ? { ...event, isHit: true } : event);
  }
  return lease;
}

/** Takes a call that ends without a lease out of the queue. */
function leaveQueue({ engine, entry }: Call): undefined {
  // The previous holder may have handed its keys over just when the caller stopped waiting.
  const { grant, hasKeys } = engine.queue.takeInheritance(entry) ?? {};
  if (hasKeys) grant?.claim.release({ publishes: entry.settings.wakeUp });
  engine.queue.leave(entry);
}

function reportRefusal({ engine, entry, wait, policy }: Call, error: unknown): void {
  // A lookup reports its end itself, because it may still find a result after this error.
  const isLookup = policy.needsNoLock !== undefined;
  const refusal = describeRefusal(error, entry.settings);
  if (isLookup || (policy.isCandidate && refusal.code === "RESOURCE_HELD")) return;
  const { resources } = entry.primitive;
  engine.nodeGroup.events.emit("refused", { resources, waitedMs: wait.waitedMs(), ...refusal });
}

/** What the event `refused` says about the error of a call. */
export function describeRefusal(
  error: unknown,
  { signal }: Settings,
): Pick<RedlockEvents["refused"], "code" | "owner"> {
  // The reason of an abort can be anything, also an error of another lease.
  if (error === signal?.reason) return { code: "ABORTED", owner: undefined };
  const { code, owner } = error as Partial<ResourceHeldError>;
  return { code: code ?? "QUORUM_UNREACHABLE", owner };
}
