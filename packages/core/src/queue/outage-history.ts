import type { Vote } from "../base/vote.ts";

const REASONS = ["outage", "pause"] as const;

/** The reasons for a missing quorum that pass by themselves. */
export type OutageReason = (typeof REASONS)[number];

/** What a failed attempt says about an outage or a pause. Times are by the monotonic clock. */
export interface Outage {
  readonly reason: OutageReason;
  readonly votes: readonly Vote[];
  readonly sinceMs: number;
  /** When it stops counting, unless another attempt ends or prolongs it before. */
  readonly untilMs: number;
}

/** How much of its wait a call has lost to outages and pauses. */
export interface LostTime {
  readonly ms: number;
  /** Whichever of the two has taken longer. */
  readonly reason: OutageReason;
  /** Those of the latest attempt that has failed for this reason. */
  readonly votes: readonly Vote[];
}

/** A time in which all attempts have failed for the same reason. It is empty until the first of them has. */
interface Span {
  reason: OutageReason | undefined;
  sinceMs: number;
  untilMs: number;
  /** The total length of all earlier spans. */
  readonly earlierMs: Readonly<Record<OutageReason, number>>;
}

/**
 * The outages of one resource. It keeps only totals and the latest span, and each call keeps the span in which it has
 * begun. So neither the number of calls nor the number of outages makes an attempt cost more.
 */
export class OutageHistory {
  watchers = 0;
  span: Span = {
    reason: undefined,
    sinceMs: -Infinity,
    untilMs: -Infinity,
    earlierMs: { outage: 0, pause: 0 },
  };
  readonly votes: Record<OutageReason, readonly Vote[]> = { outage: [], pause: [] };

  add({ reason, votes, sinceMs, untilMs }: Outage): void {
    if (this.span.reason !== reason || this.span.untilMs < sinceMs) this.endSpan(sinceMs);
    const { span } = this;
    if (!span.reason) span.sinceMs = Math.max(span.sinceMs, sinceMs);
    span.reason = reason;
    span.untilMs = Math.max(span.untilMs, untilMs);
    this.votes[reason] = votes;
  }

  endSpan(atMs: number): void {
    const { span } = this;
    if (!span.reason) return;
    const endMs = limitTo(span, atMs);
    span.untilMs = endMs;
    const earlierMs = { ...span.earlierMs, [span.reason]: totalMs(span, span.reason, endMs) };
    this.span = { reason: undefined, sinceMs: endMs, untilMs: endMs, earlierMs };
  }
}

const limitTo = ({ sinceMs, untilMs }: Span, atMs: number): number =>
  Math.max(sinceMs, Math.min(atMs, untilMs));

/** The time that was lost for this reason until `atMs`, in this span and all earlier ones. */
const totalMs = (span: Span, reason: OutageReason, atMs: number): number =>
  span.earlierMs[reason] + (span.reason === reason ? limitTo(span, atMs) - span.sinceMs : 0);

/** The outages and pauses during the wait of one call. */
export class OutageWatch {
  readonly #histories: Map<string, OutageHistory>;
  readonly #startMs: number;
  readonly #watched: readonly { resource: string; history: OutageHistory; firstSpan: Span }[];

  constructor(
    histories: Map<string, OutageHistory>,
    resources: readonly string[],
    startMs: number,
  ) {
    this.#histories = histories;
    this.#startMs = startMs;
    this.#watched = resources.map((resource) => {
      const history = histories.getOrInsertComputed(resource, () => new OutageHistory());
      history.watchers++;
      return { resource, history, firstSpan: history.span };
    });
  }

  /** What the call has lost by the time at which it has waited this long, for the resource that has cost it most. */
  measure(waitedMs: number): LostTime {
    const startMs = this.#startMs;
    const times = this.#watched.map(({ history, firstSpan }): LostTime => {
      const [outageMs, pauseMs] = REASONS.map(
        (reason) =>
          totalMs(history.span, reason, startMs + waitedMs) - totalMs(firstSpan, reason, startMs),
      ) as [number, number];
      const reason = pauseMs > outageMs ? "pause" : "outage";
      return { ms: outageMs + pauseMs, reason, votes: history.votes[reason] };
    });
    return times.reduce((most, time) => (time.ms > most.ms ? time : most));
  }

  end(): void {
    for (const { resource, history } of this.#watched) {
      history.watchers--;
      if (history.watchers === 0) this.#histories.delete(resource);
    }
  }
}
