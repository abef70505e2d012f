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

  /** Names this holder on the servers. */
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
