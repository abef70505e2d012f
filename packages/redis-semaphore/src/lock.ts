import { HiddenField } from "@redlatch/drop-in";
import { type LostLockError, TimeoutError } from "./errors.ts";
import { Locker, type LockKind } from "./locker.ts";
import { type IdentifierOptions, resolveOptions, type TimeoutOptions } from "./options.ts";

/** Called with the lock as `this`. */
export type LockLostCallback = (this: Lock, error: LostLockError) => void;

export interface LockOptions extends TimeoutOptions, IdentifierOptions {
  /** Called when the lock is lost while it is refreshed. The default throws, which is an unhandled rejection. */
  onLockLost?: LockLostCallback;
}

const locker = new HiddenField<Locker>();

/** The methods of all locks. */
export abstract class Lock {
  /** @internal */
  constructor(kind: LockKind, options: LockOptions = {}) {
    const { onLockLost = throwLoss } = options;
    const settings = resolveOptions(options);
    locker.set(this, new Locker(kind, settings, (error) => onLockLost.call(this, error)));
  }

  /**
   * Names this holder on the servers.
   *
   * If Redis has not confirmed a release, the object takes a new identifier at its next `acquire`. The identifier stays
   * the same if you set or read it, if another task holds or is acquiring a lock with it, and in the immediate retries
   * after a split vote. If the identifier stays the same, the object sends a server nothing new until that server has
   * answered the release, for up to `lockTimeout`. The Redlock classes lock on the other servers meanwhile.
   */
  get identifier(): string {
    return locker.get(this).readIdentifier();
  }

  /** Whether the lock was acquired, and neither released nor lost since. */
  get isAcquired(): boolean {
    return locker.get(this).isAcquired;
  }

  /**
   * Waits until the lock is acquired.
   *
   * Each attempt waits for the servers for at most `lockTimeout`. If the servers that answer disagree, it releases its
   * keys after a second and asks again. The Redlock classes also add a random delay to `retryInterval`. If a lock that
   * will be refreshed arrives with less than a quarter of `lockTimeout` left, it is refreshed first. If that fails, the
   * attempt has failed.
   *
   * A semaphore on several servers takes a second round trip, to check its limit. So does a mutex if another attempt or
   * lock could have the same identifier: if you set `identifier`, if you read it before the call, or if tasks use one
   * object concurrently.
   *
   * @throws TimeoutError after `acquireTimeout` or `acquireAttemptsLimit`.
   * @throws RangeError if `lockTimeout` is 0 or less, unless the lock is taken over with `acquiredExternally`.
   * @throws the signal's reason when it aborts.
   * @throws the driver's error if the only server cannot be reached.
   */
  async acquire(signal?: AbortSignal): Promise<void> {
    if (await this.tryAcquire(signal)) return;
    const { name, kind } = locker.get(this);
    throw new TimeoutError(`Acquire ${name} ${kind.key} timeout`);
  }

  /** Does the same as `acquire`, but resolves with false instead of throwing a TimeoutError. */
  async tryAcquire(signal?: AbortSignal): Promise<boolean> {
    return await locker.get(this).tryAcquire(signal);
  }

  /**
   * Releases the lock if it is still held.
   *
   * It waits for slow servers for `lockTimeout`, or a second if that is longer, and then resolves. If the single client
   * of a `Mutex`, `Semaphore` or `MultiSemaphore` is reconnecting or has a `commandTimeout`, it waits up to a minute
   * longer, and rejects unless the server answers.
   *
   * @throws the driver's error if the only server cannot be reached. Then the lock can be released again.
   */
  async release(): Promise<void> {
    await locker.get(this).release();
  }

  /** Lets the lock expire after `lockTimeout`. */
  stopRefresh(): void {
    locker.get(this).stopRefresh();
  }
}

function throwLoss(error: LostLockError): never {
  throw error;
}
