/*
 * The public types that all kinds of election share.
 */

/** What the work of a leader receives. */
export interface Leadership {
  /**
   * The number of this term. It is larger than those of all earlier leaders, and stays the same as long as this
   * process leads. Send it with each write, as a fencing token.
   */
  readonly term: number;
  /**
   * Aborts when this process has to stop: it could not renew in time, it resigned, or the signal of `run` aborted.
   * `leadership.signal` checks the clocks each time it is read, so `leadership.signal.aborted` is right even if timers
   * are late. A signal that was stored in a variable can abort late.
   *
   * A leader whose event loop is blocked cannot renew. Its timers can fire once more afterwards, so check this signal
   * at each tick. If the work ignores the signal, the process keeps leading until the servers cannot be reached,
   * `healthCheck` fails or `stallMs` passes. After that, the work runs concurrently with the next leader's.
   */
  readonly signal: AbortSignal;
  /** Reports that work was done. With `stallMs`, a leader that does not call it loses the election. */
  progress(): void;
}

/** Who leads. */
export interface Leader {
  readonly candidateId: string;
  readonly term: number;
  /** How long the leader leads without a renewal, in milliseconds. An estimate. */
  readonly remainingMs: number;
}

/** The work that runs while this process leads. */
export type LeaderWork = (leadership: Leadership) => unknown;

/** Options of `run`. */
export interface RunOptions {
  /**
   * Ends the candidacy. The work's signal aborts, and `run` returns when the work has ended and another process can
   * lead.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * Returns after one term instead of competing again.
   *
   * @defaultValue false
   */
  readonly once?: boolean | undefined;
  /**
   * With `once`, `"throw"` makes `run` throw a LeaseLostError if the term was lost. `"return"` turns that off, and also
   * the warning of a lost term.
   *
   * @defaultValue the Redlock's option, or else "throw"
   */
  readonly onLost?: "return" | "throw" | undefined;
}

/** All events of an election, and what their listeners receive. */
export interface ElectionEvents {
  /**
   * Another process leads, or none does. The first event says who leads now. While somebody listens, the nodes are
   * asked every `retryPeriodMs`, so the event can be that late, and very short terms may be missed.
   */
  change: { readonly leader: Leader | null };
  /** This process leads now. */
  elected: { readonly term: number };
  /** This process no longer leads. Its work may still be running. `reason` is that of the work's signal. */
  deposed: { readonly term: number; readonly reason: unknown };
  /** Something failed. The election goes on. */
  error: { readonly error: unknown };
}

/** Options that all kinds of election have. */
export interface CandidateOptions {
  /**
   * What others see of this process. Not for secrets.
   *
   * @defaultValue a random name
   */
  readonly candidateId?: string | undefined;
  /** The default of `candidateId`, under the name that locks use. */
  readonly owner?: string | undefined;
  /** The default of `leaseMs` or `termMs`, under the name that locks use. */
  readonly ttlMs?: number | undefined;
  /**
   * Called before each renewal. If it returns false, throws or does not answer, the leader does not renew. It loses
   * the election unless a later check succeeds in time.
   *
   * Use it to detect a leader that is cut off from something it needs, such as its database. A check such as
   * `() => database.ping()` does not detect a query that hangs on another connection, but `stallMs` does.
   */
  readonly healthCheck?: (() => boolean | PromiseLike<boolean>) | undefined;
  /**
   * The leader stops renewing if `leadership.progress()` has not been called for this many milliseconds. Above 0, or
   * Infinity. Delays count, too, so allow for your longest step plus the delay before it.
   *
   * A leader that exceeded this time competes again only after its work finishes.
   *
   * @defaultValue Infinity
   */
  readonly stallMs?: number | undefined;
}
