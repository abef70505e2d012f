import { acquire } from "../acquire/acquire.ts";
import { type LockDefaults, type LockKind, NamedLock } from "../api/named-lock.ts";
import type { Redlock } from "../api/redlock.ts";
import { getRedlockState } from "../api/redlock-state.ts";
import { ResourceHeldError } from "../base/errors.ts";
import type { ReleaseOutcome } from "../base/events.ts";
import { normalizeResources } from "../base/validate.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import { inspectReaders, type ReadWriteInspection } from "./inspect-readers.ts";
import { createReader } from "./reader.ts";
import { WriterAnnouncement } from "./writer-announcement.ts";

/**
 * Lets many readers work at the same time, or one writer alone.
 *
 * After a write, readers that are next to each other in the line get the lock together. A reader that waits behind
 * another writer gets it only after that writer. The waiting readers of one `Redlock` are an exception: they all get
 * the lock with the first of them.
 *
 * @example
 * ```ts
 * import { ReadWriteLock, type Redlock } from "@redlatch/core";
 *
 * declare const redlock: Redlock;
 * declare function load(): Promise<string[]>;
 * declare function rebuild(): Promise<void>;
 *
 * const catalogue = new ReadWriteLock(redlock, "catalogue");
 * const items = await catalogue.read.using(() => load());
 * await catalogue.write.using({ ttlMs: 30_000 }, () => rebuild());
 * ```
 */
export class ReadWriteLock<Fencing extends boolean = boolean> {
  readonly name: string;
  /** For readers. Their leases have no fencing token, and cannot be handed over. */
  readonly read: NamedLock<false>;
  /** For writers. It is the lock that `redlock.acquire(name)` acquires. */
  readonly write: NamedLock<Fencing>;
  readonly #redlock: Redlock<Fencing>;

  /**
   * @param name - The same for all clients.
   * @throws TypeError for a wrong name.
   */
  constructor(redlock: Redlock<Fencing>, name: string, defaults?: LockDefaults) {
    this.read = new NamedLock(redlock, name, withHint(name, readers(name)), defaults);
    this.write = new NamedLock(redlock, name, withHint(name, writers(name)), defaults);
    this.name = this.read.name;
    this.#redlock = redlock;
  }

  /**
   * Asks every node who reads or writes, and for how long. Changes no lock, and does not reject if nodes fail.
   *
   * With a `restartGuard`, it stores that guard on nodes that are new or have restarted, as an attempt to lock does.
   * That begins the guard's pause, and those nodes then refuse clients with another guard.
   */
  async inspect(): Promise<ReadWriteInspection> {
    return inspectReaders(getRedlockState(this.#redlock).openInspection(), this.name);
  }

  /**
   * Deletes the lock on all nodes, even if others read or write. For operators. They do not notice before their next
   * extension.
   *
   * Resolves with the answer of a majority: `released`, `expired` (there was no lock) or `unreachable`.
   */
  forceRelease(): Promise<ReleaseOutcome> {
    return this.#redlock.forceRelease(this.name);
  }
}

/** Says so if this Redlock holds the other side of the lock. Readers and writers have separate queues. */
function withHint(name: string, kind: LockKind): LockKind {
  return (engine, settings, policy) => {
    if (policy?.isTry) return kind(engine, settings, policy);
    const amendRefusal = (error: ResourceHeldError): ResourceHeldError => {
      const leases = engine.leases.toArray();
      const isLocal = leases.some(({ lock }) => lock.claim.primitive.resources.includes(name));
      if (!isLocal) return error;
      return new ResourceHeldError(error.resources, error.votes, { ...error, isLocal });
    };
    return kind(engine, settings, { ...policy, amendRefusal });
  };
}

function readers(name: string): LockKind {
  return (engine, settings, policy) =>
    acquire(engine, createReader(name, settings), { ...settings, fencing: false }, policy);
}

function writers(name: string): LockKind {
  return async (engine, settings, policy) => {
    const announcement = new WriterAnnouncement(engine.nodeGroup, settings, name);
    const { holderDelay } = announcement;
    const acquiring = acquire(
      engine,
      new MutexPrimitive(normalizeResources(name), settings),
      settings,
      {
        ...policy,
        holderDelay,
      },
    );
    let leaseState: LeaseState | undefined;
    // So `close` also waits for the withdrawal.
    engine.nodeGroup.background.work.add();
    try {
      leaseState = await acquiring;
      return leaseState;
    } finally {
      announcement.withdraw(leaseState !== undefined);
      engine.nodeGroup.background.work.done();
    }
  };
}
