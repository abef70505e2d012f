import type { Arrival, QueueEntry } from "./queue-entry.ts";
import type { AttemptRecord } from "./shared-attempts.ts";

/** The calls of this process for one resource. Only `LocalQueue` changes it. */
export class ResourceQueue {
  /** How many holders there can be. */
  readonly capacity: number;
  /** The calls that hold the resource or compete for it. */
  readonly active: QueueEntry[] = [];
  /** The calls that do not hold it yet, in the order in which they came. */
  readonly waiting: Set<QueueEntry> = new Set();
  /** How many of the active calls compete. */
  competitors = 0;
  /** How many may compete: only one after a refusal, and one more after each success. */
  maxCompetitors: number = Infinity;
  /** The calls that have come since the last visit to the line on the nodes. */
  arrival: Arrival | undefined;
  /** Only for permits and read locks. */
  attempts: AttemptRecord | undefined;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get isEmpty(): boolean {
    return this.active.length === 0 && this.waiting.size === 0;
  }

  /** Whether no further call may compete. */
  get isFull(): boolean {
    return this.active.length >= this.capacity || this.competitors >= this.maxCompetitors;
  }

  /** Whether calls of this process hold all that there is of the resource. */
  get isHeldCompletely(): boolean {
    return this.active.length - this.competitors >= this.capacity;
  }

  /**
   * Whether the last attempt of a call that shares attempts may find room. It cannot if this process holds everything or
   * is about to get it. More attempts would only split the vote.
   */
  get isWorthAsking(): boolean {
    const isAnyRefused = this.active.some(({ lease, createRefusal }) => !lease && createRefusal);
    return this.active.length < this.capacity || isAnyRefused;
  }

  /** The call for which others wait while the queue is full: the last competitor, or else the last holder. */
  findBlocker(): QueueEntry | undefined {
    if (this.competitors > 0) return this.active.findLast(({ lease }) => lease === undefined);
    return this.active.findLast(({ lease }) => lease !== undefined);
  }

  /** The first of the calls that wait before `entry` that matches. */
  findEarlier(
    entry: QueueEntry,
    matches: (earlier: QueueEntry) => boolean,
  ): QueueEntry | undefined {
    for (const earlier of this.waiting) {
      if (earlier === entry) break;
      if (matches(earlier)) return earlier;
    }
    return undefined;
  }
}
