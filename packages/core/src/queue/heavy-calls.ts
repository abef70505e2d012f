import { getWeight } from "../quorum/primitive.ts";
import type { QueueEntry } from "./queue-entry.ts";

/**
 * The waiting calls of a queue that need several permits. They are grouped by weight, so that the queue can skip those
 * that are too heavy without looking at each. Otherwise a limit that keeps crossing their weight makes a backlog
 * quadratic.
 */
export class HeavyCalls {
  readonly #byWeight = new Map<number, Set<QueueEntry>>();

  get isEmpty(): boolean {
    return this.#byWeight.size === 0;
  }

  add(entry: QueueEntry): void {
    const weight = getWeight(entry.primitive);
    this.#byWeight.getOrInsertComputed(weight, () => new Set()).add(entry);
  }

  /** Returns whether the call was there. */
  delete(entry: QueueEntry): boolean {
    const weight = getWeight(entry.primitive);
    const group = this.#byWeight.get(weight);
    if (!group?.has(entry)) return false;
    group.delete(entry);
    if (group.size === 0) this.#byWeight.delete(weight);
    return true;
  }

  /** The groups whose weight is at most `capacity`. */
  listUpTo(capacity: number): readonly ReadonlySet<QueueEntry>[] {
    const groups = [];
    for (const [weight, group] of this.#byWeight) if (weight <= capacity) groups.push(group);
    return groups;
  }

  countUpTo(capacity: number): number {
    return this.listUpTo(capacity).reduce((count, group) => count + group.size, 0);
  }

  /** The first call that has come before `entry` and is kept waiting, of those whose weight is at most `capacity`. */
  findKeptWaitingBefore(entry: QueueEntry, capacity: number): QueueEntry | undefined {
    let first: QueueEntry | undefined;
    for (const group of this.listUpTo(capacity)) {
      for (const heavy of group) {
        if (!heavy.cameBefore(first ?? entry)) break;
        if (heavy.isKeptWaiting) first = heavy;
      }
    }
    return first;
  }
}

/** Yields the calls of all groups in the order in which they came. Each group has to be in that order. */
export function* mergeInOrder(groups: readonly ReadonlySet<QueueEntry>[]): Iterable<QueueEntry> {
  const iterators = groups.map((group) => group.values());
  const heads = iterators.map((iterator) => iterator.next().value);
  for (let first = findEarliest(heads); first; first = findEarliest(heads)) {
    yield first;
    const index = heads.indexOf(first);
    heads[index] = iterators[index]?.next().value;
  }
}

function findEarliest(entries: readonly (QueueEntry | undefined)[]): QueueEntry | undefined {
  let earliest: QueueEntry | undefined;
  for (const entry of entries) if (!earliest || entry?.cameBefore(earliest)) earliest = entry;
  return earliest;
}
