import { getWeight, type Primitive } from "../quorum/primitive.ts";
import type { QueueEntry } from "./queue-entry.ts";
import type { ResourceQueue } from "./resource-queue.ts";

/*
 * Which of the calls in one process comes first. A call that cannot have all its resources yet is passed by calls that
 * want only some of them. It keeps no resource while it waits for another one, which rules out deadlocks. A call that
 * waits for several permits is never passed.
 */

/** The queues that are not empty, by their names. */
export type Queues = ReadonlyMap<string, ResourceQueue>;

/**
 * The call that comes before `entry`: it has one of the same resources, or waits for nothing but these, or has
 * reserved one. A call that is too heavy is its own predecessor.
 *
 * @param leaving - A holder whose room counts as free.
 */
export function findPredecessor(
  all: Queues,
  entry: QueueEntry,
  isLast = false,
  leaving?: QueueEntry,
): QueueEntry | undefined {
  const { queues, hasSeveralHolders } = entry.primitive;
  if (entry.isTooHeavy) return entry;
  if (entry.activeIn === queues) return undefined;
  const weight = getWeight(entry.primitive);
  for (const name of queues) {
    const queue = all.get(name);
    const getsRoom =
      leaving?.activeIn.includes(name) && queue?.hasRoom(weight - getWeight(leaving.primitive));
    if (queue?.isFull(weight) && !entry.activeIn.includes(name) && !getsRoom)
      return queue.findBlocker();
  }
  const comesFirst = (earlier: QueueEntry): boolean =>
    (earlier.reserves && !isLast) || earlier.isWithin(entry);
  for (const name of queues) {
    const queue = all.get(name);
    // Calls for a permit or a read lock need only room that no heavy call waits for.
    const earlier = hasSeveralHolders
      ? queue?.findHeavyBefore(entry)
      : queue?.findEarlier(entry, comesFirst);
    if (!earlier) continue;
    earlier.hasBlocked = true;
    return earlier;
  }
  return undefined;
}

/** Whether a call whose time is over asks the nodes although it is not its turn. */
export function mayPass(all: Queues, entry: QueueEntry): boolean {
  const { queues, sharesAttempts } = entry.primitive;
  if (sharesAttempts) return all.get(queues[0] as string)?.isWorthAsking(entry) === true;
  // It does if the calls before it hold nothing and need other resources, too, because then the lock may stay free.
  const wantsNoMore = (other: QueueEntry): boolean => other.isWithin(entry);
  return queues.every((name) => {
    const queue = all.get(name);
    const isTaken = queue?.active.some(
      (other) => other !== entry && (other.lease || wantsNoMore(other)),
    );
    return !isTaken && !queue?.findEarlier(entry, wantsNoMore);
  });
}

/** The next call, if it wants the same resources as `holder`, may follow it, and waits for nothing else. */
export function findNextTask(
  all: Queues,
  holder: QueueEntry,
  held: Primitive,
): QueueEntry | undefined {
  const waiting = all.get(holder.primitive.queues[0] as string)?.waiting ?? [];
  for (const next of waiting) {
    const wantsTheSame = next.isWithin(holder) && holder.isWithin(next);
    if (wantsTheSame && next.primitive.mayFollow?.(held) === false) break;
    const canBegin = next.isParked && !findPredecessor(all, next, false, holder);
    if (wantsTheSame && canBegin) return next;
    // A call for other resources is passed only if it cannot begin yet.
    if (wantsTheSame || canBegin) break;
  }
  return undefined;
}

/**
 * What refuses `tryAcquire` before it asks the nodes: a holder or a heavy call that is in its way. A call that is too
 * heavy is its own obstacle.
 */
export function findObstacle(all: Queues, entry: QueueEntry): QueueEntry | undefined {
  if (entry.isTooHeavy) return entry;
  const { queues } = entry.primitive;
  const holder = findHolder(all, queues, getWeight(entry.primitive));
  return holder ?? all.get(queues[0] as string)?.findHeavyBefore(entry);
}

/** A holder in this process, if the holders leave no room for this weight in one of these queues. */
function findHolder(all: Queues, names: readonly string[], weight: number): QueueEntry | undefined {
  for (const name of names) {
    const holder = all.get(name)?.findHolder(weight);
    if (holder && holder.lease?.status() !== "ended") return holder;
  }
  return undefined;
}
