import { runCall } from "../acquire/acquire.ts";
import type { Call } from "../acquire/call.ts";
import type { Engine } from "../acquire/engine.ts";
import { createCall, createPlace } from "../acquire/start-call.ts";
import type { WaitPolicy } from "../acquire/wait-policy.ts";
import type { Settings } from "../base/settings.ts";
import type { Vote } from "../base/vote.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { hasHeavyWaiterAhead, readLineStatuses } from "../line/lines.ts";
import type { Place } from "../line/place.ts";
import type { QueuedLease } from "../queue/held-lock.ts";
import type { CreateRefusal } from "../queue/queue-entry.ts";
import type { ResourceQueue } from "../queue/resource-queue.ts";
import { Turn } from "../queue/turn.ts";
import { getWeight } from "../quorum/primitive.ts";
import type { CancellableWait } from "../waiting/cancellable-wait.ts";
import type { Limit } from "./limit.ts";
import { createPermit } from "./permit.ts";

/** Acquires as many permits of a semaphore as `weight` says. */
export function acquirePermits(
  engine: Engine,
  limit: Limit,
  weight: number,
  settings: Settings,
  policy: WaitPolicy = {},
): Promise<LeaseState> {
  const { call } = new PermitTurn(engine, limit, weight, settings, policy);
  // Only a call with a LookupPolicy can end without a lease.
  return runCall(call) as Promise<LeaseState>;
}

/** The turn of a call of a semaphore, whose limit may change while the call waits or attempts. */
class PermitTurn extends Turn {
  readonly call: Call;
  readonly #limit: Limit;
  readonly #place: Place | undefined;
  /** The version of the limit under which the call has chosen its permits. */
  #version: number;
  /** The ticket that it had in the line of an earlier limit. With these, several processes keep their order. */
  #ticket: number | undefined;

  constructor(
    engine: Engine,
    limit: Limit,
    weight: number,
    settings: Settings,
    policy: WaitPolicy,
  ) {
    const primitive = createPermit(limit, settings, weight);
    const place = createPlace(engine, primitive, settings, policy);
    super(engine, primitive, settings, { place, isTry: policy.isTry });
    this.call = createCall(engine, this, policy, place);
    this.#limit = limit;
    this.#place = place;
    this.#version = limit.version;
  }

  override request(): void {
    if (!this.isTry) this.#limit.add(this.queue, this.entry, this.#interrupt);
    super.request();
  }

  /** `tryAcquire` is in the queue only while it holds. */
  override hold(lease: QueuedLease): void {
    if (this.isTry) this.#limit.add(this.queue, this.entry, this.#interrupt);
    super.hold(lease);
  }

  override tryBegin(wait: CancellableWait): boolean {
    if (!this.mayHold()) this.#stepBack();
    const hasBegun = super.tryBegin(wait);
    if (!hasBegun) return false;
    if (!this.isTry) this.#limit.noteAttempt(this.#interrupt);
    if (this.#isOutdated) this.#followLimit();
    return true;
  }

  /** The nodes do not count the holders of permits above the limit, and an attempt may have been sent before it fell. */
  override mayHold(): boolean {
    if (this.#limit.version === 0) return true;
    return !this.entry.isTooHeavy && !this.#resourceQueue?.isHeld(getWeight(this.primitive));
  }

  override noteLine(votes: readonly Vote[]): void {
    const statuses = readLineStatuses(votes);
    if (statuses.length === 0 || this.#isOutdated) return;
    this.queue.getAttemptRecord(this.entry).isBehindHeavyWaiter = hasHeavyWaiterAhead(statuses);
  }

  /** Calls that keep timing out would otherwise take each permit that is left for a heavy waiter of another process. */
  override mustRespectLine(): boolean {
    return this.#isBehindHeavyWaiter;
  }

  override noteFailure(createRefusal: CreateRefusal, isConclusive: boolean): boolean {
    if (this.#isOutdated) {
      // The votes say nothing about the new limit, so the call asks for its turn again without a delay.
      super.noteFailure(createRefusal, false);
      return false;
    }
    // The failure of a heavy call says nothing about a lighter one.
    const appliesToAll =
      (isConclusive || this.#isBehindHeavyWaiter) && getWeight(this.primitive) === 1;
    return super.noteFailure(createRefusal, appliesToAll);
  }

  /** Leaves the line and ends the delay before the limit changes. An attempt that has been sent goes on. */
  readonly #interrupt = (): void => {
    if (this.hasLease) return;
    this.detach();
    if (this.#place?.hasWaited) this.#ticket = this.#place.ticketNumber;
    this.#place?.leave();
    this.call.endDelay();
  };

  get #resourceQueue(): ResourceQueue | undefined {
    return this.queue.queues.get(this.#limit.queues[0]);
  }

  get #isBehindHeavyWaiter(): boolean {
    return this.#resourceQueue?.attempts?.isBehindHeavyWaiter === true;
  }

  get #isOutdated(): boolean {
    return this.#version !== this.#limit.version;
  }

  /** Chooses among the permits of the present limit, and takes the call's ticket to its line. */
  #followLimit(): void {
    this.#version = this.#limit.version;
    this.call.askFor(createPermit(this.#limit, this.settings, getWeight(this.primitive)));
    this.#place?.adopt(this.#ticket);
  }

  /** Lets the call wait for its turn again. */
  #stepBack(): void {
    this.detach();
    this.queue.stepBack(this.entry);
  }
}
