import type { Clock } from "@redlatch/core";
import type { UserClient } from "../driver.ts";
import { describeAttempt } from "../errors.ts";
import { canFallBack } from "../fallback.ts";
import type { ConnectionListeners, OwnConnection } from "../own-connection.ts";
import { sleep, startBackgroundTimer } from "../runtime/timer.ts";
import { GRACE_MS, IDLE_MS, SILENCE_MS } from "../time-limits.ts";
import { Backoff } from "./backoff.ts";
import { Candidates } from "./candidates.ts";
import { raceSilence, tryWrite } from "./trials.ts";
import { type WaitingCommand, WaitingCommands } from "./waiting-commands.ts";

/** The least time from the start of a failed attempt to connect to the next one. */
const RETRY_MS = 100;
/** The same while the user's connection stands in. The server logs each failed login. */
const REFUSED_LOGIN_RETRY_MS = 5_000;
/** The least time between two connections that are opened because the server refuses locks. */
const REFUSED_RETRY_MS = 500;
/** It grows to this while the server cannot store locks, which may last as long as the maintenance of a replica. */
const MAX_REFUSED_RETRY_MS = 3_000;

export interface CloseOptions {
  /** Why the user's client has closed. */
  readonly cause?: unknown;
  /** How long the commands that were already called may take to finish. Without it they are rejected at once. */
  readonly drainMs?: number | undefined;
}

/** The inherited ones are called for every connection and attempt. */
interface Listeners extends ConnectionListeners {
  /** Called when a connection begins to carry the commands. It may lead to another server than the previous one. */
  onAdoption(connection: OwnConnection, previous: OwnConnection | undefined): void;
}

/**
 * Decides which connection carries the lock commands. It polls nothing itself: commands open the connection, check an
 * idle one, and replace one that is silent or leads to an old primary. The client's reconnect delay plays no part.
 */
export class LockConnection {
  readonly #waiting = new WaitingCommands();
  readonly #client: UserClient;
  readonly #clock: Clock;
  readonly #onAdoption: Listeners["onAdoption"];
  readonly #candidates: Candidates;
  readonly #replicaBackoff: Backoff;
  readonly #searchBackoff: Backoff;
  #current: OwnConnection | undefined;
  /** Replaced connections, which may still answer. */
  #replaced: OwnConnection[] = [];
  #failureCause: unknown;
  /** When the last attempt to connect has started, if it has failed. */
  #failedAttemptMs: number | undefined;
  #usedMs = 0;
  #search: Promise<void> | undefined;
  #cancelClose = (): void => {};
  #cancelSilenceCheck = (): void => {};

  constructor(client: UserClient, clock: Clock, { onAdoption, ...listeners }: Listeners) {
    this.#client = client;
    this.#clock = clock;
    this.#replicaBackoff = new Backoff(clock, REFUSED_RETRY_MS);
    this.#searchBackoff = new Backoff(clock, REFUSED_RETRY_MS, MAX_REFUSED_RETRY_MS);
    this.#onAdoption = onAdoption;
    this.#candidates = new Candidates(client, clock, {
      takesAnyConnection: () => !this.#current?.isReady || !this.#waiting.isEmpty,
      onOverdue: () => {
        if (!this.#waiting.isEmpty || this.#isSilent(clock.monotonicMs())) this.#connectIfDue();
      },
      onSuccess: (candidate) => this.#adopt(candidate),
      onFailure: (candidate) => this.#noteFailure(candidate),
      listeners,
    });
  }

  /** The connection that was adopted last. It may have ended since. */
  get current(): OwnConnection | undefined {
    return this.#current;
  }

  /** Why the last attempt to connect has failed, or why the user's client has closed. */
  get failureCause(): unknown {
    return this.#failureCause;
  }

  /** Set while refused commands wait for a connection to a better server. */
  get search(): Promise<void> | undefined {
    return this.#search;
  }

  /** How many commands wait for a connection, and since when. */
  get backlog(): Pick<WaitingCommands, "count" | "oldestSinceMs"> {
    return this.#waiting;
  }

  /** Why commands are waiting, if they are. */
  get notReady(): string | undefined {
    if (this.#waiting.isEmpty) return this.#current?.driver.notReady;
    if (this.#current?.isReady) return "checking an idle connection";
    return describeAttempt(this.#failureCause);
  }

  /** Whether no command can overtake another one on a second connection. */
  get isOrdered(): boolean {
    return this.#replaced.every(({ isClosed }) => isClosed) && !this.#search;
  }

  /** Whether there is no connection, or only one that has stopped answering. */
  get isDown(): boolean {
    return !this.#current?.isReady || this.#isSilent(this.#clock.monotonicMs());
  }

  /** Tries to replace a connection that is down, however recently an attempt has failed. The caller sets the pace. */
  reconnect(): void {
    this.#failedAttemptMs = undefined;
    this.#connectIfDue();
  }

  /** Connects ahead of the next command. */
  open(): void {
    this.#cancelClose();
    this.#forgetFailure();
    if (!this.#current?.isReady) this.#connectIfDue();
  }

  close({ cause, drainMs }: CloseOptions): void {
    this.#cancelClose();
    this.#failureCause = cause;
    this.#failedAttemptMs = undefined;
    // There is no time to wait for the probe of an idle connection. It is probably alive.
    if (this.#current?.isReady) this.#waiting.dispatchAll();
    if (drainMs && this.#isBusy) {
      this.#current?.drain();
      this.#cancelClose = startBackgroundTimer(this.#clock, drainMs, () => this.#closeAll(cause));
    } else {
      this.#closeAll(cause);
    }
  }

  /**
   * Call it before each command. Opens, checks or replaces the connection if necessary.
   *
   * @returns "wait" if the command has to be passed to `enqueue`, or "dispatch" if it can be sent or rejected at once.
   */
  prepare(key: string, nowMs: number): "dispatch" | "wait" {
    const current = this.#current;
    const wasIdle = nowMs - this.#usedMs > IDLE_MS;
    this.#usedMs = nowMs;
    if (!current?.isReady) {
      this.#connectIfDue();
      return this.#candidates.isEmpty && this.#waiting.isEmpty ? "dispatch" : "wait";
    }
    if (!this.#waiting.isEmpty) return "wait";
    if (wasIdle) {
      this.#checkIdle(current, key);
      return "wait";
    }
    if (this.#isSilent(nowMs)) this.#connectIfDue();
    return "dispatch";
  }

  /** Replaces the connection if it stays silent from now on, even if no further command comes. */
  checkSilenceLater(): void {
    this.#cancelSilenceCheck();
    this.#cancelSilenceCheck = startBackgroundTimer(this.#clock, SILENCE_MS + GRACE_MS, () => {
      if (this.#isSilent(this.#clock.monotonicMs())) this.#connectIfDue();
    });
  }

  /** Keeps a command until there is a connection for it, or the attempt to connect has failed. */
  enqueue(command: WaitingCommand): void {
    this.#waiting.add(command);
  }

  /** Gives up a connection whose server has become a replica, as after the failover of a managed service. */
  leaveReplica(connection: OwnConnection): void {
    if (!connection.isReady || this.#replicaBackoff.isDelaying) return;
    this.#replicaBackoff.startDelay();
    connection.drain();
  }

  /**
   * Tries whether the address leads to a server that can store locks. The connection stays until then, because its
   * server may recover, and may admit no other one.
   */
  searchBetterServer(connection: OwnConnection, key: string): void {
    if (this.#client.isInCluster || !connection.isReady) return;
    if (!this.#mayConnect() || this.#searchBackoff.isDelaying) return;
    this.#searchBackoff.startDelay();
    const trial = tryWrite(key, this.#client.keyPrefix);
    this.#search = Promise.race([this.#candidates.start(trial), sleep(this.#clock, GRACE_MS)]);
    this.#search.then(() => {
      this.#search = undefined;
    });
  }

  /** Whether a command waits for a connection, or for its answer. */
  get #isBusy(): boolean {
    const connections = [this.#current, ...this.#replaced];
    return !this.#waiting.isEmpty || connections.some((connection) => connection?.pendingCount);
  }

  #closeAll(cause: unknown): void {
    this.#cancelSilenceCheck();
    this.#candidates.close();
    for (const connection of [this.#current, ...this.#replaced]) connection?.close(cause);
    this.#waiting.dispatchAll();
  }

  /** Whether a command has long been unanswered on a connection that is still in use. */
  #isSilent(nowMs: number): boolean {
    const watched = this.#current?.watched;
    if (!watched) return false;
    return nowMs - watched.sentMs > SILENCE_MS && nowMs - this.#usedMs < IDLE_MS;
  }

  /** Probes an idle connection. If that takes long, a new one races it for the waiting commands. */
  async #checkIdle(idle: OwnConnection, key: string): Promise<void> {
    const cancelRace = startBackgroundTimer(this.#clock, GRACE_MS, () => this.#connectIfDue());
    await idle.probe(key);
    cancelRace();
    if (idle !== this.#current) return;
    if (idle.isReady) this.#waiting.dispatchAll();
    else this.#connectForWaiting();
  }

  /** Tries to connect for the waiting commands. Without an attempt in progress, they have nothing to wait for. */
  #connectForWaiting(): void {
    this.#connectIfDue();
    if (this.#candidates.isEmpty) this.#waiting.dispatchAll();
  }

  #connectIfDue(): void {
    if (this.#mayConnect()) this.#candidates.start(raceSilence(this.#clock, this.#current));
  }

  #mayConnect(): boolean {
    if (!this.#candidates.mayStart || !this.#client.isOpen) return false;
    if (this.#failedAttemptMs === undefined) return true;
    const delayMs = canFallBack(this.#client, this.#failureCause)
      ? REFUSED_LOGIN_RETRY_MS
      : RETRY_MS;
    return this.#clock.monotonicMs() - this.#failedAttemptMs >= delayMs;
  }

  #adopt(candidate: OwnConnection): void {
    const previous = this.#current;
    if (previous) {
      previous.drain();
      this.#replaced = [...this.#replaced, previous].filter(({ isClosed }) => !isClosed);
    }
    this.#onAdoption(candidate, previous);
    this.#current = candidate;
    this.#forgetFailure();
    this.#usedMs = this.#clock.monotonicMs();
    this.#waiting.dispatchAll();
  }

  #noteFailure(candidate: OwnConnection): void {
    this.#failureCause = candidate.cause;
    this.#failedAttemptMs = candidate.startedMs;
    // A slow handshake may still succeed, for example because it took the server's last free connection.
    if (this.#candidates.hasOlderThan(candidate)) return;
    // Later commands get another attempt: the server may be back, or the process was frozen during this one.
    this.#waiting.dispatchOlderThan(candidate.startedMs + RETRY_MS);
    if (!this.#waiting.isEmpty) this.#connectForWaiting();
  }

  #forgetFailure(): void {
    this.#failureCause = undefined;
    this.#failedAttemptMs = undefined;
  }
}
