import type { Connector } from "./driver.ts";
import { Duplicate, OPEN_TIMEOUT_MS, SILENCE_MS } from "./duplicate.ts";
import { after } from "./timer.ts";
import type { Trial } from "./trials.ts";

interface CandidateOwner {
  /** Whether any connection will do, so that it needs no trial. */
  isInNeed(): boolean;
  /** The last attempt has had its time without success. */
  onOverdue(): void;
  onSuccess(candidate: Duplicate): void;
  /** A connection could not be opened, or was lost during its trial. */
  onFailure(candidate: Duplicate): void;
}

/**
 * The attempts to open a connection. An overdue one does not block the next, because it may hang at a server that the
 * address has left. It goes on all the same, because a slow handshake looks alike. Their time limits keep attempts few.
 */
export class Candidates {
  readonly #client: Connector;
  readonly #owner: CandidateOwner;
  readonly #all = new Set<Duplicate>();
  /** The last attempt, until it is overdue. */
  #newest: Duplicate | undefined;
  #cancelOverdue = (): void => {};

  constructor(client: Connector, owner: CandidateOwner) {
    this.#client = client;
    this.#owner = owner;
  }

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  /** Whether each attempt is over or overdue. */
  get mayStart(): boolean {
    return !this.#newest || !this.#all.has(this.#newest);
  }

  hasOlderThan({ startedMs }: Duplicate): boolean {
    return [...this.#all].some((candidate) => candidate.startedMs < startedMs);
  }

  /** Starts an attempt, and resolves when it is over. The first one that succeeds ends all others. */
  async start(trial: Trial): Promise<void> {
    const candidate = new Duplicate(this.#client);
    this.#all.add(candidate);
    this.#newest = candidate;
    this.#cancelOverdue();
    this.#cancelOverdue = after(SILENCE_MS, () => {
      this.#newest = undefined;
      this.#owner.onOverdue();
    });
    await candidate.attempt;
    const hasPassed = candidate.isReady && !this.#owner.isInNeed() && (await run(trial, candidate));
    if (!this.#all.delete(candidate)) return;
    if (candidate.isReady && (hasPassed || this.#owner.isInNeed())) {
      this.close();
      this.#owner.onSuccess(candidate);
      return;
    }
    const hasFailed = !candidate.isReady;
    candidate.close();
    if (hasFailed) this.#owner.onFailure(candidate);
  }

  close(): void {
    for (const candidate of this.#all) candidate.close();
    this.#all.clear();
    this.#cancelOverdue();
  }
}

function run(trial: Trial, candidate: Duplicate): Promise<boolean> {
  const cancelTimeout = after(OPEN_TIMEOUT_MS, () => candidate.close());
  return trial(candidate).finally(cancelTimeout);
}
