import type { Events } from "../base/events.ts";
import type { FailedVote } from "../base/vote.ts";
import type { Warnings } from "../base/warnings.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Background } from "./background.ts";

/** A failure that is over within this time is not worth a warning. */
export const WARN_AFTER_MS = 750;

/** A node that rejects locks still denies those that are held. So a denial ends its rejections only after this time. */
const DENIAL_COUNTS_AFTER_MS = 5_000;

/** Partial failures are worth a warning once they span this time. A longer gap between two starts a new series. */
const PARTIAL_FAILURE_SPAN_MS = 5_000;

interface Series {
  readonly firstMs: number;
  readonly lastMs: number;
}

interface WarningHost {
  readonly clock: Clock;
  readonly events: Events;
  readonly warnings: Warnings;
  readonly background: Background;
}

interface PendingWarning {
  /** The latest failure. */
  vote: FailedVote;
  readonly dueMs: number;
  readonly cancel: () => void;
}

/** Decides when a node has failed for long enough to be named on the console. Times are those of the monotonic clock. */
export class FailureWarning {
  readonly #host: WarningHost;
  /** While the node has not answered since a failure: the warning that is due. */
  #pending: PendingWarning | undefined;
  /** While it rejects locks. Such a node answers other commands, so an answer does not end this. */
  #rejections: Series | undefined;
  /** The latest failures that may affect only some locks. A grant does not end this. */
  #partialFailures: Series | undefined;

  constructor(host: WarningHost) {
    this.#host = host;
  }

  /** Warns unless the node answers soon. With `isUrgent`, warns immediately. */
  noteFailure(vote: FailedVote, isUrgent: boolean): void {
    if (!this.#isWanted) return;
    this.#pending ??= this.#schedule(vote);
    this.#pending.vote = vote;
    // In a Worker the timer may have ended with its request.
    const isOverdue = this.#nowMs() > this.#pending.dueMs;
    if (isOverdue || isUrgent) this.#print(vote);
  }

  /** Warns if the node has rejected locks for some time, whatever else it has answered meanwhile. */
  noteRejection(vote: FailedVote): void {
    const lastMs = this.#nowMs();
    const firstMs = this.#rejections?.firstMs ?? lastMs;
    this.#rejections = { firstMs, lastMs };
    if (lastMs > firstMs + WARN_AFTER_MS) this.#print(vote);
  }

  /** Warns if the node has kept failing for some locks, even if it has granted others meanwhile. */
  notePartialFailure(vote: FailedVote): void {
    const previous = this.#partialFailures;
    const lastMs = this.#nowMs();
    const isSameSeries =
      previous !== undefined && lastMs <= previous.lastMs + PARTIAL_FAILURE_SPAN_MS;
    const firstMs = isSameSeries ? previous.firstMs : lastMs;
    this.#partialFailures = { firstMs, lastMs };
    if (lastMs > firstMs + PARTIAL_FAILURE_SPAN_MS) this.#print(vote);
  }

  /** Warns immediately that the node's server was replaced. The outage before that is over. */
  notePause(vote: FailedVote): void {
    this.noteAnswer();
    if (this.#isWanted) this.#host.warnings.printPause(vote, "nodeFailed");
  }

  /** Notes that the node has denied an acquisition. A process that only waits for a holder gets no other answer. */
  noteDenial(): void {
    if (this.#rejections && this.#nowMs() > this.#rejections.lastMs + DENIAL_COUNTS_AFTER_MS)
      this.#rejections = undefined;
  }

  /** Warns again unless the node answers soon. Rounds do not wait for a suspected node, so it has no new failures. */
  noteSkipped(): void {
    const pending = this.#pending;
    if (!pending || this.#nowMs() <= pending.dueMs) return;
    pending.cancel();
    this.#pending = this.#schedule(pending.vote);
  }

  noteAnswer(): void {
    this.#pending?.cancel();
    this.#pending = undefined;
  }

  noteRecovery(): void {
    this.#rejections = undefined;
  }

  #schedule(vote: FailedVote): PendingWarning {
    const cancel = this.#host.background.schedule(WARN_AFTER_MS, () => this.#print(pending.vote));
    const pending = { vote, dueMs: this.#nowMs() + WARN_AFTER_MS, cancel };
    return pending;
  }

  #print(vote: FailedVote): void {
    if (this.#isWanted) this.#host.warnings.printFailure(vote, "nodeFailed");
  }

  get #isWanted(): boolean {
    const { warnings, events, background } = this.#host;
    return warnings.isOn && !background.isClosed && !events.isHeard("nodeFailed");
  }

  #nowMs(): number {
    return this.#host.clock.monotonicMs();
  }
}
