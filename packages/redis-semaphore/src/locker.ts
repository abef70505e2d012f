import { CancellableWait, type RedisNode, systemClock } from "@redlatch/core/internal";
import { type CallScript, checkDuration, createNodes } from "@redlatch/drop-in";
import { LostLockError } from "./errors.ts";
import { Holder } from "./holder.ts";
import type { RedisClient, Settings } from "./options.ts";
import type { HolderPrimitive } from "./primitives/primitive.ts";

/** What differs between the kinds of locks. */
export interface LockKind {
  readonly name: "mutex" | "semaphore" | "multi-semaphore";
  /** The key on the servers. */
  readonly key: string;
  /** An array for the Redlock classes. */
  readonly clients: RedisClient | RedisClient[];
  /** Whether tasks that share a lock object can hold the lock at the same time. */
  readonly isShared: boolean;
  createPrimitive(key: string, identifier: string, settings: Settings): HolderPrimitive;
}

/** The bounds of the random delay that keeps competitors from splitting the servers again, in milliseconds. */
const JITTER_MS = { least: 5, most: 250 };

const callScript: CallScript = (client, method, script, keyCount, args) =>
  client[method](script, keyCount, ...args);

/** Acquires and releases for all tasks that share a lock object. */
export class Locker {
  readonly kind: LockKind;
  /** For the Redlock classes it is no error if too few servers can be reached. */
  readonly #isRedlock: boolean;
  readonly settings: Settings;
  readonly #nodes: readonly RedisNode[];
  /** One, or one for each task that shares this object. */
  readonly #holders: Holder[] = [];
  /** Those that have acquired the lock and neither released nor lost it since. The last one is at the end. */
  readonly #acquired = new Set<Holder>();
  #isAcquiredExternally: boolean;
  /** Whether the program has neither chosen nor read the identifier, so that no other lock object can have it. */
  #isIdentifierSecret: boolean;
  /** The last release, while it is in flight. */
  #releasing: Promise<void> | undefined;
  readonly #onLost: (error: LostLockError) => void;

  constructor(kind: LockKind, settings: Settings, onLost: (error: LostLockError) => void) {
    const { clients } = kind;
    this.kind = kind;
    this.#isRedlock = Array.isArray(clients);
    this.settings = settings;
    this.#isAcquiredExternally = settings.acquiredExternally;
    this.#isIdentifierSecret = !settings.isIdentifierChosen;
    this.#onLost = onLost;
    this.#nodes = createNodes(Array.isArray(clients) ? clients : [clients], callScript);
  }

  get isAcquired(): boolean {
    return this.#acquired.size > 0;
  }

  /** Returns the identifier for the program, which may pass it to other lock objects. */
  readIdentifier(): string {
    this.#isIdentifierSecret = false;
    return this.#holders[0]?.identifier ?? this.settings.identifier;
  }

  async tryAcquire(signal?: AbortSignal): Promise<boolean> {
    // Programs end a lock by taking it over for 0 ms.
    if (!this.#isAcquiredExternally) checkDuration("lockTimeout", this.settings.givenLockTimeout);
    const wait = new CancellableWait(
      systemClock,
      this.settings.acquireTimeout,
      signal || undefined,
    );
    try {
      const holder = await (this.#isAcquiredExternally
        ? this.#attempt("takeOver")
        : this.#poll(wait, signal));
      if (!holder) return false;
      this.#isAcquiredExternally = false;
      this.#acquired.delete(holder);
      this.#acquired.add(holder);
      return true;
    } finally {
      wait.end();
    }
  }

  async release(): Promise<void> {
    const holder = [...this.#acquired].at(-1) ?? (this.#isAcquiredExternally && this.#findHolder());
    // A second release must not report success while the first one can still fail.
    if (!holder) return this.#releasing;
    const releasing = this.#release(holder);
    this.#releasing = releasing;
    try {
      await releasing;
    } finally {
      if (this.#releasing === releasing) this.#releasing = undefined;
    }
  }

  async #release(holder: Holder): Promise<void> {
    this.#acquired.delete(holder);
    this.#isAcquiredExternally = false;
    try {
      const { clients } = this.kind;
      await holder.release(Array.isArray(clients) ? undefined : clients);
    } catch (error) {
      if (this.#isRedlock) return;
      this.#acquired.add(holder);
      throw error;
    }
  }

  stopRefresh(): void {
    for (const holder of this.#holders) holder.stopRefresh();
  }

  /** As errors call it. */
  get name(): string {
    return `${this.#isRedlock ? "redlock-" : ""}${this.kind.name}`;
  }

  /** The delay after an attempt that took `attemptMs`. */
  #delayMs(attemptMs: number): number {
    const jitterMs = Math.min(Math.max(2 * attemptMs, JITTER_MS.least), JITTER_MS.most);
    return this.settings.retryInterval + (this.#isRedlock ? Math.random() * jitterMs : 0);
  }

  async #poll(wait: CancellableWait, signal?: AbortSignal): Promise<Holder | undefined> {
    const { acquireAttemptsLimit, lockTimeout } = this.settings;
    for (let attempts = 1; ; attempts++) {
      wait.throwIfStopped();
      const startMs = wait.waitedMs();
      const mayRetry = (): boolean => attempts < acquireAttemptsLimit && wait.leftMs() > 0;
      const attempt = this.#attempt("acquire");
      try {
        const holder = await (signal ? wait.race(attempt) : attempt);
        if (holder || !mayRetry()) return holder;
      } catch (error) {
        // An aborted attempt may still get the lock.
        attempt.then((holder) => holder?.release()).catch(() => {});
        // A stall may outlast one attempt and still end within `acquireTimeout`.
        if (wait.waitedMs() - startMs <= lockTimeout / 2 || !mayRetry()) throw error;
      }
      await wait.sleep(Math.min(this.#delayMs(wait.waitedMs() - startMs), wait.leftMs()));
    }
  }

  /** Resolves with the holder if it has got the lock. */
  async #attempt(method: "acquire" | "takeOver"): Promise<Holder | undefined> {
    if (this.#nodes.length === 0) return undefined;
    const holder = this.#findHolder();
    // If another task had this holder, its place has expired. Its release must not undo this attempt.
    if (this.kind.isShared) this.#acquired.delete(holder);
    try {
      return (await holder[method](this.#isIdentifierSecret)) ? holder : undefined;
    } catch (error) {
      if (this.#isRedlock) return undefined;
      throw error;
    }
  }

  /** Finds a holder that is idle, or creates one. Its identifier is the first one that is free. */
  #findHolder(): Holder {
    const { key, isShared, createPrimitive } = this.kind;
    const { identifier } = this.settings;
    const known = this.#holders.find((holder) => !isShared || holder.isIdle);
    if (known) return known;
    const number = this.#holders.length + 1;
    const name = number === 1 ? identifier : `${identifier}:${number}`;
    const holder = new Holder(
      this.#nodes,
      name,
      (current) => createPrimitive(key, current, this.settings),
      this.settings,
      (cause) => this.#lose(holder, cause),
    );
    this.#holders.push(holder);
    return holder;
  }

  #lose(holder: Holder, cause: unknown): void {
    // Programs may compare the message, so only `cause` says why.
    const message = `Lost ${this.name} for key ${this.kind.key}`;
    const error = new LostLockError(message, cause ? { cause } : undefined);
    this.#acquired.delete(holder);
    this.#onLost(error);
  }
}
