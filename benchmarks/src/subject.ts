/** Releases the lock. Resolves when the library reports that it is done. */
export type Release = () => Promise<unknown>;

/** The settings of a subject. */
export interface Terms {
  readonly ttlMs: number;
  /** How long an acquisition may wait for a held lock. By default the library decides. */
  readonly waitMs?: number;
  /** For libraries that poll: the interval instead of their default. */
  readonly pollMs?: number;
}

/** Shows whether the library has reported the loss of a lock. */
export type LossSignal = Pick<AbortSignal, "aborted">;

/** A subject with open connections. */
export interface Locker {
  /**
   * Resolves when the lock is acquired, and rejects if the library gives up. It may do neither, so callers need a time
   * limit.
   */
  acquire(key: string): Promise<Release>;
  /** Holds the lock until the work ends. Only for libraries that extend it by themselves. */
  using?(key: string, work: (signal: LossSignal) => Promise<void>): Promise<unknown>;
  /** Closes the connections, whatever they are waiting for. */
  close(): Promise<void> | void;
}

/** What is measured: a library with a driver, or commands without a library. */
export interface Subject {
  /** The unique name in the tables. */
  readonly name: string;
  readonly driver: "ioredis" | "node-redis";
  readonly kind: "redlatch" | "peer" | "raw";
  /** The most servers that it can use. */
  readonly maxNodes: number;
  /** Returns the default time between two extensions. Only for libraries that extend a lock by themselves. */
  extensionPeriodMs?(ttlMs: number): number;
  /** Opens its own connections to the servers. Resolves when all of them are open. */
  open(urls: readonly string[], terms: Terms): Promise<Locker>;
}

/** Returns the subjects that can use this many servers. */
export const selectForServers = (subjects: readonly Subject[], servers: number): Subject[] =>
  subjects.filter(({ maxNodes }) => maxNodes >= servers);
