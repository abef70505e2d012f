import type { AttemptResult } from "../acquire/attempt.ts";
import type { Engine } from "../acquire/engine.ts";
import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import { LeaseState } from "../lease/lease-state.ts";
import type { EndedLease } from "../queue/succession.ts";
import { Turn } from "../queue/turn.ts";
import type { Primitive } from "../quorum/primitive.ts";
import type { Round } from "../quorum/round.ts";
import type { CancellableWait } from "../waiting/cancellable-wait.ts";
import type { SlowCommandTimer } from "./slow-command-timer.ts";

const isAnswered = (result: AttemptResult): boolean =>
  result instanceof LeaseState || result.isAnswered;

/**
 * The turn of a call of `once`. The calls behind it want its result more than the lock, so it leaves the order of the
 * queue in two cases: when its command is slow, and when its caller has aborted.
 */
export class LookupTurn extends Turn {
  readonly #slowCommandTimer: SlowCommandTimer;
  #hasLeftQueue = false;

  constructor(
    engine: Engine,
    primitive: Primitive,
    settings: Settings,
    slowCommandTimer: SlowCommandTimer,
  ) {
    super(engine, primitive, settings);
    this.#slowCommandTimer = slowCommandTimer;
  }

  override tryBegin(wait: CancellableWait): boolean {
    return this.#hasLeftQueue || super.tryBegin(wait);
  }

  override watchAttempt(attempt: Promise<AttemptResult>): void {
    this.#slowCommandTimer.watch(attempt, this.settings, () => this.#leaveQueue(), isAnswered);
  }

  override giveUp(): void {
    this.#preferNewestIfAborted();
    super.giveUp();
  }

  override end(): void {
    this.#preferNewestIfAborted();
    super.end();
  }

  override release(lease: EndedLease): Round {
    this.#preferNewestIfAborted();
    // With fencing no keys are reused, so there is always a round. A node may store the result long before it replies.
    const round = super.release(lease) as Round;
    this.#slowCommandTimer.watch(round.until(majorityAnswer), this.settings, () =>
      this.#leaveQueue(),
    );
    return round;
  }

  /** Lets the next call ask the nodes. This one goes on by itself, like a call of another process. */
  #leaveQueue(): void {
    this.#hasLeftQueue = true;
    this.queue.leave(this.entry);
  }

  /**
   * If callers have a time limit, the oldest waiter has hardly any time left. It would abort, too, and so would each one
   * after it, however healthy their source is by now. But a waiter that has outlived this call has a longer limit or
   * none, which the work may need.
   */
  #preferNewestIfAborted(): void {
    const hasTurn = this.entry.activeIn.length > 0;
    if (hasTurn && this.settings.signal?.aborted) this.queue.moveNewestToFront(this.entry);
  }
}
