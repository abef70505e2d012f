import { EventEmitter } from "node:events";
import { removePassword } from "@redlatch/core/internal";
import {
  findHolding,
  HiddenProperties,
  type Holding,
  resolveCallSettings,
  resolveSettings,
  type ScriptClient,
  ServerList,
  toKeys,
} from "@redlatch/drop-in";
import Bluebird from "bluebird";
import type { BluebirdPromise, Disposer } from "./bluebird.ts";
import { LockError } from "./lock-error.ts";
import { acquireKeys, callScript, extendKeys, releaseKeys, toTtlMs } from "./operations.ts";
import { DEFAULTS, type LockOptions, withoutNaN } from "./options.ts";

// A subclass of Redlock may have a client or a password in its own fields.
const hiddenRedlock = new HiddenProperties<{ redlock: Redlock }>("redlock");
// The options of a client contain its password.
const hiddenServers = new HiddenProperties<Pick<Redlock, "servers">>("servers");

/** A lock that is held until `expiration`. */
class Lock {
  // The constructor creates the properties, so that `redlock` is the first.
  declare redlock: Redlock;
  /** All resources. An array, although the type, which is that of `@types/redlock`, says something else. */
  declare resource: string;
  /** What the keys of the lock contain. With it, another process can make a `Lock` to extend or release this one. */
  declare value: string | null;
  /** In milliseconds since the epoch. 0 after the lock was released. */
  declare expiration: number;
  declare attempts: number;
  declare attemptsRemaining: number | undefined;
  #holding: Holding | undefined;

  constructor(
    redlock: Redlock,
    resource: string | string[],
    value: string | null,
    expiration: number,
    attempts: number,
    attemptsRemaining?: number,
  ) {
    hiddenRedlock.define(this, { redlock });
    this.resource = resource as string;
    this.value = value;
    this.expiration = expiration;
    this.attempts = attempts;
    this.attemptsRemaining = attemptsRemaining;
  }

  /**
   * What this process knows of a lock. Not in a WeakMap, which would keep each lock in memory for long.
   *
   * @internal
   */
  static findHolding(lock: Lock): Holding | undefined {
    return #holding in lock ? lock.#holding : undefined;
  }

  /** @internal */
  static setHolding(lock: Lock, holding: Holding): void {
    if (#holding in lock) lock.#holding = holding;
  }

  unlock(callback?: Redlock.Callback<void>): BluebirdPromise<void> {
    return this.redlock.unlock(this, callback);
  }

  /** Extends this lock, and resolves with it. */
  extend(ttl: number, callback?: Redlock.Callback<Lock>): BluebirdPromise<Lock> {
    return this.redlock.extend(this, ttl, callback);
  }
}

/**
 * Locks on one or several independent Redis servers, with the methods of `redlock` 4.
 *
 * Emits `clientError` when a server fails. You need not listen.
 *
 * It differs from the original in these rare cases:
 *
 * - Each attempt to acquire waits for the servers for at most the lock's duration, an extension until the lock expires,
 *   and each attempt to release for the duration, or a second if that is longer. The attempt then fails.
 * - If the servers that answer disagree, an attempt releases its keys after a second and asks again, so that one of
 *   several competing clients can win without a slow server.
 * - A server that has timed out three times in a row gets only a few commands until it answers again, unless the others
 *   are too few. Each attempt still emits `clientError` for it. The number of these events differs from the original's.
 * - If you retry a release, the servers that have already deleted the keys count towards its majority.
 * - If you release a lock while it is being extended, and the release succeeds, `extend` resolves with an `expiration`
 *   of 0.
 * - Errors about wrong arguments have different messages, and the JSON of a `Redlock` has only its settings.
 */
export class Redlock extends EventEmitter {
  // Otherwise it would depend on the build.
  static override readonly name: string = "Redlock";
  static readonly Lock: typeof Lock = Lock;
  static readonly LockError: typeof LockError = LockError;
  driftFactor: number;
  retryCount: number;
  retryDelay: number;
  retryJitter: number;
  declare servers: Redlock.CompatibleRedisClient[];

  constructor(clients: Redlock.CompatibleRedisClient[], options?: Redlock.Options | null) {
    super();
    if (clients.length === 0) throw new Error("Redlock needs at least one Redis client.");
    const { lockScript, unlockScript, extendScript } = options ?? {};
    if (lockScript || unlockScript || extendScript)
      throw new Error("@redlatch/redlock-4 does not support custom scripts.");
    const settings = resolveSettings(DEFAULTS, options);
    this.driftFactor = settings.driftFactor;
    this.retryCount = settings.retryCount;
    this.retryDelay = settings.retryDelay;
    this.retryJitter = settings.retryJitter;
    hiddenServers.define(this, { servers: clients });
    const onFailure = (error: Error): void => void this.emit("clientError", error);
    ServerList.attach(this, clients as ScriptClient[], callScript, onFailure);
  }

  /**
   * The JSON of a lock contains its Redlock, and must not contain a password.
   *
   * @internal
   */
  toJSON(): object {
    const { driftFactor, retryCount, retryDelay, retryJitter } = this;
    return { driftFactor, retryCount, retryDelay, retryJitter };
  }

  /**
   * Waits for unanswered commands, for up to a second, and then quits all clients. Resolves with an array of their
   * replies, although the type, which is that of `@types/redlock`, says something else.
   */
  quit(callback?: Redlock.Callback<void>): BluebirdPromise<void> {
    const closed = currentServers(this).close();
    const replies = closed
      .then(() => Promise.all(this.servers.map(quitClient)))
      .catch((error) => Promise.reject(removePassword(error)));
    return settle(replies as Promise<never>, callback);
  }

  // No method calls its synonym: a subclass may override one of them and call the other.

  /**
   * Locks all resources together for `ttl` milliseconds. Rejects with a LockError if all attempts fail, and with a
   * RangeError if `ttl` is 0 or less.
   */
  lock(
    resource: string | string[],
    ttl: number,
    callback?: Redlock.Callback<Lock>,
  ): BluebirdPromise<Lock> {
    return settle(acquire(this, resource, ttl), callback);
  }

  /** The same as `lock`. */
  acquire(
    resource: string | string[],
    ttl: number,
    callback?: Redlock.Callback<Lock>,
  ): BluebirdPromise<Lock> {
    return settle(acquire(this, resource, ttl), callback);
  }

  /** Like `lock`, with options for this call. */
  lockWithOptions(
    resource: string | string[],
    ttl: number,
    options: LockOptions,
    callback?: Redlock.Callback<Lock>,
  ): BluebirdPromise<Lock> {
    return settle(acquire(this, resource, ttl, options), callback ?? options);
  }

  /** The same as `lockWithOptions`. */
  acquireWithOptions(
    resource: string | string[],
    ttl: number,
    options: LockOptions,
    callback?: Redlock.Callback<Lock>,
  ): BluebirdPromise<Lock> {
    return settle(acquire(this, resource, ttl, options), callback ?? options);
  }

  /** A lock for `Bluebird.using`, which releases it. `errorHandler` receives the error if that fails. */
  disposer(
    resource: string | string[],
    ttl: number,
    errorHandler?: Redlock.Callback<void>,
  ): Disposer<Lock> {
    const unlock = (lock: Lock) => lock.unlock().catch(errorHandler || (() => {}));
    return settle(acquire(this, resource, ttl)).disposer(unlock);
  }

  /** Releases a lock. Rejects with a LockError unless a majority of the servers confirms that it was still held. */
  unlock(lock: Lock, callback?: Redlock.Callback<void>): BluebirdPromise<void> {
    return settle(release(this, lock), callback);
  }

  /** The same as `unlock`. */
  release(lock: Lock, callback?: Redlock.Callback<void>): BluebirdPromise<void> {
    return settle(release(this, lock), callback);
  }

  /**
   * Makes a lock last for `ttl` milliseconds from now, unless it lasts longer already. Resolves with the same lock.
   * Rejects with a LockError if it has expired or cannot be extended.
   */
  extend(lock: Lock, ttl: number, callback?: Redlock.Callback<Lock>): BluebirdPromise<Lock> {
    return settle(extend(this, lock, ttl), callback);
  }
}

async function acquire(
  redlock: Redlock,
  resource: string | string[],
  ttl: number,
  options?: LockOptions,
): Promise<Lock> {
  const resources = toArray(resource);
  const settings = resolveCallSettings(DEFAULTS, redlock, withoutNaN(options));
  const { retryCount } = settings;
  // A lock on nothing is always free.
  if (resources.length === 0)
    return new Lock(redlock, resources, "", Date.now() + toTtlMs(ttl), 1, retryCount - 1);
  const { holding, attempts } = await acquireKeys(
    currentServers(redlock),
    resources,
    ttl,
    settings,
  );
  const { value, expiration } = holding;
  const lock = new Lock(redlock, resources, value, expiration, attempts, retryCount - attempts);
  Lock.setHolding(lock, holding);
  return lock;
}

async function extend(redlock: Redlock, lock: Lock, ttl: number): Promise<Lock> {
  if (lock.expiration < Date.now()) {
    const message = `Cannot extend lock on resource "${lock.resource}" because the lock has already expired.`;
    throw new LockError(message, 0);
  }
  if (lock.resource.length === 0) {
    lock.expiration = Date.now() + toTtlMs(ttl);
    return lock;
  }
  const holding = currentHolding(redlock, lock);
  await extendKeys(holding, lock.resource, ttl, resolveCallSettings(DEFAULTS, redlock));
  lock.expiration = holding.expiration;
  return lock;
}

async function release(redlock: Redlock, lock: Lock): Promise<void> {
  const holding = currentHolding(redlock, lock);
  lock.expiration = 0;
  if (holding.keys.length > 0) await releaseKeys(holding, lock.resource);
}

const toArray = (resource: string | string[]): string[] =>
  Array.isArray(resource) ? [...resource] : [resource];

const currentServers = (redlock: Redlock): ServerList =>
  ServerList.of(redlock, redlock.servers as ScriptClient[]);

function currentHolding(redlock: Redlock, lock: Lock): Holding {
  const { resource, value, expiration } = lock;
  const fields = { keys: toKeys(toArray(resource)), value: `${value}`, expiration };
  const holding = findHolding(Lock.findHolding(lock), currentServers(redlock), fields);
  Lock.setHolding(lock, holding);
  return holding;
}

/** Passes a result to a promise of Bluebird, and to `callback` if that is a function. */
const settle = <Value>(result: Promise<Value>, callback?: object): BluebirdPromise<Value> =>
  Bluebird.resolve(result).asCallback(callback as Redlock.Callback<Value>);

const quitClient = (client: Redlock.CompatibleRedisClient): unknown =>
  (client as { quit?(): unknown }).quit?.();

/** The types, by the names that they have in `@types/redlock`. */
export declare namespace Redlock {
  type Lock = InstanceType<typeof Redlock.Lock>;
  type LockError = InstanceType<typeof Redlock.LockError>;

  /** Receives the result of a call, which also returns a promise. */
  // biome-ignore lint/suspicious/noExplicitAny: programs declare other types for the error.
  type Callback<Value> = (error: any, value?: Value) => void;

  /** A client of ioredis, or of `redis` 2 or 3. */
  interface CompatibleRedisClient {
    eval(...args: never[]): unknown;
  }

  /** Options of the constructor. Custom scripts are refused. */
  interface Options extends LockOptions {
    lockScript?: ScriptOption;
    unlockScript?: ScriptOption;
    extendScript?: ScriptOption;
  }
}

type ScriptOption = ((script: string) => string) | string | undefined;
