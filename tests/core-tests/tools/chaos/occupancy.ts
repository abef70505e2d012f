import type { Leaving, Visit } from "./messages.ts";

/**
 * A stay in the resource. It ends when the holder leaves or, unless it is unstoppable, no longer believes in its lease.
 */
export interface Stay extends Omit<Visit, "deadlineMs" | "held"> {
  readonly client: number;
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Overlap {
  readonly stays: readonly [Stay, Stay];
  readonly forMs: number;
}

type OpenStay = Omit<Stay, "untilMs"> & { readonly deadlineMs: number };

/**
 * Finds stays that overlap. Each stay is checked when it is over, because only then its holder has reported all
 * extensions.
 */
export class Occupancy {
  readonly overlaps: Overlap[] = [];
  /** The stays that are over. */
  readonly stays: Stay[] = [];
  entries = 0;
  /** Entries after the deadline, because the process was paused between its check and the entry. */
  late = 0;
  /** Entries without a valid lease although the process was not paused. */
  unheld = 0;
  readonly #open = new Map<string, OpenStay>();
  #over: Stay[] = [];

  enter(client: number, entry: number, visit: Visit, nowMs: number): void {
    const { held, ...rest } = visit;
    this.entries++;
    if (!held) this.unheld++;
    if (visit.deadlineMs <= nowMs) this.late++;
    this.#open.set(`${client}/${entry}`, { ...rest, client, fromMs: nowMs });
  }

  leave(client: number, entry: number, leaving: Leaving, nowMs: number): void {
    const stay = this.#open.get(`${client}/${entry}`);
    if (!stay) throw new Error(`client ${client} leaves ${entry}, which it never entered`);
    this.#open.delete(`${client}/${entry}`);
    const { deadlineMs, lostMs = Infinity } = leaving;
    const untilMs = stay.isUnstoppable ? nowMs : Math.min(nowMs, deadlineMs, lostMs);
    this.#judge({ ...stay, untilMs });
  }

  /** Ends the stays that nobody has left, at their deadlines. */
  finish(nowMs: number): void {
    for (const [key, stay] of this.#open) {
      this.#open.delete(key);
      this.#judge({ ...stay, untilMs: Math.min(nowMs, stay.deadlineMs) });
    }
  }

  #judge(stay: Stay): void {
    this.stays.push(stay);
    for (const other of this.#over) {
      const forMs = overlapMs(stay, other);
      if (forMs > 0) this.overlaps.push({ stays: [other, stay], forMs });
    }
    // Stays that ended before all open ones began cannot overlap with later ones.
    const earliestMs = Math.min(stay.fromMs, ...[...this.#open.values()].map((o) => o.fromMs));
    this.#over = [...this.#over, stay].filter(({ untilMs }) => untilMs > earliestMs);
  }
}

function overlapMs(a: Stay, b: Stay): number {
  // A holder may use its lease several times at once.
  if (a.token === b.token || !a.resources.some((name) => b.resources.includes(name))) return 0;
  return Math.min(a.untilMs, b.untilMs) - Math.max(a.fromMs, b.fromMs);
}
