import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import { surelyElapsedMs } from "../base/validity.ts";
import type { VotesByNode } from "../base/vote.ts";
import type { Broadcast } from "../quorum/broadcast.ts";
import type { Claim } from "../quorum/claim.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import { FRESH } from "../waiting/constants.ts";
import type { LocalQueue } from "../waiting/local-queue.ts";
import type { Grant, QueueEntry } from "../waiting/queue-entry.ts";

/** Options that decide how keys are set, extended and released. */
const SHARED = ["nodeTimeoutMs", "driftFactor", "waitUntil", "wakeUp"] as const;

/** A lease at its end. */
export interface EndedLease {
  readonly entry: QueueEntry;
  readonly grant: Grant;
  readonly deadline: Instant;
  readonly ttlMs: number;
  /** How long it would have lasted. 0 if it was lost. */
  readonly leftMs: number;
  readonly minHoldMs: number;
}

/**
 * Gives the lock to the next holder. For a short time that is the next task of this process, which saves round trips
 * ("Lock Cohorting", Dice, Marathe & Shavit, PPoPP 2012). Returns the round, unless that task has taken over the keys.
 */
export function passOn(queue: LocalQueue, lease: EndedLease): Broadcast | undefined {
  const { entry, grant, deadline, leftMs, minHoldMs } = lease;
  const { claim, place } = grant;
  const { wakeUp, clock } = entry.settings;
  const now = readClocks(clock);
  const keepMs = leftMs && Math.max(0, minHoldMs - surelyElapsedMs(grant.heldSince, now));
  const { sinceMs, untilMs, handOffs } = grant.streak;
  const streak = { sinceMs, untilMs, handOffs: handOffs - 1 };
  const takenForMs = now.monotonicMs - sinceMs;
  const next = leftMs && !keepMs ? queue.findHeir(entry) : undefined;
  const heir = handOffs > 0 && now.monotonicMs < untilMs ? next : undefined;
  if (heir && canReuseKeys(lease, heir.settings)) {
    queue.leave(entry, heir, {
      grant: { ...grant, streak, deadline, heldSince: now },
      hasKeys: true,
    });
    return undefined;
  }
  const isFree = !heir && !keepMs;
  const broadcast = claim.release({
    keepMs,
    publishes: wakeUp && (isFree || entry.primitive.wakesAll === true),
    wrap: isFree ? place?.release(takenForMs, !!next) : undefined,
  });
  const leave = (): void =>
    queue.leave(entry, heir, heir && { grant: { ...grant, streak }, hasKeys: false });
  // The next task's command must not overtake the release. Nor may it beat those of clients that ignore the line.
  if (claim.nodeGroup.isOrdered && heir === next) leave();
  else broadcast.onDecision(majorityAnswer, leave);
  return broadcast;
}

/** Whether a call with these settings can go on with the keys of a lease. With fencing it needs a token of its own. */
function canReuseKeys({ grant, entry, ttlMs, leftMs }: EndedLease, settings: Settings): boolean {
  const { keyStates, fence } = grant.claim;
  return (
    !settings.fencing &&
    fence === undefined &&
    !keyStates.isExtending &&
    grant.owner === settings.owner &&
    ttlMs === settings.ttlMs &&
    leftMs >= FRESH * ttlMs &&
    // An extension can have asked for more. If the next holder crashed, its keys would outlive its TTL.
    keyStates.leftMs <= ttlMs &&
    SHARED.every((name) => entry.settings[name] === settings[name])
  );
}

/** Whether the answers to a release show that too many nodes had no keys. One that is executed twice finds none, too. */
export const wereKeysGone = (
  { nodeGroup, keyStates }: Claim,
  votes: Readonly<VotesByNode>,
): boolean =>
  !keyStates.isMajority((index) => {
    const { ordered, atMostOnce = ordered } = nodeGroup.nodes[index] as RedisNode;
    return !atMostOnce || votes[index]?.outcome !== "denied";
  });
