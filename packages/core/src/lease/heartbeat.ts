import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import { deadlineAfter, laterBy, remainingMs, roundDown } from "../base/validity.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { Round } from "../quorum/round.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import { BLOCKED_MS, type SharedTimer } from "../runtime/shared-timer.ts";
import type { BaseLease } from "./base-lease.ts";
import { runBeat } from "./beat.ts";
import { EXTEND_AT, RETRY_AT } from "./extension-plan.ts";
import { ASK_AGAIN_MS, REPAIR_TRIES, type Restart } from "./restart-watch.ts";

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
 * A beat that too few nodes answer is repeated. A heartbeat ends no lease. One that no beat can help is dismissed: it
 * gets its own timer back, and extends itself or expires.
 */
export class Heartbeat {
  readonly ttlMs: number;
  /** Not all settings of the first lease, whose signal would stay in memory. */
  readonly #options: Pick<Settings, (typeof SHARED_OPTIONS)[number]>;
  readonly #host: HeartbeatHost;
  readonly #leases = new Set<BaseLease>();
  /** By restart, until the new server has answered a beat: the leases that it concerns. */
  readonly #unconfirmed = new Map<Restart, Set<BaseLease>>();
  /** When the next beat is due. */
  #dueAt: Instant;
  #cancelTimer: (() => void) | undefined;
  /** The latest beat, until it is decided. */
  #undecided: Promise<Round> | undefined;

  /** Plans the first beat for `lease`, which the caller adds next. */
  constructor(host: HeartbeatHost, lease: BaseLease, dueAt: Instant) {
    const { driftFactor, nodeTimeoutMs, ttlMs } = lease.settings;
    this.ttlMs = lease.extender.ttlMs;
    this.#options = { driftFactor, nodeTimeoutMs, ttlMs };
    this.#host = host;
    this.#dueAt = this.#roundToSlot(dueAt);
    this.#schedule();
  }

  get hasRoom(): boolean {
    return this.#leases.size > 0 && this.#leases.size < MOST_LEASES;
  }

  /** @param dueAt - When the lease would wake by itself. The next beat must not come later. */
  suits({ settings }: BaseLease, dueAt: Instant): boolean {
    const isInTime = this.#dueAt.monotonicMs <= dueAt.monotonicMs + ROUNDING_MS;
    return isInTime && SHARED_OPTIONS.every((name) => settings[name] === this.#options[name]);
  }

  /** Takes the place of a lease's timer. The lease leaves when it cancels that, as it does before each change. */
  add(lease: BaseLease): void {
    lease.replaceTimer(this.#delete.bind(this, lease));
    lease.heartbeat = this;
    this.#leases.add(lease);
    this.#host.noteRoom(this);
  }

  /** Confirms one of its leases with an early beat. If the lease leaves before that is done, it is confirmed alone. */
  confirm(lease: BaseLease, restart: Restart): void {
    const isFirst = !this.#unconfirmed.has(restart);
    this.#unconfirmed.getOrInsertComputed(restart, () => new Set()).add(lease);
    if (isFirst) this.#beatUntilAnswered(restart);
  }

  #delete(lease: BaseLease): void {
    if (!this.#leases.delete(lease)) return;
    lease.heartbeat = undefined;
    for (const [restart, leases] of this.#unconfirmed)
      if (leases.delete(lease)) restart.confirmAlone(lease);
    if (this.#leases.size === 0) this.#cancelTimer?.();
    this.#host.noteRoom(this);
  }

  /** Sets the timer for the next beat, or for the first deadline before it. */
  #schedule(): void {
    const { nodeGroup, timer } = this.#host;
    const now = readClocks(nodeGroup.clock);
    let delayMs = remainingMs(this.#dueAt, now);
    for (const { deadline } of this.#leases)
      delayMs = Math.min(delayMs, remainingMs(deadline, now));
    this.#cancelTimer?.();
    this.#cancelTimer = timer.after(Math.max(0, delayMs), () => this.#onTimer());
  }

  #onTimer(): void {
    const now = readClocks(this.#host.nodeGroup.clock);
    // The check also takes the lease out of this heartbeat.
    for (const lease of this.#leases) if (remainingMs(lease.deadline, now) <= 0) lease.check();
    if (remainingMs(this.#dueAt, now) <= ROUNDING_MS) this.#onDue(now);
    if (this.#leases.size > 0) this.#schedule();
  }

  #onDue(now: Instant): void {
    const hasBlocked = now.monotonicMs - this.#dueAt.monotonicMs >= BLOCKED_MS;
    const nextAt = laterBy(now, this.#intervalMs);
    // A process that blocks needs the whole interval to read the answers.
    this.#dueAt = hasBlocked ? nextAt : this.#roundToSlot(nextAt);
    const untilNextMs = remainingMs(this.#dueAt, now);
    // One lease extends itself with fewer commands.
    const isUseful = this.#host.isOn && this.#leases.size > 1;
    for (const lease of this.#leases) {
      if (isUseful && canInclude(lease, now, untilNextMs)) continue;
      this.#dismiss(lease);
      // The next turn of a process that blocks may come too late for its timer.
      if (hasBlocked) lease.check();
    }
    if (this.#leases.size > 0) this.#beat([...this.#leases], now);
    if (!hasBlocked) return;
    // A process that blocks reads only one buffer of a socket in each turn, and the replies to MGET may not fit into
    // it. The beat still keeps the keys alive, while thousands of separate extensions could take seconds.
    for (const lease of this.#leases)
      if (remainingMs(lease.deadline, now) <= untilNextMs) this.#dismiss(lease);
  }

  async #beat(leases: readonly BaseLease[], from: Instant): Promise<void> {
    const { ttlMs } = this;
    const dueAt = laterBy(from, this.#intervalMs);
    const beat = runBeat(leases, {
      ttlMs,
      from,
      deadline: deadlineAfter(from, ttlMs, this.#options.driftFactor),
      onRenewal: (lease) => {
        // A lease that has left during the beat plans its next extension itself.
        if (this.#leases.has(lease)) lease.extender.plan.planAt(dueAt);
      },
      onDenial: (lease) => this.#dismissToExtend(lease),
      onUnsuitable: (forMs) => {
        this.#host.turnOff(forMs);
        for (const lease of leases) this.#dismissToExtend(lease);
      },
    });
    this.#undecided = beat;
    const { tally } = await beat;
    if (this.#undecided !== beat) return;
    this.#undecided = undefined;
    if (majorityAnswer(tally) !== "yes")
      this.#beatWithin(Math.min(ttlMs, this.#options.ttlMs) * RETRY_AT);
  }

  #beatWithin(ms: number): void {
    const now = readClocks(this.#host.nodeGroup.clock);
    if (this.#leases.size === 0 || remainingMs(this.#dueAt, now) <= ms) return;
    this.#dueAt = laterBy(now, ms);
    this.#schedule();
  }

  /** Sends the next beat early. Returns undefined if no lease is left for it. */
  #beatNow(): Promise<Round> | undefined {
    const now = readClocks(this.#host.nodeGroup.clock);
    // An overdue beat keeps its time, from which `#onDue` sees that the process has blocked.
    if (remainingMs(this.#dueAt, now) > 0) this.#dueAt = now;
    this.#onTimer();
    return this.#undecided;
  }

  /** Asks a new server for the keys, as often as a single lease would. */
  async #beatUntilAnswered(restart: Restart): Promise<void> {
    const { background } = this.#host.nodeGroup;
    for (let tries = 1; this.#leases.size > 0; tries++) {
      await background.sleep(tries === 1 ? 0 : ASK_AGAIN_MS);
      // The answers to a beat in flight may come from the old server.
      while (this.#undecided) await this.#undecided;
      const round = await this.#beatNow();
      if (!round) break;
      await round.complete();
      if (round.votesByNode[restart.index]?.outcome !== "failed") break;
      if (majorityAnswer(round.tally) === "yes" && tries >= REPAIR_TRIES) break;
    }
    this.#unconfirmed.delete(restart);
  }

  /** The lease's own extension immediately finds out what is wrong. */
  #dismissToExtend(lease: BaseLease): void {
    if (!this.#leases.has(lease)) return;
    lease.extender.plan.planAt(readClocks(lease.nodeGroup.clock));
    this.#dismiss(lease);
  }

  /** Gives a lease its own timer back, which removes it from `#leases`. */
  #dismiss(lease: BaseLease): void {
    lease.schedule();
  }

  #roundToSlot(dueAt: Instant): Instant {
    return roundDown(laterBy(dueAt, ROUNDING_MS), this.#intervalMs / SLOTS);
  }

  get #intervalMs(): number {
    return this.ttlMs * EXTEND_AT;
  }
}

/** Whether a beat may extend a lease now. If the lease reaches its hold limit before the next one, it needs a timer. */
const canInclude = ({ extender }: BaseLease, now: Instant, untilNextMs: number): boolean =>
  extender.limit.remainingMs(now) > untilNextMs && extender.isIdle;
