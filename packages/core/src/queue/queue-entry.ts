import { type RedlockError, ResourceHeldError } from "../base/errors.ts";
import type { Settings } from "../base/settings.ts";
import { getWeight, type Primitive } from "../quorum/primitive.ts";
import type { QueuedLease } from "./held-lock.ts";
import type { Succession } from "./succession.ts";

/** The calls of a queue that have come between two visits to the line on the nodes. */
export interface Arrival {
  /** The ticket that these calls share. It is set at the later visit. */
  ticket?: number;
}

/** Creates the error of a failed attempt, for any resources. */
export type CreateRefusal = (resources: readonly string[]) => RedlockError;

/** What the local queue knows of a call that waits for a lock, competes with other processes for it, or holds it. */
export class QueueEntry {
  readonly primitive: Primitive;
  readonly settings: Settings;
  /** Called when it leaves the queue for good. */
  onLeave: (() => void) | undefined;

  /* Only the queue writes the following fields, except that the call's turn may use `forgetRefusal`. */

  /** Later calls have larger numbers. Undefined unless it has entered the queue, and not left it yet. */
  number: number | undefined;
  /** The queues in which it competes or holds. */
  activeIn: readonly string[] = [];
  lease: QueuedLease | undefined;
  succession: Succession | undefined;
  /** Undefined unless it has come behind another call for its one resource. */
  arrival: Arrival | undefined;
  /** Whether it takes its turn as soon as there is room. */
  isParked = false;
  /** Wakes it when its turn comes. Undefined unless it sleeps. */
  onTurn: (() => void) | undefined;
  /** Whether later calls leave it its resources, although it cannot have all of them yet. */
  reserves = false;
  /** Whether a later call waits because of it. */
  hasBlocked = false;
  /** For its last failed attempt. Undefined until one has failed, and after `forgetRefusal`. */
  createRefusal: CreateRefusal | undefined;

  constructor(primitive: Primitive, settings: Settings) {
    this.primitive = primitive;
    this.settings = settings;
  }

  /** Whether it would not fit even if nobody held the resource. It blocks no other call. */
  get isTooHeavy(): boolean {
    return getWeight(this.primitive) > this.primitive.capacity;
  }

  /** Whether a call without a lease waits for its turn, or has been denied. Otherwise it makes its first attempt. */
  get isKeptWaiting(): boolean {
    return this.activeIn.length === 0 || this.createRefusal !== undefined;
  }

  /** Whether all later calls have to wait while it does: it is heavy, or wants one resource for itself. */
  get blocksLaterCalls(): boolean {
    const { queues, hasSeveralHolders } = this.primitive;
    return hasSeveralHolders ? getWeight(this.primitive) > 1 : queues.length === 1;
  }

  /** Whether this call has entered the queue before `other`, which may not have entered it at all. */
  cameBefore(other: QueueEntry): boolean {
    return (this.number ?? Infinity) < (other.number ?? Infinity);
  }

  /** Whether this call wants no resource that `other` does not want. */
  isWithin(other: QueueEntry): boolean {
    return this.primitive.queues.every((name) => other.primitive.queues.includes(name));
  }

  /** Forgets the last failed attempt, whose error is going out of date. */
  forgetRefusal(): void {
    this.createRefusal = undefined;
  }

  /** The error of this call after it has waited for another one in vain: who has the lock, as far as this process knows. */
  createLocalRefusal(predecessor: QueueEntry): RedlockError {
    const { resources } = this.primitive;
    if (this.isTooHeavy)
      return new ResourceHeldError(resources, [], { state: describeLimit(this.primitive) });
    const { weight = 1 } = predecessor.primitive;
    const isKept = weight > 1 && !predecessor.lease && predecessor.cameBefore(this);
    // If the nodes have not answered that call, the caller has to learn it.
    if (isKept && predecessor.createRefusal?.(resources).code !== "QUORUM_UNREACHABLE") {
      const state = `kept for an earlier call that needs ${weight} permits`;
      return new ResourceHeldError(resources, [], { state });
    }
    // A holder in this process knows best, and then this call's own last attempt.
    const prefersOwnAttempt = !predecessor.lease && this.createRefusal !== undefined;
    const { lease, createRefusal } = prefersOwnAttempt ? this : predecessor;
    const isLocal = lease !== undefined && lease.status() !== "ended";
    if (!isLocal && createRefusal) return createRefusal(resources);
    const owner = lease?.lock.owner;
    return new ResourceHeldError(resources, lease?.lock.claim.votes, {
      // An unsure lease is still in the way, so its time must not read as over.
      remainingMs: isLocal ? Math.max(1, lease.remainingMs()) : lease?.remainingMs(),
      owner,
      isLocal,
      resource: lease && resources.find((name) => predecessor.primitive.resources.includes(name)),
      weight: this.primitive.weight,
    });
  }
}

function describeLimit({ capacity, weight }: Primitive): string {
  const limit = `limited to ${capacity} ${capacity === 1 ? "permit" : "permits"}`;
  if (capacity === 0) return `${limit}: it admits nobody until setPermits raises the limit`;
  return `${limit}, and the call needs ${weight}: raise the limit or lower the weight`;
}
