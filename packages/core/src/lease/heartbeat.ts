import type { Settings } from "../base/settings.ts";
import { deadlineAfter, laterBy, remainingMs } from "../base/validity.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import { BLOCKED_MS, type SharedTimer } from "../runtime/shared-timer.ts";
import type { BaseLease } from "./base-lease.ts";
import { runBeat } from "./beat.ts";
import { EXTEND_AT } from "./extension-plan.ts";

/** The server runs nothing else during a script, and this many keys take it about half a millisecond. */
const MOST_LEASES = 100;

/**
 * The time between beats has this many slots. Those in one slot run at its start, and so share a wake-up. With 32
 * slots, they took a third more CPU time.
 */
const SLOTS = 4;

/** Timers and the wall clock count whole milliseconds, so a time can be this much earlier than it was planned. */
const ROUNDING_MS = 2;

/** The leases of a heartbeat agree in these options, which decide the deadline and the timeouts of a beat. */
const SHARED_OPTIONS = ["driftFactor", "nodeTimeoutMs", "ttlMs"] as const;

/** What the heartbeats of one Redlock share. */
export interface HeartbeatHost {
  readonly nodeGroup: NodeGroup;
  readonly timer: SharedTimer;
  /** Whether there may be beats now. */
  readonly isOn: boolean;
  turnOff(forMs: number): void;
  /** Called when a heartbeat gets room for another lease, or has none any more because it is full or has ended. */
  noteRoom(heartbeat: Heartbeat): void;
}

/**
 * Extends up to 100 leases of one TTL with one timer and one round, a **beat**, which gives them one deadline.
 *
 * It only renews leases, and never loses or repairs one. A lease that a node has not extended, or that cannot wait for
 * the next beat, is dismissed: it gets its own timer back and extends itself.
 */
export class Heartbeat {
  readonly ttlMs: number;
  /** Not all settings of the first lease, whose signal would stay in memory. */
  readonly #options: Pick<Settings, (typeof SHARED_OPTIONS)[number]>;
  readonly #host: HeartbeatHost;
  readonly #leases = new Set<BaseLease>();
  /** When the next beat is due, by the monotonic clock. */
  #dueMs = 0;
  #cancelTimer: (() => void) | undefined;

  /** Plans the first beat for `lease`, which the caller adds next. */
  constructor(host: HeartbeatHost, lease: BaseLease, dueMs: number) {
    const { driftFactor, nodeTimeoutMs, ttlMs } = lease.settings;
    this.ttlMs = lease.extender.ttlMs;
    this.#options = { driftFactor, nodeTimeoutMs, ttlMs };
    this.#host = host;
    this.#schedule(this.#roundToSlot(dueMs));
  }

  get hasRoom(): boolean {
    return this.#leases.size > 0 && this.#leases.size < MOST_LEASES;
  }

  /** @param dueMs - When the lease would wake by itself. The next beat must not come later. */
  suits({ settings }: BaseLease, dueMs: number): boolean {
    const isInTime = this.#dueMs <= dueMs + ROUNDING_MS;
    return isInTime && SHARED_OPTIONS.every((name) => settings[name] === this.#options[name]);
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
      this.#dismiss(lease);
      // The next turn of a process that blocks may come too late for its timer.
      if (hasBlocked) lease.check();
    }
    if (this.#leases.size > 0) this.#beat([...this.#leases], now);
    // After a late beat, a deadline may come before the next one. The beat still keeps the keys alive, while
    // thousands of separate extensions could take seconds.
    for (const lease of this.#leases)
      if (remainingMs(lease.deadline, now) <= untilNextMs) this.#dismiss(lease);
  }

  #beat(leases: readonly BaseLease[], from: Instant): void {
    const { ttlMs } = this;
    const dueAt = laterBy(from, this.#intervalMs);
    runBeat(leases, {
      ttlMs,
      from,
      deadline: deadlineAfter(from, ttlMs, this.#options.driftFactor),
      onRenewal: (lease) => {
        // A lease that has left during the beat plans its next extension itself.
        if (this.#leases.has(lease)) lease.extender.plan.planAt(dueAt);
      },
      onDenial: (lease) => this.#dismissAfter("answer", lease),
      onFailure: ({ reason }) => {
        const end = reason === "timeout" ? "timeout" : "answer";
        for (const lease of leases) this.#dismissAfter(end, lease);
      },
      onUnsuitable: (forMs) => this.#host.turnOff(forMs),
    });
  }

  /**
   * After a denial or an error, the lease's own extension immediately finds out what is wrong. A timeout counts as
   * that extension. The later ones then come at their usual times, when the adapter has replaced a dead connection.
   */
  #dismissAfter(end: "answer" | "timeout", lease: BaseLease): void {
    if (!this.#leases.has(lease)) return;
    const { plan, isRunning } = lease.extender;
    if (end === "answer") plan.planAt(readClocks(lease.nodeGroup.clock));
    // Otherwise the other nodes have renewed the lease.
    else if (isRunning) plan.planRetry(this.ttlMs);
    this.#dismiss(lease);
  }

  /** Gives a lease its own timer back, which removes it from `#leases`. */
  #dismiss(lease: BaseLease): void {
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
