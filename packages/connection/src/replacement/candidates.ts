import type { Clock } from "@redlatch/core";
import type { Connector } from "../driver.ts";
import { type ConnectionListeners, OwnConnection } from "../own-connection.ts";
import { startBackgroundTimer } from "../runtime/timer.ts";
import { OPEN_TIMEOUT_MS, SILENCE_MS } from "../time-limits.ts";
import type { Trial } from "./trials.ts";

interface CandidateOwner {
  /** Whether any connection will do, so that it needs no trial. */
  takesAnyConnection(): boolean;
  /** The last attempt has not succeeded within `SILENCE_MS`. */
  onOverdue(): void;
  onSuccess(candidate: OwnConnection): void;
  /** A connection could not be opened, or was lost during its trial. */
  onFailure(candidate: OwnConnection): void;
  /** For each connection, before and after its success. */
  readonly listeners: ConnectionListeners;
}

/**
 * The attempts to open a connection. An overdue one does not block the next, because it may hang at a server that the
 * address has left. It goes on all the same, because a slow handshake looks alike. Their time limits keep attempts few.
 */
export class Candidates {
  readonly #client: Connector;
  readonly #clock: Clock;
  readonly #owner: CandidateOwner;
  readonly #all = new Set<OwnConnection>();
  /** The last attempt, until it is overdue. */
  #newest: OwnConnection | undefined;
  #cancelOverdue = (): void => {};

  constructor(client: Connector, clock: Clock, owner: CandidateOwner) {
    this.#client = client;
    this.#clock = clock;
    this.#owner = owner;
  }

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  /** Whether each attempt is over or overdue. */
  get mayStart(): boolean {
    return !this.#newest || !this.#all.has(this.#newest);
  }

  hasOlderThan({ startedMs }: OwnConnection): boolean {
    return [...this.#all].some((candidate) => candidate.startedMs < startedMs);
  }

  /** Starts an attempt, and resolves when it is over. The first one that succeeds ends all others. */
  async start(trial: Trial): Promise<void> {
    const candidate = this.#add();
    await candidate.attempt;
    let hasPassed = false;
    if (candidate.isReady && !this.#owner.takesAnyConnection())
      hasPassed = await runTrial(this.#clock, trial, candidate);

    const wasCancelled = !this.#all.has(candidate);
    if (wasCancelled) return;
    this.#all.delete(candidate);
    if (!candidate.isReady) {
      candidate.close();
      this.#owner.onFailure(candidate);
    } else if (hasPassed || this.#owner.takesAnyConnection()) {
      this.close();
      this.#owner.onSuccess(candidate);
    } else {
      candidate.close();
    }
  }

  close(): void {
    for (const candidate of this.#all) candidate.close();
    this.#all.clear();
    this.#cancelOverdue();
  }

  #add(): OwnConnection {
    const candidate = new OwnConnection(this.#client, this.#clock, this.#owner.listeners);
    this.#all.add(candidate);
    this.#newest = candidate;
    this.#cancelOverdue();
    this.#cancelOverdue = startBackgroundTimer(this.#clock, SILENCE_MS, () => {
      this.#newest = undefined;
      this.#owner.onOverdue();
    });
    return candidate;
  }
}

function runTrial(clock: Clock, trial: Trial, candidate: OwnConnection): Promise<boolean> {
  const cancelTimeout = startBackgroundTimer(clock, OPEN_TIMEOUT_MS, () => candidate.close());
  return trial(candidate).finally(cancelTimeout);
}
