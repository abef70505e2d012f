import { isClientRefused, isForbidden } from "../../base/error-kinds.ts";
import { LeaseLostError, type QuorumUnreachableError, withUsualCauses } from "../../base/errors.ts";
import { deadlineAfter, remainingMs } from "../../base/validity.ts";
import { COUNTER_ELECTION_CAMPAIGN, COUNTER_ELECTION_RESIGN } from "../../lua/scripts.generated.ts";
import { refusedClientError, unsupportedError } from "../../nodes/run-script.ts";
import { type Instant, readClocks } from "../../runtime/clock.ts";
import type { LeaderTerm } from "../base-election.ts";
import type { LeaderHealth } from "../leader-health.ts";
import { Renewal } from "../renewal.ts";
import type { CounterNode } from "./counter-node.ts";
import type { CounterSettings } from "./counter-options.ts";

/**
 * A term of a {@link CounterElection}: from the attempt to be elected until the resignation. Each one has an id of its
 * own, so that commands of an earlier term have no effect.
 */
export class CounterTerm implements LeaderTerm {
  /** When this candidate was elected, by the node's clock, in microseconds. */
  term = 0;
  /** Set when this process leads. Until then, nothing holds back a renewal. */
  health: LeaderHealth | undefined;
  readonly #counterNode: CounterNode;
  readonly #settings: CounterSettings;
  readonly #id: string;
  readonly #report: (error: unknown) => void;
  readonly #abortController = new AbortController();
  /** The count of the last renewal, or "0" before the election. */
  #lastCount = "0";
  /** Until when no other candidate can be elected. */
  #deadline: Instant | undefined;
  /** Whether the term was lost or has ended. It is not renewed any more. */
  #isOver = false;
  /** Whether the node may still have our id. */
  #isNamed = true;
  /** When the office delay ends, by the monotonic clock. */
  #delayedUntilMs = Infinity;
  #isLeading = false;
  #decide: (isLeading: boolean) => void = () => {};
  #reject: (error: TypeError) => void = () => {};
  readonly #renewal: Renewal;
  #lastIncrement: Promise<void> | undefined;
  /** Why the last renewal has failed, if it has. */
  #failure: QuorumUnreachableError | undefined;
  #loss: LeaseLostError | undefined;

  /** @param report - Receives the errors of failed commands. */
  constructor(
    counterNode: CounterNode,
    settings: CounterSettings,
    id: string,
    report: (error: unknown) => void,
  ) {
    this.#counterNode = counterNode;
    this.#settings = settings;
    this.#id = id;
    this.#report = report;
    const { clock, retryPeriodMs } = settings;
    this.#renewal = new Renewal(clock, {
      check: () => (this.#isHeld() ? this.#leftMs() : 0),
      isHealthy: () => this.health?.check() ?? Promise.resolve(true),
      renew: () => {
        this.health?.clearObstacle();
        this.#lastIncrement = this.#increment();
        return this.#lastIncrement;
      },
      nextMs: (fromMs) =>
        Math.min(
          fromMs + retryPeriodMs,
          this.#delayedUntilMs > fromMs ? this.#delayedUntilMs : Infinity,
        ),
      // While this process leads, only its work keeps it alive.
      after: (ms, callback) => clock.after(ms, callback, this.#isLeading),
    });
  }

  /** Aborts when the term is lost. Reading it checks the clocks. */
  get signal(): AbortSignal {
    this.#isHeld();
    return this.#abortController.signal;
  }

  abort(reason?: unknown): void {
    this.#abortController.abort(reason);
  }

  /**
   * Competes, and renews the term if elected. Resolves with whether this process leads. It does from the first renewal
   * after `officeDelayMs` on. An earlier one could be of a database that was replaced by an older replica afterwards.
   *
   * @throws TypeError if the node does not allow the election's key or commands.
   */
  campaign(): Promise<boolean> {
    return new Promise((resolve, reject) => {
      this.#decide = resolve;
      this.#reject = reject;
      this.#renewal.start(-Infinity);
    });
  }

  async leave(): Promise<LeaseLostError | undefined> {
    this.#isOver = true;
    this.#renewal.stop();
    // Otherwise the renewal could be executed after the resignation.
    await this.#lastIncrement;
    if (!this.#isNamed) return this.#loss;
    const wasGone = await this.#resign();
    // A late reply to a failed renewal causes a second resignation, and so does a driver that repeats commands.
    const isCertain = !this.#failure && this.#counterNode.isAtMostOnce && this.#leftMs() > 0;
    if (wasGone && isCertain) this.#lose(withUsualCauses("lost: its key was gone at its end"));
    return this.#loss;
  }

  /** Resolves with whether the node has answered that it no longer had this term. */
  async #resign(): Promise<boolean> {
    try {
      const { own } = await this.#counterNode.run(COUNTER_ELECTION_RESIGN, [this.#id]);
      return own === "0";
    } catch (error) {
      this.#report(error);
      return false;
    }
  }

  /** Increments the count to be elected or renewed. Never rejects, and resolves within the node's timeout. */
  async #increment(): Promise<void> {
    const { clock, termMs, driftFactor, officeDelayMs } = this.#settings;
    const from = readClocks(clock);
    const isFirst = this.#lastCount === "0";
    try {
      const { own, term, id } = await this.#counterNode.run(
        COUNTER_ELECTION_CAMPAIGN,
        [this.#id, this.#lastCount, String(termMs)],
        {
          isCandidate: !this.#isLeading,
          isRenewal: this.#isLeading,
          // The late command may have been executed after the resignation.
          onLateReply: () => {
            if (this.#isOver) this.#resign();
          },
        },
      );
      this.#failure = undefined;
      this.#isNamed = id === this.#id;
      // A leader that counts 1 was elected again after its term had ended, which would be another term.
      if (own === "0" || (own === "1") !== isFirst) {
        const why = "lost: the node has another leader, or has fallen back";
        return this.#lose(this.#leftMs() > 0 ? withUsualCauses(why) : why);
      }
      if (!this.#isHeld()) return;
      this.#lastCount = own;
      this.term = term;
      this.#deadline = deadlineAfter(from, termMs, driftFactor);
      if (isFirst) this.#delayedUntilMs = clock.monotonicMs() + officeDelayMs;
      if (from.monotonicMs < this.#delayedUntilMs) return;
      this.#isLeading = true;
      this.#decide(true);
    } catch (error) {
      this.#failure = error as QuorumUnreachableError;
      const [vote] = this.#failure.votes;
      if (vote?.outcome === "failed" && isClientRefused(vote.cause)) {
        // The campaign may have won, and would keep the other candidates out for a term.
        await this.#resign();
        this.#reject(refusedClientError(vote));
        this.#lose("not won: the adapter refuses its client");
      } else if (isFirst && vote?.outcome === "failed" && isForbidden(vote.cause)) {
        this.#reject(unsupportedError("CounterElection", vote));
      } else {
        this.#report(error);
      }
      if (isFirst) this.#lose("not won: the node has not answered");
    }
  }

  /** Whether the term is not over. Once this has returned false, the term is lost for good. */
  #isHeld(): boolean {
    if (!this.#isOver && this.#leftMs() <= 0) {
      const why = `not renewed within its term (${this.#settings.termMs} ms)`;
      this.#lose(this.health?.explain(why, this.#failure) ?? why);
    }
    return !this.#isOver;
  }

  #lose(why: string): void {
    this.#isOver = true;
    this.#loss ??= new LeaseLostError([this.#counterNode.name], why, undefined, this.#failure);
    this.#abortController.abort(this.#loss);
    this.#decide(false);
  }

  #leftMs(): number {
    // There is no deadline before the first answer.
    if (!this.#deadline) return Infinity;
    return remainingMs(this.#deadline, readClocks(this.#settings.clock));
  }
}
