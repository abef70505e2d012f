import type { Command, SendOptions } from "@redlatch/core";
import { Backoff } from "./backoff.ts";
import { Candidates } from "./candidates.ts";
import type { UserClient } from "./driver.ts";
import { type Duplicate, GRACE_MS, IDLE_MS, SILENCE_MS } from "./duplicate.ts";
import { cannotStore, connectionLost, describeAttempt, isReplica, notSent } from "./errors.ts";
import { Fallback } from "./fallback.ts";
import { after, sleep } from "./timer.ts";
import { raceSilence, tryWrite } from "./trials.ts";

/** The least time from the start of a failed attempt to connect to the next one. */
const RETRY_MS = 100;
/** The same while the user's connection stands in. The server logs each failed login. */
const DENIED_RETRY_MS = 5_000;
/** The least time between two connections that are opened because the server refuses locks. */
const REFUSED_RETRY_MS = 500;
/** It grows to this while the server cannot store locks, which may last as long as the maintenance of a replica. */
const MAX_REFUSED_RETRY_MS = 3_000;
/** How many commands may wait for a silent server. Some have to, so that releases follow the locks they undo. */
const MAX_BACKLOG = 1_000;

/** A command that waits for a connection. */
interface Waiting {
  readonly sinceMs: number;
  dispatch(): void;
}

/**
 * Sends the lock commands of a client over a duplicate of it, so that they run in order and at most once. Commands drive
 * everything: they open the connection, check an idle one, and replace one that is silent or leads to an old primary.
 * The client's reconnect delay plays no part.
 */
export class LockConnection {
  readonly #client: UserClient;
  readonly #fallback: Fallback;
  readonly #candidates: Candidates;
  #current: Duplicate | undefined;
  /** Replaced connections, which may still answer. */
  #replaced: Duplicate[] = [];
  /** The last attempt to connect, if it has failed. */
  #failure: Pick<Duplicate, "cause" | "startedMs"> | undefined;
  #waiting: Waiting[] = [];
  #usedMs = 0;
  readonly #demotions = new Backoff(REFUSED_RETRY_MS);
  readonly #searches = new Backoff(REFUSED_RETRY_MS, MAX_REFUSED_RETRY_MS);
  /** Set while refused commands wait for a connection to a better server. */
  #search: Promise<void> | undefined;
  readonly #onReplacement: () => void;

  /** @param onReplacement - Called when a new connection takes the place of another. It may lead to another server. */
  constructor(client: UserClient, onReplacement: () => void) {
    this.#client = client;
    this.#onReplacement = onReplacement;
    this.#fallback = new Fallback(client);
    this.#candidates = new Candidates(client, {
      isInNeed: () => !this.#current?.isReady || this.#waiting.length > 0,
      onOverdue: () => this.#isStuck(performance.now()) && this.#connect(),
      onSuccess: (candidate) => this.#adopt(candidate),
      onFailure: (candidate) => this.#noteFailure(candidate),
    });
  }

  /** Why commands are waiting, if they are. */
  get notReady(): string | undefined {
    if (this.#waiting.length === 0) return this.#current?.connection.notReady;
    if (this.#current?.isReady) return "checking an idle connection";
    return describeAttempt(this.#failure?.cause);
  }

  /** Whether no command can overtake another one on a second connection. */
  get isOrdered(): boolean {
    return this.#replaced.every(({ isClosed }) => isClosed) && !this.#search && this.isAtMostOnce;
  }

  get isAtMostOnce(): boolean {
    return !this.#fallback.wasUsed;
  }

  /** @param isRedirected - Whether an old primary has refused this command already. */
  send(
    command: Command,
    options: SendOptions,
    name: string,
    isRedirected = false,
  ): Promise<unknown> {
    if (!this.#current && options.signal.aborted) return Promise.reject(options.signal.reason);
    const nowMs = performance.now();
    if (!this.#prepare(options.key, nowMs))
      return this.#write(command, options, name, isRedirected);
    if (isOverloaded(this.#waiting.length, this.#waiting[0]?.sinceMs))
      return Promise.reject(notSent(name, this.#client, this.#failure?.cause));
    return new Promise((resolve, reject) => {
      // The usual path avoids the signal: the core creates it on demand, which costs more than a command.
      const { signal } = options;
      const dispatch = (): void =>
        signal.aborted
          ? reject(signal.reason)
          : resolve(this.#write(command, options, name, isRedirected));
      this.#waiting.push({ sinceMs: nowMs, dispatch });
    });
  }

  /** Connects ahead of the next command. */
  open(): void {
    this.#failure = undefined;
    if (!this.#current?.isReady) this.#connect();
  }

  /** @param drains - Whether commands in flight still get their answers. */
  close(cause: unknown, drains: boolean): void {
    this.#candidates.close();
    this.#failure = { cause, startedMs: -Infinity };
    for (const duplicate of [this.#current, ...this.#replaced])
      drains ? duplicate?.drain() : duplicate?.close(cause);
    this.#flush();
  }

  /** Starts what the connection needs, and returns whether a command has to wait for that. */
  #prepare(key: string, nowMs: number): boolean {
    const current = this.#current;
    const isIdle = nowMs - this.#usedMs > IDLE_MS;
    this.#usedMs = nowMs;
    if (!this.#client.isOpen) return false;
    if (!current?.isReady) return this.#connect() || this.#waiting.length > 0;
    if (this.#waiting.length > 0) return true;
    if (isIdle) this.#check(current, key);
    else if (this.#isStuck(nowMs)) this.#connect();
    return isIdle;
  }

  /** Whether commands wait for a connection, or have long been unanswered on one that is still in use. */
  #isStuck(nowMs: number): boolean {
    const { sentMs = nowMs } = this.#current?.watched ?? {};
    const isSilent = nowMs - sentMs > SILENCE_MS && nowMs - this.#usedMs < IDLE_MS;
    return isSilent || this.#waiting.length > 0;
  }

  #write(
    command: Command,
    options: SendOptions,
    name: string,
    isRedirected: boolean,
  ): Promise<unknown> {
    const { key } = options;
    const current = this.#current;
    if (!current?.isReady || !this.#client.isOpen) {
      const cause = this.#failure?.cause;
      const error = notSent(name, this.#client, cause);
      return this.#fallback.canHelp(cause)
        ? this.#fallback.send(command, key, error)
        : Promise.reject(error);
    }
    // The other masters of a Cluster may still answer.
    if (!this.#client.hasSeveralMasters && isOverloaded(current.pending, current.watched?.sentMs))
      return Promise.reject(notSent(name, this.#client, new Error("the server does not answer")));
    this.#client.checkDatabase(key);
    return current.send(command, key, (error) => {
      if (this.#fallback.canHelp(error)) return this.#fallback.send(command, key, error);
      const { hasRun, isConnectionLost } = Object(error);
      if (isConnectionLost) throw error;
      if (!current.connection.isReady) throw connectionLost(name, current.cause ?? error);
      if (isReplica(error)) this.#leaveReplica(current);
      else if (cannotStore(error)) this.#searchBetterServer(current, key);
      else throw error;
      // If the server has refused only what waits for the replicas, the script itself has run.
      if (hasRun || isRedirected) throw error;
      const redirect = (): Promise<unknown> =>
        current.isReady || options.signal.aborted
          ? Promise.reject(error)
          : this.send(command, options, name, true);
      return this.#search?.then(redirect) ?? redirect();
    });
  }

  /** Gives up a connection whose server has become a replica, as after the failover of a managed service. */
  #leaveReplica(duplicate: Duplicate): void {
    if (duplicate.isReady && this.#demotions.tryPass()) duplicate.drain();
  }

  /**
   * Tries whether the address leads to a server that can store locks. The connection stays until then, because its
   * server may recover, and may admit no other one.
   */
  #searchBetterServer(duplicate: Duplicate, key: string): void {
    if (this.#client.isInCluster || !duplicate.isReady) return;
    if (!this.#mayConnect() || !this.#searches.tryPass()) return;
    const trial = tryWrite(key, this.#client.keyPrefix);
    this.#search = Promise.race([this.#candidates.start(trial), sleep(GRACE_MS)]);
    this.#search.then(() => {
      this.#search = undefined;
    });
  }

  /** Writes or rejects the commands that have been waiting since before `untilMs`. */
  #flush(untilMs = Infinity): void {
    const waiting = this.#waiting;
    this.#waiting = waiting.filter(({ sinceMs }) => sinceMs >= untilMs);
    for (const { sinceMs, dispatch } of waiting) if (sinceMs < untilMs) dispatch();
  }

  /** Probes an idle connection. If that takes long, a new one races it for the waiting commands. */
  async #check(idle: Duplicate, key: string): Promise<void> {
    const cancel = after(GRACE_MS, () => this.#connect());
    await idle.probe(key);
    cancel();
    if (idle === this.#current && (idle.isReady || !this.#connect())) this.#flush();
  }

  /** Starts an attempt to connect, if it is time for one. Returns whether one is in progress. */
  #connect(): boolean {
    if (this.#mayConnect()) this.#candidates.start(raceSilence(this.#current));
    return !this.#candidates.isEmpty;
  }

  #mayConnect(): boolean {
    if (!this.#candidates.mayStart || !this.#client.isOpen) return false;
    const { cause, startedMs = -Infinity } = this.#failure ?? {};
    const delayMs = this.#fallback.canHelp(cause) ? DENIED_RETRY_MS : RETRY_MS;
    return performance.now() - startedMs >= delayMs;
  }

  #adopt(candidate: Duplicate): void {
    const previous = this.#current;
    if (previous) {
      previous.drain();
      this.#replaced = [...this.#replaced, previous].filter(({ isClosed }) => !isClosed);
      this.#onReplacement();
    }
    this.#current = candidate;
    this.#failure = undefined;
    this.#usedMs = performance.now();
    this.#flush();
  }

  #noteFailure(candidate: Duplicate): void {
    this.#failure = candidate;
    // A slow handshake may still succeed, for example because it took the server's last free connection.
    if (this.#candidates.hasOlderThan(candidate)) return;
    // Later commands get another attempt: the server may be back, or the process was frozen during this one.
    this.#flush(candidate.startedMs + RETRY_MS);
    if (this.#waiting.length > 0 && !this.#connect()) this.#flush();
  }
}

const isOverloaded = (backlog: number, sinceMs = Infinity): boolean =>
  backlog > MAX_BACKLOG && performance.now() - sinceMs > SILENCE_MS;
