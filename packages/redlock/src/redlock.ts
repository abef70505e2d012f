import { EventEmitter } from "node:events";
import { describeLazyValue, removePassword } from "@redlatch/core/internal";
import {
  type CallScript,
  checkDuration,
  chooseSetting,
  findHolding,
  HiddenProperties,
  Holding,
  resolveCallSettings,
  resolveSettings,
  ServerList,
  toCoreSettings,
  toKeys,
} from "@redlatch/drop-in";
import { ExecutionError } from "./errors.ts";
import { execute } from "./execute.ts";
import { type RedlockAbortSignal, Renewal } from "./renewal.ts";
import { DEFAULTS, type Settings } from "./settings.ts";
import type { Client, ExecutionResult, ExecutionStats, ScriptClient } from "./stats.ts";
import { warnOfIgnoredRoutine, warnOfString } from "./warnings.ts";

/** The shortest duration of a lock, in milliseconds. */
const SHORTEST_MS = 10;

const callScript: CallScript = (client, method, script, keyCount, args) =>
  client[method](script, keyCount, args);

// A subclass of Redlock may have a client or a password in its own fields.
const hiddenRedlock = new HiddenProperties<{ redlock: Redlock }>("redlock");
// The options of a client contain its password.
const hiddenClients = new HiddenProperties<{ clients: Set<Client> }>("clients");

/** What `using` runs under the lock. */
type Routine<Value> = (signal: RedlockAbortSignal) => Promise<Value>;

/** A lock that is held until `expiration`. */
export class Lock {
  // The constructor creates the properties, so that `redlock` is the first.
  declare readonly redlock: Redlock;
  declare readonly resources: string[];
  /** What the keys of the lock contain. With it, another process can make a `Lock` to extend or release this one. */
  declare readonly value: string;
  declare readonly attempts: ReadonlyArray<Promise<ExecutionStats>>;
  /** In milliseconds since the epoch. 0 after the lock was released or extended. */
  declare expiration: number;
  #holding: Holding | undefined;

  constructor(
    redlock: Redlock,
    resources: string[],
    value: string,
    attempts: ReadonlyArray<Promise<ExecutionStats>>,
    expiration: number,
  ) {
    hiddenRedlock.define(this, { redlock });
    this.resources = resources;
    this.value = value;
    this.attempts = attempts;
    this.expiration = expiration;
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

  async release(): Promise<ExecutionResult> {
    return this.redlock.release(this);
  }

  /** Resolves with a new lock that replaces this one. */
  async extend(duration: number): Promise<Lock> {
    return this.redlock.extend(this, duration);
  }
}

/**
 * Locks on one or several independent Redis servers, with the methods of `redlock` 5.
 *
 * Emits `error` for each server that refuses or fails. You need not listen.
 *
 * It differs from the original in these rare cases:
 *
 * - Each attempt to acquire waits for the servers for at most the lock's duration, an extension until the lock expires,
 *   and each attempt to release for the duration, or a second if that is longer. The attempt then fails.
 * - If the servers that answer disagree, an attempt releases its keys after a second and asks again, so that one of
 *   several competing clients can win without a slow server.
 * - A server that has timed out three times in a row gets only a few commands until it answers again, unless the others
 *   are too few. Each attempt still emits `error` for it. The number of these events differs from the original's.
 * - If you retry a release, the servers that have already deleted the keys count towards its majority.
 * - If you release a lock while it is being extended, and the release succeeds, `extend` resolves with an `expiration`
 *   of 0.
 * - Errors about wrong arguments have different messages, and the JSON of a `Redlock` has only its settings.
 * - If a majority of the servers no longer has the keys, `release` rejects without further retries.
 * - The stats of an attempt contain the votes that decided it. Later ones may be missing.
 * - If a lock of `using` arrives with less than a quarter of its duration left, it is extended before the routine runs.
 *   If that fails, it is acquired again.
 */
export class Redlock extends EventEmitter {
  // Otherwise it would depend on the build.
  static override readonly name: string = "Redlock";
  declare readonly clients: Set<Client>;
  declare readonly settings: Settings;

  /** @throws Error for custom scripts, which are not supported. */
  constructor(
    clients: Iterable<Client | ScriptClient>,
    settings?: Partial<Settings>,
    scripts?: object,
  ) {
    super();
    // Without a listener, an `error` would end the process.
    this.on("error", () => {});
    hiddenClients.define(this, { clients: new Set(clients as Iterable<Client>) });
    if (this.clients.size === 0) throw new Error("Redlock needs at least one Redis client.");
    if (Object.values(scripts ?? {}).some(Boolean))
      throw new Error("@redlatch/redlock does not support custom scripts.");
    this.settings = resolveSettings(DEFAULTS, settings);
    ServerList.attach(this, this.clients, callScript, (error) => this.emit("error", error));
  }

  /**
   * The JSON of a lock contains its Redlock, and must not contain a password.
   *
   * @internal
   */
  toJSON(): object {
    return { settings: this.settings };
  }

  /** Waits for unanswered commands, for up to a second, and then quits all clients. */
  async quit(): Promise<void> {
    await ServerList.of(this, this.clients).close();
    try {
      await Promise.all(Array.from(this.clients, (client) => client.quit()));
    } catch (error) {
      throw removePassword(error);
    }
  }

  /**
   * Locks all resources together for `duration` milliseconds.
   *
   * @throws ExecutionError if all attempts fail. If somebody else holds the lock, it is also a ResourceLockedError.
   * @throws RangeError if `duration` is 0 or less.
   */
  acquire(resources: string[], duration: number, settings?: Partial<Settings>): Promise<Lock>;
  async acquire(
    resources: string[],
    duration: number,
    settings?: Partial<Settings>,
    ignoredRoutine?: unknown,
  ): Promise<Lock> {
    const ttlMs = toTtlMs(duration);
    if (resources.length === 0) return new Lock(this, resources, "", [], Date.now() + ttlMs);
    // This check follows the return, because `extend` accepts 0 and calls this method for a lock without resources.
    checkDuration("duration", duration);
    const resolved = resolveCallSettings(DEFAULTS, this.settings, settings);
    const servers = ServerList.of(this, this.clients);
    warnOfString(servers, resources);
    warnOfIgnoredRoutine(servers, ignoredRoutine ?? settings);
    const coreSettings = toCoreSettings(ttlMs, resolved.driftFactor);
    const attempt = () => Holding.attempt(servers, toKeys(resources), coreSettings);
    const { result, attempts } = await execute(servers, resources, resolved, attempt);
    return createLock(this, resources, result, attempts);
  }

  /**
   * Releases a lock.
   *
   * @throws ExecutionError if the lock has expired, was lost or is released already, or if a majority of the servers
   * fails in all attempts.
   */
  async release(lock: Lock, settings?: Partial<Settings>): Promise<ExecutionResult> {
    const holding = currentHolding(this, lock);
    const { servers, keys } = holding;
    lock.expiration = 0;
    if (keys.length === 0) return { attempts: [] };
    const resolved = resolveCallSettings(DEFAULTS, this.settings, settings);
    const { attempts } = await execute(servers, keys, resolved, () => holding.release());
    return { attempts };
  }

  /**
   * Makes a lock last for `duration` milliseconds from now, unless it lasts longer already. Resolves with a new lock,
   * which replaces the old one.
   *
   * @throws ExecutionError if the lock has expired or cannot be extended.
   */
  async extend(existing: Lock, duration: number, settings?: Partial<Settings>): Promise<Lock> {
    const ttlMs = toTtlMs(duration);
    const { resources } = existing;
    if (existing.expiration < Date.now())
      throw new ExecutionError("Cannot extend an already-expired lock.", []);
    if (resources.length === 0) return this.acquire(resources, duration);
    const resolved = resolveCallSettings(DEFAULTS, this.settings, settings);
    const holding = currentHolding(this, existing);
    const attempt = () => holding.extend(ttlMs);
    const { attempts } = await execute(holding.servers, resources, resolved, attempt);
    existing.expiration = 0;
    return createLock(this, resources, holding, attempts);
  }

  /**
   * Runs `routine` under a lock: acquires it, extends it while the routine runs, and releases it in any case. Resolves
   * with the result of the routine. The signal aborts if the lock is lost.
   *
   * The lock ends when the routine's promise settles. So read a stream, a response body or a generator inside the
   * routine: if you return it, it is read without the lock.
   *
   * @throws ExecutionError if the lock cannot be acquired or released, as after a loss. The routine may have run.
   * @throws what the routine throws, unless the release fails.
   * @throws RangeError if `duration` is 0 or less.
   */
  using<Value>(
    resources: string[],
    duration: number,
    settings: Partial<Settings>,
    routine?: Routine<Value>,
  ): Promise<Value>;
  using<Value>(resources: string[], duration: number, routine: Routine<Value>): Promise<Value>;
  async using<Value>(
    resources: string[],
    duration: number,
    settingsOrRoutine: Partial<Settings> | Routine<Value>,
    lastRoutine?: Routine<Value>,
  ): Promise<Value> {
    const [settings, routine] =
      typeof settingsOrRoutine === "function"
        ? [undefined, settingsOrRoutine]
        : [settingsOrRoutine, lastRoutine];
    if (typeof routine !== "function") throw new TypeError("using needs a routine to run.");
    const ttlMs = toTtlMs(duration);
    checkDuration("duration", duration);
    const automaticExtensionThreshold = chooseSetting(
      settings?.automaticExtensionThreshold,
      this.settings?.automaticExtensionThreshold,
      DEFAULTS.automaticExtensionThreshold,
    );
    const resolved = {
      ...resolveCallSettings(DEFAULTS, this.settings, settings),
      automaticExtensionThreshold,
    };
    if (automaticExtensionThreshold > duration - 100)
      throw new Error(
        `The duration must exceed automaticExtensionThreshold (${automaticExtensionThreshold}) by at least 100 ms, got ${duration}.`,
      );
    const acquire = () => this.acquire(resources, duration, { ...settings, ...resolved });
    let lock = await acquire();
    if (Lock.findHolding(lock)?.lease?.isLate) lock = await extendOrReplace(lock, ttlMs, acquire);
    const renewal = new Renewal(lock, ttlMs, resolved, (held) => Lock.findHolding(held)?.lease);
    try {
      const value = await routine(renewal.signal);
      const holding = Lock.findHolding(lock);
      // The original accepts such a value, so this is no error.
      const mistake = holding && describeLazyValue(value, holding.keys);
      if (mistake) holding.servers.nodeGroup.warnings.print("lazy value", mistake);
      return value;
    } finally {
      await renewal.release();
    }
  }
}

/** Extends a lock that has arrived late. If that fails, releases it and acquires once more. */
async function extendOrReplace(
  lock: Lock,
  ttlMs: number,
  acquire: () => Promise<Lock>,
): Promise<Lock> {
  try {
    // A program may have replaced `extend` by a method that returns nothing.
    return (await lock.extend(ttlMs)) ?? lock;
  } catch {
    // No routine has run under this lock, and it is about to expire.
    await lock.redlock.release(lock, { retryCount: 0 }).catch(() => {});
    return acquire();
  }
}

function currentHolding(redlock: Redlock, lock: Lock): Holding {
  const fields = { keys: toKeys(lock.resources), value: lock.value, expiration: lock.expiration };
  const holding = findHolding(
    Lock.findHolding(lock),
    ServerList.of(redlock, redlock.clients),
    fields,
  );
  Lock.setHolding(lock, holding);
  return holding;
}

function createLock(
  redlock: Redlock,
  resources: string[],
  holding: Holding,
  attempts: ReadonlyArray<Promise<ExecutionStats>>,
): Lock {
  const lock = new Lock(redlock, resources, holding.value, attempts, holding.expiration);
  Lock.setHolding(lock, holding);
  return lock;
}

/** @throws Error if it is not an integer. */
function toTtlMs(duration: number): number {
  if (!Number.isInteger(duration))
    throw new Error("Duration must be an integer value in milliseconds.");
  return Math.max(duration, SHORTEST_MS);
}
