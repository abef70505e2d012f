import { getWeight } from "../quorum/primitive.ts";
import type { QueuedLease } from "./held-lock.ts";
import { findPredecessor, mayPass, type Queues } from "./precedence.ts";
import type { CreateRefusal, QueueEntry } from "./queue-entry.ts";
import { ResourceQueue } from "./resource-queue.ts";
import type { AttemptRecord } from "./shared-attempts.ts";
import type { Succession } from "./succession.ts";

/**
 * How many tickets a batch of calls skips after its first call. That leaves room for earlier calls in the holder's
 * process, which draw their ticket only after its release (packages/core/decisions/local-queue.md).
 */
const SKIPPED_TICKETS = 8;

/**
 * The calls of one Redlock wait in a queue for each resource, first in, first out. While the lock is taken, only the first
 * one competes with other processes. A call uses this class through its `Turn`, and a semaphore through its `Limit`.
 * `precedence.ts` has the rules.
 */
export class LocalQueue {
  readonly #queues = new Map<string, ResourceQueue>();
  #calls = 0;

  get queues(): Queues {
    return this.#queues;
  }

  /** Puts a call at the end of its queues. */
  enter(entry: QueueEntry): void {
    const { queues } = entry.primitive;
    entry.number = this.#calls++;
    for (const name of queues) {
      const queue = this.#queue(name, entry);
      if (queues.length === 1 && queue.waitingCount > 0) {
        queue.arrival ??= {};
        entry.arrival ??= queue.arrival;
      }
      queue.addWaiting(entry);
    }
  }

  /** What the calls in the queue of `entry` know of each other's attempts. */
  getAttemptRecord(entry: QueueEntry): AttemptRecord {
    // A call that is too heavy has its own error, which names the limit.
    if (entry.isTooHeavy) return {};
    const queue = this.#queue(entry.primitive.queues[0] as string, entry);
    queue.attempts ??= {};
    return queue.attempts;
  }

  /** Gives a ticket to the calls that wait behind `entry` without one. */
  giveTicket(entry: QueueEntry, ticket: number): void {
    const { queues } = entry.primitive;
    const queue = queues.length === 1 ? this.#queues.get(queues[0] as string) : undefined;
    if (!queue?.arrival) return;
    const isFirstOfBatch = entry.arrival === undefined;
    queue.arrival.ticket = isFirstOfBatch ? ticket + SKIPPED_TICKETS : ticket;
    queue.arrival = undefined;
  }

  /** Whether a call wants this resource and does not hold it yet. */
  hasWaiters(name: string): boolean {
    return (this.#queues.get(name)?.waitingCount ?? 0) > 0;
  }

  /** How many other calls wait in the longest of its queues. */
  countOthers({ primitive }: QueueEntry): number {
    const lengths = primitive.queues.map((name) => this.#queues.get(name)?.waitingCount ?? 1);
    return Math.max(1, ...lengths) - 1;
  }

  /**
   * Lets a call compete, unless another one comes first. Returns that one.
   *
   * @param isLast - Whether this is the last attempt. It need not respect reservations, and may pass other calls.
   */
  begin(entry: QueueEntry, isLast = false): QueueEntry | undefined {
    this.#takeRoomOfExpiredHolders(entry);
    const predecessor = findPredecessor(this.#queues, entry, isLast);
    if (predecessor && isLast && mayPass(this.#queues, entry)) {
      // The call does not count as a competitor, or a stream of such calls would keep the others from their turn. It
      // leaves its ticket to the calls that came with it.
      entry.arrival = undefined;
      return undefined;
    }
    this.#activate(entry, predecessor ? [] : entry.primitive.queues);
    return predecessor;
  }

  /** Lets the holders in the way of a call expire if their deadline has passed. Their timers may be late. */
  expireHolders({ primitive }: QueueEntry): void {
    for (const name of primitive.queues) {
      const lease = this.#queues.get(name)?.findHolder(getWeight(primitive))?.lease;
      if (lease?.status() === "ended") lease.expire();
    }
  }

  /** Calls `onTurn` when the call may compete. With `reserves`, later calls do not take its resources meanwhile. */
  park(entry: QueueEntry, onTurn: (() => void) | undefined, reserves = false): void {
    entry.onTurn = onTurn;
    entry.isParked = onTurn !== undefined;
    entry.reserves = reserves;
    if (!reserves) this.#unblock(entry);
  }

  /** Notes a failed attempt. Returns whether the call goes on competing, or has to wait for an earlier one. */
  fail(entry: QueueEntry, createRefusal: CreateRefusal): boolean {
    entry.createRefusal = createRefusal;
    const queue = this.#queues.get(entry.activeIn[0] as string);
    if (!queue || !entry.primitive.hasSeveralHolders) return true;
    // The semaphore is full, or a writer has the lock. One call is enough to find out when that ends.
    queue.maxCompetitors = 1;
    const [first] = queue.waiting;
    if (first !== entry) this.#activate(entry, []);
    return first === entry;
  }

  /** Lets other calls have the resources of a call until its next attempt, except the one for which it waits. */
  yieldResources(entry: QueueEntry, resource: number | undefined): void {
    const { queues } = entry.primitive;
    if (queues.length === 1) return;
    const kept = queues.filter((_, index) => index === resource);
    this.#activate(entry, kept);
  }

  /**
   * Notes that a call has a lease. `tryAcquire` and `restore` have not waited.
   *
   * @param succession - What the calls get that may compete now.
   */
  hold(entry: QueueEntry, lease: QueuedLease, succession: Succession | undefined): void {
    const { queues, isReader } = entry.primitive;
    this.#activate(entry, queues);
    entry.lease = lease;
    for (const name of queues) {
      const queue = this.#queue(name, entry);
      queue.noteHolder(entry);
      const hasWaited = queue.deleteWaiting(entry);
      if (!hasWaited) continue;
      // Where one reader has got in, all can.
      queue.maxCompetitors = isReader ? Infinity : queue.maxCompetitors + 1;
      this.#admit(name, succession);
    }
  }

  /** Removes a call that has given up or released its lock. Its successor, if it has one, competes in its place. */
  leave(entry: QueueEntry, successor?: QueueEntry, succession?: Succession): void {
    const { queues } = entry.primitive;
    entry.number = undefined;
    for (const name of queues) this.#queues.get(name)?.deleteWaiting(entry);
    if (successor?.isParked) this.#wake(successor, succession);
    this.#activate(entry, []);
    this.#unblock(entry);
    for (const name of queues) this.#deleteIfEmpty(name);
    entry.onLeave?.();
  }

  /** Moves calls and holders from the queue `from` to the end of `to`, which their primitives name by now. */
  move(entries: readonly QueueEntry[], from: string, to: string): void {
    const queue = this.#queues.get(from);
    if (!queue) return;
    const active = entries.filter(({ activeIn }) => activeIn.length > 0);
    for (const entry of entries) {
      const hasWaited = queue.deleteWaiting(entry);
      // A call keeps the ticket that has been drawn for it.
      if (!entry.arrival?.ticket) entry.arrival = undefined;
      if (hasWaited) this.enter(entry);
    }
    this.#reactivate(queue, active);
    this.#admit(from);
    this.#admit(to);
    this.#deleteIfEmpty(from);
  }

  /** Gives a queue an unused name and another capacity, without visiting the calls that go on waiting. */
  rename(from: string, to: string, capacity: number): void {
    const queue = this.#queues.get(from) as ResourceQueue;
    this.#queues.delete(from);
    this.#queues.set(to, queue);
    queue.resize(capacity);
    this.#reactivate(queue, [...queue.active]);
    this.#admit(to);
  }

  /** Lets a competitor wait for its turn again. */
  stepBack(entry: QueueEntry): void {
    this.#activate(entry, []);
  }

  /** Moves the latest call that has come before `entry` to the front of its queue, or else the latest of all. */
  moveNewestToFront(entry: QueueEntry): void {
    const queue = this.#queue(entry.primitive.queues[0] as string, entry);
    const all = [...queue.waiting];
    const first = all.findLast((other) => other.cameBefore(entry)) ?? all.at(-1);
    for (const other of all) {
      if (other === first) continue;
      queue.deleteWaiting(other);
      queue.addWaiting(other);
    }
  }

  /** Returns what a call has got from the task before it, once. */
  takeSuccession(entry: QueueEntry): Succession | undefined {
    const { succession } = entry;
    entry.succession = undefined;
    return succession;
  }

  /** Parks a call while holders expire, so that later calls do not take the room that these leave. */
  #takeRoomOfExpiredHolders(entry: QueueEntry): void {
    entry.onTurn = undefined;
    entry.isParked = true;
    this.expireHolders(entry);
    entry.isParked = false;
  }

  /** Makes a call compete or hold in these queues and no others. */
  #activate(entry: QueueEntry, names: readonly string[]): void {
    const before = entry.activeIn;
    if (before === names) return;
    entry.activeIn = names;
    for (const name of before) this.#queue(name, entry).deactivate(entry);
    for (const name of names) {
      this.#queue(name, entry).activate(entry);
      entry.reserves = false;
    }
    for (const name of before) this.#admit(name);
  }

  /** Takes active calls out of `queue`, and gives them room anew: all holders, and then the competitors that fit. */
  #reactivate(queue: ResourceQueue, entries: readonly QueueEntry[]): void {
    for (const entry of entries) {
      queue.deactivate(entry);
      entry.activeIn = [];
      entry.createRefusal = undefined;
    }
    for (const holder of entries.filter(({ lease }) => lease)) {
      const { queues } = holder.primitive;
      this.#activate(holder, queues);
      for (const name of queues) this.#queue(name, holder).noteHolder(holder);
    }
    for (const competitor of entries.filter(({ lease }) => !lease)) {
      const predecessor = findPredecessor(this.#queues, competitor);
      if (!predecessor) this.#activate(competitor, competitor.primitive.queues);
    }
  }

  /** Admits the calls that have waited because of `entry`. */
  #unblock(entry: QueueEntry): void {
    if (!entry.hasBlocked) return;
    entry.hasBlocked = false;
    for (const name of entry.primitive.queues) this.#admit(name);
  }

  /** Lets as many calls compete as there is room for. */
  #admit(name: string, succession?: Succession): void {
    const queue = this.#queues.get(name);
    if (!queue) return;
    for (const next of queue.waiting) {
      if (queue.isFull(1) || queue.competitors >= queue.waitingCount) return;
      if (next.isParked && !findPredecessor(this.#queues, next)) this.#wake(next, succession);
      if (next.blocksLaterCalls && next.isKeptWaiting) {
        next.hasBlocked = true;
        return;
      }
    }
  }

  #wake(entry: QueueEntry, succession?: Succession): void {
    const { onTurn } = entry;
    entry.onTurn = undefined;
    entry.isParked = false;
    entry.succession = succession;
    this.#activate(entry, entry.primitive.queues);
    onTurn?.();
  }

  #deleteIfEmpty(name: string): void {
    if (this.#queues.get(name)?.isEmpty) this.#queues.delete(name);
  }

  /** The queue with this name. It is created for `entry` if there is none. */
  #queue(name: string, { primitive }: QueueEntry): ResourceQueue {
    return this.#queues.getOrInsertComputed(name, () => new ResourceQueue(primitive.capacity));
  }
}
