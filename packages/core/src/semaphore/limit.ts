import { permitBase, permitLine } from "../base/key-names.ts";
import type { LocalQueue } from "../queue/local-queue.ts";
import type { QueueEntry } from "../queue/queue-entry.ts";
import type { CurrentLimit } from "./permit.ts";

/** Ends what a call has begun under the limit that is about to change. */
type Interrupt = () => void;

/** In the order in which they came. */
type Calls = Map<QueueEntry, Interrupt>;

/**
 * The limit of one semaphore object. It knows the calls and leases of that object, so that a change applies to them.
 *
 * Objects with the same name and limit share a queue. A change renames the queue if the object has it to itself, and
 * otherwise moves the calls one by one.
 */
export class Limit implements CurrentLimit {
  readonly name: string;
  permits: number;
  version = 0;
  /** The largest limit so far. Holders may still have its permits. */
  largest: number;
  #queues: readonly [string] | undefined;
  /** Usually there is one `LocalQueue`. In a Worker each call has its own. */
  readonly #calls = new Map<LocalQueue, Calls>();
  /** How to interrupt the calls that have asked the nodes since the last change. */
  readonly #attempted = new Set<Interrupt>();

  constructor(name: string, permits: number) {
    this.name = name;
    this.permits = this.largest = permits;
  }

  /** Computed at its first use, because `Semaphore` checks the name only after it has created this object. */
  get queues(): readonly [string] {
    this.#queues ??= [nameQueue(this.name, this.permits)];
    return this.#queues;
  }

  /** Notes a call for as long as it is in the queue. */
  add(queue: LocalQueue, entry: QueueEntry, interrupt: Interrupt): void {
    const calls: Calls = this.#calls.getOrInsertComputed(queue, () => new Map());
    calls.set(entry, interrupt);
    entry.onLeave = () => {
      this.#attempted.delete(interrupt);
      const wasThere = calls.delete(entry);
      if (wasThere && calls.size === 0) this.#calls.delete(queue);
    };
  }

  /** Notes that a call asks the nodes. It may then stand in the line even after it has lost its turn. */
  noteAttempt(interrupt: Interrupt): void {
    this.#attempted.add(interrupt);
  }

  change(permits: number): void {
    if (permits === this.permits) return;
    const [from] = this.queues;
    const to = nameQueue(this.name, permits);
    // The calls leave their line first, because its name follows the limit.
    this.#interruptCalls();
    this.permits = permits;
    this.largest = Math.max(this.largest, permits);
    this.version++;
    this.#queues = [to];
    for (const [queue, calls] of this.#calls) {
      // All calls of the object are in the old queue, so equal counts mean that it has no others.
      const isAlone = queue.queues.get(from)?.size === calls.size;
      const isNameFree = !queue.queues.has(to);
      if (isAlone && isNameFree) queue.rename(from, to, permits);
      else queue.move([...calls.keys()], from, to);
    }
  }

  /** Interrupts the calls that have attempted, and those whose turn has just come. The others have begun nothing. */
  #interruptCalls(): void {
    const interrupts = new Set(this.#attempted);
    this.#attempted.clear();
    for (const [queue, calls] of this.#calls) {
      for (const entry of queue.queues.get(this.queues[0])?.active ?? []) {
        const interrupt = calls.get(entry);
        if (interrupt) interrupts.add(interrupt);
      }
    }
    for (const interrupt of interrupts) interrupt();
  }
}

/** A queue is named after the limit, so that no call waits behind an object with a smaller one. */
const nameQueue = (name: string, permits: number): string => permitLine(permitBase(name), permits);
