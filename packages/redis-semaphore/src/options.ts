import { randomUUID } from "node:crypto";
import { LONGEST_DELAY_MS, subdivide } from "@redlatch/drop-in";

/** A client of ioredis, or another one with these two methods. */
export interface RedisClient {
  eval(...args: never[]): unknown;
  evalsha(...args: never[]): unknown;
  readonly options?: object;
}

/** Times in milliseconds. */
export interface TimeoutOptions {
  /** After this time without a refresh, others can get the lock. */
  lockTimeout?: number;
  /** How long `acquire` and `tryAcquire` wait for the lock. */
  acquireTimeout?: number;
  /** How often `acquire` and `tryAcquire` attempt to get the lock. */
  acquireAttemptsLimit?: number;
  /** The time between two attempts. */
  retryInterval?: number;
  /** The longest time between two refreshes. With 0, or more than `lockTimeout`, the lock expires. */
  refreshInterval?: number;
}

/** How a holder is named on the servers. */
export interface IdentifierOptions {
  /** @deprecated Use `identifier` and `acquiredExternally: true`. */
  externallyAcquiredIdentifier?: string;
  /** @deprecated Use `identifier`. */
  identifierSuffix?: string;
  /** Names the holder on the servers. Must be unique among holders. The default is a random UUID. */
  identifier?: string;
  /**
   * The lock is held already under this `identifier`: `acquire` takes it over.
   *
   * To free such a lock, take it over with a `lockTimeout` of 0. It then expires after 10 ms.
   */
  acquiredExternally?: true;
}

/** The defaults of all locks. A program may change them. */
export const defaultTimeoutOptions: {
  lockTimeout: number;
  acquireTimeout: number;
  acquireAttemptsLimit: number;
  retryInterval: number;
} = {
  lockTimeout: 10_000,
  acquireTimeout: 10_000,
  acquireAttemptsLimit: Number.POSITIVE_INFINITY,
  retryInterval: 10,
};

/** The longest time between two refreshes, as a part of `lockTimeout`. The rest is for servers that fail meanwhile. */
const REFRESH_AT = 0.5;

/** The default of `refreshInterval`, as a part of `lockTimeout`. */
const DEFAULT_REFRESH_AT = 0.8;

/** All options, with defaults filled in. */
export interface Settings extends Required<TimeoutOptions> {
  /** `lockTimeout` before it was rounded. Only acquiring checks it: taking over and releasing work with 0, too. */
  readonly givenLockTimeout: number;
  readonly identifier: string;
  readonly identifierSuffix: string | undefined;
  /** Whether the program has chosen the identifier, so that other objects and processes may have it, too. */
  readonly isIdentifierChosen: boolean;
  readonly acquiredExternally: boolean;
}

/** Checks the options and fills in the defaults. */
export function resolveOptions(options: TimeoutOptions & IdentifierOptions): Settings {
  const { identifier, acquiredExternally, externallyAcquiredIdentifier, identifierSuffix } =
    options;
  if (identifier !== undefined && (!identifier || typeof identifier !== "string"))
    throw new Error("identifier must be not empty random string");
  if (acquiredExternally && !identifier)
    throw new Error("acquiredExternally=true meanless without custom identifier");
  if (externallyAcquiredIdentifier && (identifier || acquiredExternally))
    throw new Error("Invalid usage. Use custom identifier and acquiredExternally: true");
  const {
    lockTimeout = defaultTimeoutOptions.lockTimeout,
    acquireTimeout = defaultTimeoutOptions.acquireTimeout,
    acquireAttemptsLimit = defaultTimeoutOptions.acquireAttemptsLimit,
    retryInterval = defaultTimeoutOptions.retryInterval,
    refreshInterval = lockTimeout * DEFAULT_REFRESH_AT,
  } = options;
  return {
    // Redis takes whole milliseconds. Programs pass strings, too, from environment variables.
    lockTimeout: toTtlMs(Number(lockTimeout)),
    givenLockTimeout: lockTimeout,
    acquireTimeout: Number(acquireTimeout),
    acquireAttemptsLimit: Number(acquireAttemptsLimit),
    retryInterval: Math.max(0, Number(retryInterval) || 0),
    refreshInterval: toRefreshInterval(Number(refreshInterval), Number(lockTimeout)),
    identifier: identifier || externallyAcquiredIdentifier || createIdentifier(identifierSuffix),
    identifierSuffix,
    isIdentifierChosen: Boolean(identifier || externallyAcquiredIdentifier),
    acquiredExternally: Boolean(acquiredExternally || externallyAcquiredIdentifier),
  };
}

/** Keeps a time within the core's range. The core refuses an endless one, as Redis does. */
const toTtlMs = (ms: number): number =>
  Number.isFinite(ms) ? Math.min(Math.max(10, Math.ceil(ms)), Number.MAX_SAFE_INTEGER) : ms;

function toRefreshInterval(givenMs: number, lockTimeout: number): number {
  const longestMs = lockTimeout * REFRESH_AT;
  // The timer of redis-semaphore overflows, which keeps the lock refreshed.
  if (givenMs > LONGEST_DELAY_MS) return longestMs;
  return givenMs > 0 && givenMs <= lockTimeout ? subdivide(givenMs, longestMs) : givenMs;
}

export const createIdentifier = (suffix: string | undefined): string =>
  suffix ? `${randomUUID()}-${suffix}` : randomUUID();
