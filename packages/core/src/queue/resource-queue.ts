import { getWeight } from "../quorum/primitive.ts";
import { HeavyCalls, mergeInOrder } from "./heavy-calls.ts";
import type { Arrival, QueueEntry } from "./queue-entry.ts";
import type { AttemptRecord } from "./shared-attempts.ts";

const NO_CALLS: ReadonlySet<QueueEntry> = new Set();

/** The calls of this process for one resource. Only `LocalQueue` changes it. */
export class ResourceQueue {
  /** How many of the active calls compete. */
  competitors = 0;
  /** How many may compete: only one after a failed attempt, and one more after each success. */
  maxCompetitors: number = Infinity;
  /** The calls that have come since the last visit to the line on the nodes. */
  arrival: Arrival | undefined;
  /** Only for permits and read locks. */
  attempts: AttemptRecord | undefined;
  /** How many holders of weight 1 there can be. */
  #capacity: number;
  #active: QueueEntry[] = [];
  /** The waiting calls with a weight of 1, and the others. Undefined without any, which saves a held lock 150 bytes. */
  #light: Set<QueueEntry> | undefined;
  #heavy: HeavyCalls | undefined;
  /** The weights of all active calls, and of the holders among them. */
  #activeWeight = 0;
  #heldWeight = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /** The calls that hold the resource or compete for it. */
  get active(): readonly QueueEntry[] {
    return this.#active;
  }

  /** How many calls wait, compete or hold. */
  get size(): number {
    const holders = this.active.length - this.competitors;
    return holders + (this.#light?.size ?? 0) + (this.#heavy?.countUpTo(Infinity) ?? 0);
  }

  get isEmpty(): boolean {
    return this.active.length === 0 && !this.#light && !this.#heavy;
  }

  /** The calls that do not hold the resource yet, in the order in which they came. Heavy ones count only if they fit. */
  get waiting(): Iterable<QueueEntry> {
    const light = this.#light ?? NO_CALLS;
    if (!this.#heavy) return light;
    return mergeInOrder([light, ...this.#heavy.listUpTo(this.#capacity)]);
  }

  get waitingCount(): number {
    return (this.#light?.size ?? 0) + (this.#heavy?.countUpTo(this.#capacity) ?? 0);
  }

  addWaiting(entry: QueueEntry): void {
    if (getWeight(entry.primitive) === 1) {
      this.#light ??= new Set();
      this.#light.add(entry);
      return;
    }
    this.#heavy ??= new HeavyCalls();
    this.#heavy.add(entry);
  }

  /** Returns whether the call has waited. */
  deleteWaiting(entry: QueueEntry): boolean {
    const calls = getWeight(entry.primitive) === 1 ? this.#light : this.#heavy;
    const hasWaited = calls?.delete(entry) ?? false;
    if (this.#light?.size === 0) this.#light = undefined;
    if (this.#heavy?.isEmpty) this.#heavy = undefined;
    return hasWaited;
  }

  /** Changes the capacity, and forgets what attempts have found under the old one. */
  resize(capacity: number): void {
    this.#capacity = capacity;
    this.maxCompetitors = Infinity;
    this.attempts = undefined;
  }

  /** Adds a call to the active ones, as a competitor. */
  activate(entry: QueueEntry): void {
    // The first `push` would reserve room for 17 calls. The literal is copied for the same reason as in `shortLived`.
    if (this.#active.length === 0) this.#active = [entry].slice();
    else this.#active.push(entry);
    this.competitors++;
    this.#activeWeight += getWeight(entry.primitive);
  }

  /** Notes that a competitor has become a holder. */
  noteHolder(entry: QueueEntry): void {
    this.competitors--;
    this.#heldWeight += getWeight(entry.primitive);
  }

  deactivate(entry: QueueEntry): void {
    const weight = getWeight(entry.primitive);
    this.#active.splice(this.#active.indexOf(entry), 1);
    this.#activeWeight -= weight;
    if (entry.lease) this.#heldWeight -= weight;
    else this.competitors--;
  }

  /** Whether the active calls leave this much of the capacity. */
  hasRoom(weight: number): boolean {
    return this.#activeWeight + weight <= this.#capacity;
  }

  /** Whether no further call of this weight may compete. */
  isFull(weight: number): boolean {
    return !this.hasRoom(weight) || this.competitors >= this.maxCompetitors;
  }

  /** Whether calls of this process hold so much of the resource that this weight does not fit. */
  isHeld(weight: number): boolean {
    return this.#heldWeight + weight > this.#capacity;
  }

  /**
   * Whether a call that shares attempts makes its last one out of turn. It does not if this process holds everything or is
   * about to get it, because more attempts would only split the vote. Nor does it take the room of a heavy call.
   */
  isWorthAsking(entry: QueueEntry): boolean {
    const weight = getWeight(entry.primitive);
    if (this.isHeld(weight) || this.findHeavyBefore(entry)) return false;
    const hasAnyFailed = this.active.some(({ lease, createRefusal }) => !lease && createRefusal);
    return this.hasRoom(weight) || hasAnyFailed;
  }

  /** The oldest holder, if the holders leave no room for this weight. */
  findHolder(weight: number): QueueEntry | undefined {
    if (!this.isHeld(weight)) return undefined;
    return this.active.find(({ lease }) => lease !== undefined);
  }

  /** The call for which others wait while the queue is full: the last competitor, or else the last holder. */
  findBlocker(): QueueEntry | undefined {
    if (this.competitors > 0) return this.active.findLast(({ lease }) => lease === undefined);
    return this.active.findLast(({ lease }) => lease !== undefined);
  }

  /** The first heavy call that has come before `entry` and is kept waiting. Lighter calls could pass it forever. */
  findHeavyBefore(entry: QueueEntry): QueueEntry | undefined {
    return this.#heavy?.findKeptWaitingBefore(entry, this.#capacity);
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
