import { permitBase, permitLine } from "../../base/key-names.ts";
import type { LocalQueue } from "../../waiting/local-queue.ts";
import type { QueueEntry } from "../../waiting/queue-entry.ts";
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

  constructor(name: string, permits: number) {
    this.name = name;
    this.permits = this.largest = permits;
  }

  /** The queue is named after the limit, so that no call waits behind an object with a smaller one. */
  get queues(): readonly [string] {
    this.#queues ??= [permitLine(permitBase(this.name), this.permits)];
    return this.#queues;
  }

  /** Notes a call for as long as it is in the queue. */
  add(queue: LocalQueue, entry: QueueEntry, interrupt: Interrupt): void {
    const calls: Calls = this.#calls.get(queue) ?? new Map();
    this.#calls.set(queue, calls);
    calls.set(entry, interrupt);
    entry.onLeave = () => {
      const wasThere = calls.delete(entry);
      if (wasThere && calls.size === 0) this.#calls.delete(queue);
    };
  }

  change(permits: number): void {
    if (permits === this.permits) return;
    const [from] = this.queues;
    const to = permitLine(permitBase(this.name), permits);
    const isAlone = ({ queues }: LocalQueue, calls: Calls): boolean =>
      queues.get(from)?.size === calls.size && !queues.has(to);

    // The calls leave their line first, because its name follows the limit.
    for (const [queue, calls] of this.#calls) {
      const affected = isAlone(queue, calls) ? queue.queues.get(from)?.active : calls.keys();
      for (const entry of affected ?? []) {
        const interrupt = calls.get(entry);
        interrupt?.();
      }
    }
    this.permits = permits;
    this.largest = Math.max(this.largest, permits);
    this.version++;
    this.#queues = [to];
    for (const [queue, calls] of this.#calls) {
      if (isAlone(queue, calls)) queue.rename(from, to, permits);
      else queue.move([...calls.keys()], from, to);
    }
  }
}
