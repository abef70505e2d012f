import type { Clock } from "../runtime/clock.ts";
import type { CreateRefusal } from "./queue-entry.ts";

/** A call relies only on attempts from the last quarter of its wait. An older one may have missed many releases. */
const RECENT_PART = 0.25;

/** The same limit for long waits, in milliseconds. Calls that keep timing out cause an attempt this often. */
const RECENT_MS = 50;

/** What the calls in one queue know of each other's attempts. Times are by the monotonic clock. */
export interface AttemptRecord {
  /** The latest attempt that has ended, if it has found nothing free, or no majority. */
  refused?: { readonly sentMs: number; readonly createRefusal: CreateRefusal } | undefined;
  /** An attempt in progress of a call whose time is over. It resolves with such a refusal, or with nothing. */
  last?:
    | { readonly sentMs: number; readonly outcome: Promise<CreateRefusal | undefined> }
    | undefined;
  /** Whether the latest visit to the line has found a heavy waiter of another process ahead. */
  isBehindHeavyWaiter?: boolean;
}

/**
 * One call for a permit or a read lock, as it shares attempts with the other calls in its queue. If its time ends there,
 * it accepts the refusal of an attempt that another call has just sent, instead of asking again.
 */
export class SharedAttempts {
  /** A call can change its queue, so the record is looked up at each use. */
  readonly #getRecord: () => AttemptRecord;
  readonly #clock: Clock;
  readonly #startMs: number;
  /** When its attempt was sent, while that is in progress. */
  #sentMs: number | undefined;
  #endLastAttempt: ((createRefusal: CreateRefusal | undefined) => void) | undefined;

  constructor(getRecord: () => AttemptRecord, clock: Clock) {
    this.#getRecord = getRecord;
    this.#clock = clock;
    this.#startMs = clock.monotonicMs();
  }

  /** Resolves with the refusal that this call may accept now that its time is over, if there is one. */
  async findRefusal(): Promise<CreateRefusal | undefined> {
    const { last, refused } = this.#getRecord();
    const nowMs = this.#clock.monotonicMs();
    const sinceMs = nowMs - Math.min(RECENT_MS, RECENT_PART * (nowMs - this.#startMs));
    const isAttempting = this.#sentMs !== undefined;
    if (last && last.sentMs > sinceMs && !isAttempting) return last.outcome;
    return refused && refused.sentMs > sinceMs ? refused.createRefusal : undefined;
  }

  /** Notes that the call attempts. If it goes on to ask for further permits, that is still the same attempt. */
  begin(isLast: boolean): void {
    this.#sentMs ??= this.#clock.monotonicMs();
    if (!isLast || this.#endLastAttempt) return;
    const { promise: outcome, resolve } = Promise.withResolvers<CreateRefusal | undefined>();
    const last = { sentMs: this.#sentMs, outcome };
    const record = this.#getRecord();
    record.last = last;
    this.#endLastAttempt = (createRefusal) => {
      if (record.last === last) record.last = undefined;
      resolve(createRefusal);
    };
  }

  /** Notes the end of its attempt, if it has one. Pass the refusal if other calls would have been refused, too. */
  end(createRefusal?: CreateRefusal): void {
    const sentMs = this.#sentMs;
    if (sentMs === undefined) return;
    this.#sentMs = undefined;
    this.#getRecord().refused = createRefusal && { sentMs, createRefusal };
    this.#endLastAttempt?.(createRefusal);
  }
}
