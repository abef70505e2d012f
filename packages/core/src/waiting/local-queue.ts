import type { Arrival, Inheritance, QueuedLease, QueueEntry } from "./queue-entry.ts";

/** The calls of this process for one resource. */
interface Queue {
  readonly capacity: number;
  /** Those that hold it or compete for it. */
  readonly active: QueueEntry[];
  /** Those that do not hold it yet, in the order of their calls. */
  readonly waiting: Set<QueueEntry>;
  /** How many compete, and how many may: only one after a refusal, and one more after each success. */
  competing: number;
  width: number;
  /** The calls that have come since the last visit to the line on the nodes. */
  arrival?: Arrival | undefined;
}

const isFull = ({ active, capacity, competing, width }: Queue): boolean =>
  active.length >= capacity || competing >= width;

/** Whether `entry` wants no resource that `other` does not want. */
const isWithin = (entry: QueueEntry, other: QueueEntry): boolean =>
  entry.primitive.queues.every((name) => other.primitive.queues.includes(name));

/** Whether a call wants neither a read lock nor one of a semaphore's permits, of which there may be only one. */
const isPlainLock = ({ primitive }: QueueEntry): boolean =>
  primitive.capacity === 1 && !primitive.narrow;

/**
 * The calls of one Redlock wait in a queue for each resource, first in, first out. While the lock is taken, only the first
 * one competes with other processes.
 *
 * A call that cannot have all its resources yet is passed by calls that want only some of them. It keeps no resource
 * while it waits for another one, which rules out deadlocks.
 */
export class LocalQueue {
  readonly #queues = new Map<string, Queue>();

  /** Puts a call at the end of its queues. */
  enter(entry: QueueEntry): void {
    const { queues } = entry.primitive;
    for (const name of queues) {
      const queue = this.#queue(name, entry);
      if (queues.length === 1 && queue.waiting.size > 0) entry.arrival = queue.arrival ??= {};
      queue.waiting.add(entry);
    }
  }

  /** Gives a ticket to the calls that wait behind `entry` without one. */
  giveTicket({ primitive: { queues } }: QueueEntry, ticket: number): void {
    const queue = queues.length === 1 ? this.#queues.get(queues[0] as string) : undefined;
    if (!queue?.arrival) return;
    queue.arrival.ticket = ticket;
    queue.arrival = undefined;
  }

  /** Whether a call wants this resource and does not hold it yet. */
  hasWaiters(name: string): boolean {
    return (this.#queues.get(name)?.waiting.size ?? 0) > 0;
  }

  /** How many other calls wait in the longest of its queues. */
  countOthers({ primitive }: QueueEntry): number {
    return (
      Math.max(...primitive.queues.map((name) => this.#queues.get(name)?.waiting.size ?? 1)) - 1
    );
  }

  /**
   * Lets a call compete, unless another one comes first. Returns that one.
   *
   * @param isLast - Whether this is the last attempt. It need not respect reservations, and may pass other calls.
   */
  begin(entry: QueueEntry, isLast = false): QueueEntry | undefined {
    // A lease that turns out to have expired makes room. This call is among those that wait for it.
    entry.onTurn = () => {};
    this.findHolder(entry.primitive.queues);
    entry.onTurn = undefined;
    const predecessor = this.#predecessor(entry, isLast);
    if (predecessor && isLast && this.#mayPass(entry)) {
      // The call does not count as a competitor, or a stream of such calls would keep the others from their turn. It
      // leaves its ticket to the calls that came with it.
      entry.arrival = undefined;
      return undefined;
    }
    this.#activate(entry, predecessor ? [] : entry.primitive.queues);
    return predecessor;
  }

  /** Calls `onTurn` when the call may compete. With `reserves`, later calls do not take its resources meanwhile. */
  park(entry: QueueEntry, onTurn: (() => void) | undefined, reserves = false): void {
    entry.onTurn = onTurn;
    entry.reserves = reserves;
    if (!reserves) this.#unblock(entry);
  }

  /** Notes a failed attempt. Returns whether the call goes on competing, or has to wait for an earlier one. */
  fail(entry: QueueEntry, createError: QueueEntry["lastFailure"]): boolean {
    entry.lastFailure = createError;
    const queue = this.#queues.get(entry.activeIn[0] as string);
    if (!queue || queue.capacity === 1) return true;
    const [first] = queue.waiting;
    queue.width = 1;
    if (first !== entry) this.#activate(entry, []);
    return first === entry;
  }

  /** Lets other calls have the resources of a call until its next attempt, except the one for which it waits. */
  pause(entry: QueueEntry, resource: number | undefined): void {
    const { queues } = entry.primitive;
    if (queues.length > 1)
      this.#activate(
        entry,
        queues.filter((_, index) => index === resource),
      );
  }

  /** Notes that a call has a lease. `tryAcquire` and `restore` have not waited. */
  hold(entry: QueueEntry, lease: QueuedLease): void {
    const { queues, capacity } = entry.primitive;
    this.#activate(entry, queues);
    entry.lease = lease;
    for (const name of queues) {
      const queue = this.#queue(name, entry);
      queue.competing--;
      if (!queue.waiting.delete(entry)) continue;
      // The readers that have waited behind this one's ticket go with it.
      const leads = capacity === Infinity && lease.grant.place?.hasWaited;
      queue.width += capacity === Infinity ? Infinity : 1;
      this.#admit(name, leads ? { grant: lease.grant, hasKeys: false } : undefined);
    }
  }

  /** Removes a call that has given up or released its lock. Its heir, if it has one, competes in its place. */
  leave(entry: QueueEntry, heir?: QueueEntry, inheritance?: Inheritance): void {
    const { queues } = entry.primitive;
    for (const name of queues) this.#queues.get(name)?.waiting.delete(entry);
    if (heir?.onTurn) this.#wake(heir, inheritance);
    this.#activate(entry, []);
    this.#unblock(entry);
    for (const name of queues) {
      const queue = this.#queues.get(name);
      if (queue?.active.length === 0 && queue.waiting.size === 0) this.#queues.delete(name);
    }
  }

  /** Returns what a call has inherited, once. */
  takeInheritance(entry: QueueEntry): Inheritance | undefined {
    const { inheritance } = entry;
    entry.inheritance = undefined;
    return inheritance;
  }

  /** The next call, if it waits for nothing but the lock of `holder`. */
  findHeir(holder: QueueEntry): QueueEntry | undefined {
    const { queues, capacity } = holder.primitive;
    for (const next of this.#queues.get(queues[0] as string)?.waiting ?? []) {
      if (isWithin(next, holder) && isWithin(holder, next))
        return capacity < Infinity && next.onTurn && !this.#predecessor(next, false, holder)
          ? next
          : undefined;
      if (next.onTurn && !this.#predecessor(next, false, holder)) break;
    }
    return undefined;
  }

  /** A holder in this process, if it leaves no room in one of these queues. */
  findHolder(names: readonly string[]): QueueEntry | undefined {
    for (const name of names) {
      const queue = this.#queues.get(name);
      if (!queue || queue.active.length - queue.competing < queue.capacity) continue;
      const holder = queue.active.find(({ lease }) => lease);
      if (holder?.lease?.possibleMs()) return holder;
    }
    return undefined;
  }

  /** The call that comes before `entry`: it has one of the same resources, or waits for nothing but these. */
  #predecessor(entry: QueueEntry, isLast = false, leaving?: QueueEntry): QueueEntry | undefined {
    const { queues, capacity } = entry.primitive;
    if (entry.activeIn === queues) return undefined;
    for (const name of queues) {
      const queue = this.#queue(name, entry);
      if (
        !isFull(queue) ||
        entry.activeIn.includes(name) ||
        (leaving?.activeIn.includes(name) && queue.active.length <= capacity)
      )
        continue;
      return queue.active.findLast(({ lease }) => !lease === queue.competing > 0);
    }
    for (const name of capacity === 1 ? queues : []) {
      for (const earlier of this.#queue(name, entry).waiting) {
        if (earlier === entry) break;
        if ((!earlier.reserves || isLast) && !isWithin(earlier, entry)) continue;
        earlier.hasBlocked = true;
        return earlier;
      }
    }
    return undefined;
  }

  /**
   * Whether a call whose time is over asks the nodes although it is not its turn. A call for a permit or a read lock
   * does, unless this process holds all permits or is about to get them. More attempts at once would only split the
   * vote. A call for a lock does if the calls before it hold nothing and need other resources, too, because then the lock
   * may stay free.
   */
  #mayPass(entry: QueueEntry): boolean {
    const { queues, capacity } = entry.primitive;
    if (!isPlainLock(entry)) {
      const { active } = this.#queue(queues[0] as string, entry);
      return (
        active.length < capacity || active.some(({ lease, lastFailure }) => !lease && lastFailure)
      );
    }
    for (const name of queues) {
      const { active, waiting } = this.#queue(name, entry);
      if (active.some((other) => other !== entry && (other.lease || isWithin(other, entry))))
        return false;
      for (const earlier of waiting) {
        if (earlier === entry) break;
        if (isWithin(earlier, entry)) return false;
      }
    }
    return true;
  }

  /** Makes a call compete or hold in these queues and no others. */
  #activate(entry: QueueEntry, names: readonly string[]): void {
    const before = entry.activeIn;
    if (before === names) return;
    entry.activeIn = names;
    for (const name of before) {
      const queue = this.#queue(name, entry);
      queue.active.splice(queue.active.indexOf(entry), 1);
      if (!entry.lease) queue.competing--;
    }
    for (const name of names) {
      const queue = this.#queue(name, entry);
      queue.active.push(entry);
      queue.competing++;
      entry.reserves = false;
    }
    for (const name of before) this.#admit(name);
  }

  #unblock(entry: QueueEntry): void {
    if (!entry.hasBlocked) return;
    entry.hasBlocked = false;
    for (const name of entry.primitive.queues) this.#admit(name);
  }

  /** Lets as many calls compete as there is room for. */
  #admit(name: string, inheritance?: Inheritance): void {
    const queue = this.#queues.get(name);
    if (!queue) return;
    for (const next of queue.waiting) {
      if (isFull(queue) || queue.competing >= queue.waiting.size) return;
      if (next.onTurn && !this.#predecessor(next)) this.#wake(next, inheritance);
    }
  }

  #wake(entry: QueueEntry, inheritance?: Inheritance): void {
    const { onTurn } = entry;
    entry.onTurn = undefined;
    entry.inheritance = inheritance;
    this.#activate(entry, entry.primitive.queues);
    onTurn?.();
  }

  #queue(name: string, { primitive }: QueueEntry): Queue {
    let queue = this.#queues.get(name);
    if (!queue) {
      queue = {
        capacity: primitive.capacity,
        active: [],
        waiting: new Set(),
        competing: 0,
        width: Infinity,
      };
      this.#queues.set(name, queue);
    }
    return queue;
  }
}
