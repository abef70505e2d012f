import { isComplete, majorityAnswer } from "../base/tally.ts";
import { deadlineAfter, laterBy, remainingMs } from "../base/validity.ts";
import type { VotesByNode } from "../base/vote.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { createSharedExtension } from "../quorum/shared-extension.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import { BLOCKED_MS, type SharedTimer } from "../runtime/shared-timer.ts";
import type { BaseLease } from "./base-lease.ts";
import { EXTEND_AT } from "./extension-plan.ts";
import type { Beat } from "./extension-rounds.ts";

/** The server runs nothing else during a script, and this many keys take it about half a millisecond. */
const MOST_LEASES = 100;

/**
 * The time between beats has this many slots. Those in one slot run at its start, and so share a wake-up. With 32 slots,
 * they took a third more CPU time.
 */
const SLOTS = 4;

/** Timers and the wall clock count whole milliseconds, so a time can be this much earlier than it was planned. */
const ROUNDING_MS = 2;

/** What the heartbeats of one Redlock share. */
export interface HeartbeatHost {
  readonly nodeGroup: NodeGroup;
  readonly timer: SharedTimer;
  /** Whether there may be beats now. */
  readonly isOn: boolean;
  turnOff(): void;
  /** Called when a heartbeat gets room for another lease, or has none any more because it is full or has ended. */
  noteRoom(heartbeat: Heartbeat): void;
}

/**
 * Extends up to 100 leases of one TTL with one timer and one round, a **beat**, which gives them one deadline.
 *
 * It knows only success. A lease that a node has not extended, or that cannot wait for another beat, is dismissed: it gets its
 * own timer back and extends itself. So a heartbeat never loses or repairs a lease.
 */
export class Heartbeat {
  readonly ttlMs: number;
  readonly #driftFactor: number;
  readonly #host: HeartbeatHost;
  readonly #leases = new Set<BaseLease>();
  /** When the next beat is due, by the monotonic clock. */
  #dueMs = 0;
  #cancelTimer: (() => void) | undefined;

  /** Plans the first beat for `lease`, which the caller adds next. */
  constructor(host: HeartbeatHost, lease: BaseLease, dueMs: number) {
    this.ttlMs = lease.extender.ttlMs;
    this.#driftFactor = lease.settings.driftFactor;
    this.#host = host;
    this.#schedule(this.#roundToSlot(dueMs));
  }

  get hasRoom(): boolean {
    return this.#leases.size > 0 && this.#leases.size < MOST_LEASES;
  }

  /** Whether the next beat comes no later than `dueMs`, when the lease would wake by itself. */
  suits(lease: BaseLease, dueMs: number): boolean {
    return this.#dueMs <= dueMs + ROUNDING_MS && lease.settings.driftFactor === this.#driftFactor;
  }

  /** Takes the place of a lease's timer. The lease leaves when it cancels that, as it does before each change. */
  add(lease: BaseLease): void {
    lease.replaceTimer(this.#delete.bind(this, lease));
    this.#leases.add(lease);
    this.#host.noteRoom(this);
  }

  #delete(lease: BaseLease): void {
    if (!this.#leases.delete(lease)) return;
    if (this.#leases.size === 0) this.#cancelTimer?.();
    this.#host.noteRoom(this);
  }

  #schedule(dueMs: number): void {
    const { nodeGroup, timer } = this.#host;
    this.#dueMs = dueMs;
    const delayMs = Math.max(0, dueMs - nodeGroup.clock.monotonicMs());
    this.#cancelTimer = timer.after(delayMs, () => this.#onDue());
  }

  #onDue(): void {
    const { isOn, nodeGroup } = this.#host;
    const now = readClocks(nodeGroup.clock);
    const hasBlocked = now.monotonicMs - this.#dueMs >= BLOCKED_MS;
    const nextMs = now.monotonicMs + this.#intervalMs;
    // A process that blocks needs the whole interval to read the answers.
    this.#schedule(hasBlocked ? nextMs : this.#roundToSlot(nextMs));
    const untilNextMs = this.#dueMs - now.monotonicMs;
    // One lease extends itself with fewer commands.
    const isUseful = isOn && this.#leases.size > 1;
    for (const lease of this.#leases) {
      if (isUseful && canInclude(lease, now, untilNextMs)) continue;
      // The next turn of a process that blocks may come too late for a timer.
      if (hasBlocked) lease.check();
      else lease.schedule();
    }
    if (this.#leases.size > 0) this.#beat([...this.#leases], now);
    // After a late beat, a deadline may come before the next one. The beat still keeps the keys alive at once, while
    // thousands of separate extensions could take seconds.
    for (const lease of this.#leases)
      if (remainingMs(lease.deadline, now) <= untilNextMs) lease.schedule();
  }

  async #beat(leases: readonly BaseLease[], from: Instant): Promise<void> {
    const { ttlMs } = this;
    const claims = leases.map(({ lock }) => lock.claim);
    const denied = new Set<BaseLease>();
    const round = createSharedExtension(claims, ttlMs, {
      onDenial: (position) => {
        const lease = leases[position] as BaseLease;
        denied.add(lease);
        this.#dismissToExtend(lease);
      },
      onFailure: () => {
        for (const lease of leases) this.#dismissToExtend(lease);
      },
      onUnsupported: () => this.#host.turnOff(),
    });
    const { promise: decided, resolve } = Promise.withResolvers<void>();
    const beat: Beat = { round, ttlMs, sentMs: from.monotonicMs, decided };
    for (const { extender } of leases) extender.rounds.beginBeat(beat);
    round.onDecision(isComplete, () => {
      for (const { keyStates } of claims) keyStates.endExtension(round);
    });
    round.send();

    if ((await round.until(majorityAnswer)) === "yes") {
      const extended = leases.filter((lease) => !denied.has(lease));
      this.#renew(extended, from, round.votesByNode);
    }
    for (const { extender } of leases) extender.rounds.endBeat(beat);
    resolve();
  }

  /** Also renews the leases that have left during the beat, but those plan their next extension themselves. */
  #renew(leases: readonly BaseLease[], from: Instant, votes: Readonly<VotesByNode>): void {
    const deadline = deadlineAfter(from, this.ttlMs, this.#driftFactor);
    const dueAt = laterBy(from, this.#intervalMs);
    const now = readClocks(this.#host.nodeGroup.clock);
    for (const lease of leases) {
      lease.renew(deadline, votes, now);
      if (this.#leases.has(lease)) lease.extender.plan.planAt(dueAt);
    }
  }

  /** The lease's own extension finds out what is wrong, and reports or repairs it. */
  #dismissToExtend(lease: BaseLease): void {
    if (!this.#leases.has(lease)) return;
    lease.extender.plan.planAt(readClocks(this.#host.nodeGroup.clock));
    lease.schedule();
  }

  #roundToSlot(dueMs: number): number {
    const slotMs = this.#intervalMs / SLOTS;
    return Math.floor((dueMs + ROUNDING_MS) / slotMs) * slotMs;
  }

  get #intervalMs(): number {
    return this.ttlMs * EXTEND_AT;
  }
}

/** Whether a beat may extend a lease now. If the lease reaches its hold limit before the next one, it needs a timer. */
const canInclude = (
  { deadline, extender, lock }: BaseLease,
  now: Instant,
  untilNextMs: number,
): boolean =>
  remainingMs(deadline, now) > 0 &&
  extender.limit.remainingMs(now) > untilNextMs &&
  extender.isIdle &&
  lock.claim.keyStates.isSteady;
