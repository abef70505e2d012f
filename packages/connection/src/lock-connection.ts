import type { Command, SendOptions } from "@redlatch/core";
import type { UserClient } from "./driver.ts";
import { Duplicate, IDLE_MS, OPEN_TIMEOUT_MS, SILENCE_MS } from "./duplicate.ts";
import { connectionLost, describeAttempt, isReplica, notSent } from "./errors.ts";
import { Fallback } from "./fallback.ts";
import { after } from "./timer.ts";

/** The least time from the start of a failed attempt to connect to the next one. */
const RETRY_MS = 100;
/** The same while the user's connection stands in. The server logs each failed login. */
const DENIED_RETRY_MS = 5_000;
/** The least time between two connections that are given up because they lead to a replica. */
const DEMOTED_RETRY_MS = 500;
/** How long a connection that may be dead gets to prove the opposite. */
const GRACE_MS = 200;
/** How many commands may wait for a silent server. Some have to, so that releases follow the locks they undo. */
const MAX_BACKLOG = 1_000;

/** A command that waits for a connection. */
interface Waiting {
  readonly sinceMs: number;
  dispatch(): void;
}

/** Signs that the client's address may lead to another server by now. */
interface LockConnectionEvents {
  /** The server has turned out to be a replica. */
  onDemotion(): void;
  /** A new connection has taken the place of an earlier one. */
  onReplacement(): void;
}

/**
 * Sends the lock commands of a client over a duplicate of it, so that they run in order and at most once. Commands drive
 * everything: they open the connection, check an idle one, and replace one that is silent or leads to a replica. The
 * client's reconnect delay plays no part.
 */
export class LockConnection {
  readonly #client: UserClient;
  readonly #fallback: Fallback;
  /** The current connection, the candidate, and replaced ones that may still answer. */
  readonly #all = new Set<Duplicate>();
  #current: Duplicate | undefined;
  /** The connection that is being opened. */
  #candidate: Duplicate | undefined;
  /** The last attempt to connect, if it has failed. */
  #failure: Pick<Duplicate, "cause" | "startedMs"> | undefined;
  #waiting: Waiting[] = [];
  #usedMs = 0;
  /** When a connection was last given up because it led to a replica. */
  #demotedMs = -Infinity;
  readonly #events: LockConnectionEvents;

  constructor(client: UserClient, events: LockConnectionEvents) {
    this.#client = client;
    this.#events = events;
    this.#fallback = new Fallback(client);
  }

  /** Why commands are waiting, if they are. */
  get notReady(): string | undefined {
    if (this.#waiting.length === 0) return this.#current?.connection.notReady;
    if (this.#current?.isReady) return "checking an idle connection";
    return describeAttempt(this.#failure?.cause);
  }

  /** Whether no command can overtake another one on a second connection. The candidate has none yet. */
  get isOrdered(): boolean {
    const unused = this.#candidate && this.#all.has(this.#candidate) ? 1 : 0;
    return this.#all.size - unused < 2 && this.isAtMostOnce;
  }

  get isAtMostOnce(): boolean {
    return !this.#fallback.wasUsed;
  }

  /** @param isRedirected - Whether a replica has refused this command already. */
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
    this.#candidate = undefined;
    this.#failure = { cause, startedMs: -Infinity };
    for (const duplicate of this.#all) drains ? duplicate.drain() : duplicate.close(cause);
    this.#flush();
  }

  /** Starts what the connection needs, and returns whether a command has to wait for that. */
  #prepare(key: string, nowMs: number): boolean {
    const current = this.#current;
    const isIdle = nowMs - this.#usedMs > IDLE_MS;
    this.#usedMs = nowMs;
    if (!this.#client.isOpen) return false;
    if (this.#waiting.length > 0) return true;
    if (!current?.isReady) return this.#connect();
    if (isIdle) this.#check(current, key);
    else if (current.watched && nowMs - current.watched.sentMs > SILENCE_MS) this.#connect();
    return isIdle;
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
    if (!this.#client.isCluster && isOverloaded(current.pending, current.watched?.sentMs))
      return Promise.reject(notSent(name, this.#client, new Error("the server does not answer")));
    this.#client.checkDatabase(key);
    return current.send(command, key, (error) => {
      if (this.#fallback.canHelp(error)) return this.#fallback.send(command, key, error);
      const isReplaced = isReplica(error) && this.#leaveReplica(current);
      // If the server has refused only what waits for the replicas, the script itself has run.
      const { hasRun, isConnectionLost } = Object(error);
      if (isReplaced && !hasRun && !isRedirected) return this.send(command, options, name, true);
      if (current.connection.isReady || isConnectionLost) throw error;
      throw connectionLost(name, current.cause ?? error);
    });
  }

  /**
   * Gives up a connection whose server has become a replica, as after the failover of a managed service. Returns whether
   * the next command takes another connection.
   */
  #leaveReplica(duplicate: Duplicate): boolean {
    if (!duplicate.isReady) return true;
    const nowMs = performance.now();
    if (nowMs - this.#demotedMs < DEMOTED_RETRY_MS) return false;
    this.#demotedMs = nowMs;
    duplicate.drain();
    this.#events.onDemotion();
    return true;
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

  /** Starts an attempt to connect, unless one has just failed. Returns whether one is in progress. */
  #connect(): boolean {
    if (this.#candidate) return true;
    const { cause, startedMs = -Infinity } = this.#failure ?? {};
    const delayMs = this.#fallback.canHelp(cause) ? DENIED_RETRY_MS : RETRY_MS;
    if (!this.#client.isOpen || performance.now() - startedMs < delayMs) return false;
    const candidate: Duplicate = new Duplicate(this.#client, () => this.#all.delete(candidate));
    this.#all.add(candidate);
    this.#candidate = candidate;
    this.#tryCandidate(candidate, this.#current?.watched);
    return true;
  }

  async #tryCandidate(candidate: Duplicate, overdue: Duplicate["watched"]): Promise<void> {
    const isNeeded = (): boolean => !this.#current?.isReady || this.#waiting.length > 0;
    await candidate.attempt;
    if (overdue && candidate.isReady && !isNeeded()) await raceSilence(candidate, overdue.key);
    if (candidate !== this.#candidate) return;
    this.#candidate = undefined;
    if (!candidate.isReady) this.#noteFailure(candidate);
    else if (isNeeded() || (overdue && overdue === this.#current?.watched)) this.#adopt(candidate);
    else candidate.close();
  }

  #adopt(candidate: Duplicate): void {
    if (this.#current) {
      this.#current.drain();
      this.#events.onReplacement();
    }
    this.#current = candidate;
    this.#failure = undefined;
    this.#usedMs = performance.now();
    this.#flush();
  }

  #noteFailure(candidate: Duplicate): void {
    this.#failure = candidate;
    // Later commands get another attempt: the server may be back, or the process was frozen during this one.
    this.#flush(candidate.startedMs + RETRY_MS);
    if (this.#waiting.length > 0 && !this.#connect()) this.#flush();
  }
}

const isOverloaded = (backlog: number, sinceMs = Infinity): boolean =>
  backlog > MAX_BACKLOG && performance.now() - sinceMs > SILENCE_MS;

/** Waits until a server that only hung would have answered on the old connection as well as on the new one. */
async function raceSilence(candidate: Duplicate, key: string): Promise<void> {
  const cancel = after(OPEN_TIMEOUT_MS, () => candidate.close());
  await candidate.probe(key);
  cancel();
  if (candidate.isReady) await new Promise<void>((resolve) => after(GRACE_MS, resolve));
}
