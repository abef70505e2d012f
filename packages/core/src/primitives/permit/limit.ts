import { permitBase, permitLine } from "../../base/key-names.ts";
import type { LocalQueue } from "../../waiting/local-queue.ts";
import type { QueueEntry } from "../../waiting/queue-entry.ts";
import type { CurrentLimit } from "./permit.ts";

/** An object with more calls and leases than this has a backlog, which is too long to move at each change. */
const MOST_MOVED = 32;

let ownQueues = 0;

/** Ends what a call has begun under the limit that is about to change. */
type Interrupt = () => void;

/** In the order in which they came. */
type Calls = Map<QueueEntry, Interrupt>;

/**
 * The limit of one semaphore object. It knows the calls and leases of that object, so that a change applies to them.
 *
 * Objects with the same name and limit share a queue, so a change moves the calls. A backlog moves only once, to a queue
 * of its own, which later changes resize.
 */
export class Limit implements CurrentLimit {
  readonly name: string;
  permits: number;
  version = 0;
  /** The largest limit so far. Holders may still have its permits. */
  largest: number;
  #queues: readonly [string] | undefined;
  #hasOwnQueue = false;
  /** Usually there is one `LocalQueue`. In a Worker each call has its own. */
  readonly #calls = new Map<LocalQueue, Calls>();

  constructor(name: string, permits: number) {
    this.name = name;
    this.permits = this.largest = permits;
  }

  get queues(): readonly [string] {
    this.#queues ??= [this.#nameQueue()];
    return this.#queues;
  }

  /** Notes a call, until it gives up or its lease ends. */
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
    if (this.#hasOwnQueue && this.#hasBacklog) this.#resize(permits);
    else this.#move(permits);
  }

  get #hasBacklog(): boolean {
    return [...this.#calls.values()].some((calls) => calls.size > MOST_MOVED);
  }

  #resize(permits: number): void {
    const [name] = this.queues;
    for (const [queue, calls] of this.#calls) {
      const competitors = queue.queues.get(name)?.listCompetitors() ?? [];
      for (const entry of competitors) {
        const interrupt = calls.get(entry);
        interrupt?.();
      }
    }
    this.#setPermits(permits);
    for (const queue of this.#calls.keys()) queue.resize(name, permits);
  }

  #move(permits: number): void {
    const [from] = this.queues;
    for (const calls of this.#calls.values()) for (const interrupt of calls.values()) interrupt();
    this.#setPermits(permits);
    this.#hasOwnQueue = this.#hasBacklog;
    const to = this.#nameQueue();
    this.#queues = [to];
    for (const [queue, calls] of this.#calls) queue.move([...calls.keys()], from, to);
  }

  #setPermits(permits: number): void {
    this.permits = permits;
    this.largest = Math.max(this.largest, permits);
    this.version++;
  }

  /** A shared queue is named after the limit, so that no call waits behind an object with a smaller one. */
  #nameQueue(): string {
    const base = permitBase(this.name);
    return this.#hasOwnQueue ? `${base}#backlog${ownQueues++}` : permitLine(base, this.permits);
  }
}
