import type { Leaving, Visit } from "./messages.ts";

/** A stay in the resource. It ends when the holder leaves or no longer believes in its lease. */
export interface Stay {
  readonly client: number;
  readonly token: string;
  readonly resources: readonly string[];
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Overlap {
  readonly stays: readonly [Stay, Stay];
  readonly forMs: number;
}

type OpenStay = Omit<Stay, "untilMs"> & { readonly deadlineMs: number };

/**
 * Finds stays that overlap although both holders believed that their leases were valid. Each stay is checked when it is
 * over, because only then its holder has reported all extensions.
 */
export class Occupancy {
  readonly overlaps: Overlap[] = [];
  entries = 0;
  /** Entries after the deadline, because the process was paused between its check and the entry. */
  late = 0;
  /** Entries without a valid lease although the process was not paused. */
  unheld = 0;
  readonly #open = new Map<string, OpenStay>();
  #over: Stay[] = [];

  enter(client: number, entry: number, visit: Visit, nowMs: number): void {
    const { token, resources, deadlineMs, held } = visit;
    this.entries++;
    if (!held) this.unheld++;
    if (deadlineMs <= nowMs) this.late++;
    const stay = { client, token, resources, deadlineMs, fromMs: nowMs };
    this.#open.set(`${client}/${entry}`, stay);
  }

  leave(client: number, entry: number, leaving: Leaving, nowMs: number): void {
    const stay = this.#open.get(`${client}/${entry}`);
    if (!stay) throw new Error(`client ${client} leaves ${entry}, which it never entered`);
    this.#open.delete(`${client}/${entry}`);
    const { deadlineMs, lostMs = Infinity } = leaving;
    this.#judge({ ...stay, untilMs: Math.min(nowMs, deadlineMs, lostMs) });
  }

  /** Ends the stays that nobody has left, at their deadlines. */
  finish(nowMs: number): void {
    for (const [key, stay] of this.#open) {
      this.#open.delete(key);
      this.#judge({ ...stay, untilMs: Math.min(nowMs, stay.deadlineMs) });
    }
  }

  #judge(stay: Stay): void {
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
