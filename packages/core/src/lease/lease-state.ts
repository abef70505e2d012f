import { LeaseLostError, type RedlockError, withUsualCauses } from "../base/errors.ts";
import { RELEASE_OUTCOMES, type ReleaseOutcome } from "../base/events.ts";
import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import { laterDeadline, remainingMs } from "../base/validity.ts";
import { receivedVotes, type Vote, type VotesByNode } from "../base/vote.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { setCallerStack } from "../runtime/caller-stack.ts";
import { type Instant, readClocks, WATCH_STEP_MS } from "../runtime/clock.ts";
import type { Link, LinkedList } from "../runtime/linked-list.ts";
import type { SharedTimer } from "../runtime/shared-timer.ts";
import type { WaitGroup } from "../runtime/wait-group.ts";
import type { HeldLock } from "../waiting/held-lock.ts";
import type { Subscriptions } from "../waiting/subscriptions.ts";
import type { Turn } from "../waiting/turn.ts";
import { type ExtendedLease, Extender } from "./extender.ts";
import { LossNotice } from "./loss-notice.ts";
import { remainingMinHoldMs, wereKeysGone } from "./release.ts";

const collected =
  typeof FinalizationRegistry === "undefined"
    ? undefined
    : new FinalizationRegistry<LeaseState>((leaseState) => leaseState.onGarbageCollected());

/** Within this many turns of the event loop, answers that have arrived are read. */
const READING_TURNS = 3;

/** The remaining time of a lease that an unread answer may have extended: more than 0, but nobody knows how much. */
const UNKNOWN = Number.MIN_VALUE;

/** Up to this many leases have a timer each, which keeps their async context and depends on no other lease. */
const OWN_TIMERS = 500;

type State = "held" | "released" | "lost" | "handed over";

/** What the leases of one Redlock share. */
export interface LeaseHost {
  readonly nodeGroup: NodeGroup;
  readonly timer: SharedTimer;
  readonly subscriptions: Subscriptions;
  /** The leases that have not ended, and their count for `close`. */
  readonly leases: LinkedList<LeaseState>;
  readonly leaseCount: WaitGroup;
}

/**
 * The state of a lease. It is held, and `renew` moves its deadline, until `release`, `lose` or `handOver` ends it for
 * good. Timers refer to this object and not to the {@link Lease}, so that a forgotten one can be collected and noticed.
 */
export class LeaseState implements ExtendedLease {
  readonly nodeGroup: NodeGroup;
  readonly settings: Settings;
  readonly resources: readonly string[];
  readonly lock: HeldLock;
  readonly extender: Extender;
  readonly notice: LossNotice;
  readonly #host: LeaseHost;
  readonly #turn: Turn;
  readonly #link: Link<LeaseState>;
  #state: State = "held";
  #deadline: Instant;
  #cancelTimer: (() => void) | undefined;
  /** For how many turns of the event loop the deadline has passed while answers may have been unread. */
  #unreadTurns = 0;
  #isTracked = false;
  #release: Promise<ReleaseOutcome> | undefined;

  /** @param leftMs - How long the lease still lasts. */
  constructor(host: LeaseHost, turn: Turn, lock: HeldLock, leftMs: number) {
    this.nodeGroup = host.nodeGroup;
    this.settings = turn.settings;
    this.resources = turn.primitive.resources;
    this.lock = lock;
    this.#host = host;
    this.#turn = turn;
    this.#deadline = lock.deadline;
    this.extender = new Extender(this, leftMs);
    this.notice = new LossNotice(host.nodeGroup, this.resources);
    this.#link = host.leases.add(this);
    host.leaseCount.add();
    turn.hold(this);
    this.schedule(leftMs);
  }

  get deadline(): Instant {
    return this.#deadline;
  }

  /** How long the lease lasts by both clocks, or 0. Once it has returned 0, the lease is lost for good. */
  remainingMs(): number {
    if (this.#state !== "held") return 0;
    const leftMs = this.#leftMs();
    if (leftMs > 0) return leftMs;
    this.lose(...this.#describeExpiry());
    return 0;
  }

  /** Like `remainingMs`, but does not end a lease that an unread answer may have extended. Only its holder may do that. */
  possibleMs(): number {
    return this.extender.isRunning && this.#state === "held" && this.#leftMs() <= 0
      ? UNKNOWN
      : this.remainingMs();
  }

  /** Why the lease is not held, to be thrown by the call that needs it. That shows the program the lease's end. */
  notHeldError(): RedlockError {
    const { loss } = this.notice;
    this.notice.showEnd();
    return loss ? setCallerStack(loss) : new LeaseLostError(this.resources, this.#state);
  }

  abort(reason: unknown): void {
    this.notice.abort(reason);
  }

  /**
   * Moves the deadline after a majority has extended the keys. If this process was busy and reads the answers only
   * after the old deadline, they count only if the nodes have had the keys all the time.
   */
  renew(deadline: Instant, votes: Readonly<VotesByNode>): void {
    if (this.#state !== "held") return;
    if (this.#leftMs() <= 0 && !this.lock.claim.keyStates.haveKept(votes)) return;
    const before = this.#deadline;
    this.#deadline = laterDeadline(before, deadline, readClocks(this.nodeGroup.clock));
    this.#unreadTurns = 0;
    const remainingMs = this.#leftMs();
    if (this.#deadline === before || remainingMs <= 0) return;
    this.nodeGroup.events.emit("extended", {
      resources: this.resources,
      remainingMs,
      votes: receivedVotes(votes),
    });
  }

  lose(why: string, votes?: readonly Vote[], cause?: RedlockError): void {
    if (this.#state !== "held") return;
    this.#end("lost");
    this.#turn.end();
    // Before the signal aborts, because its listeners may acquire the lock again.
    if (this.settings.keepLostKeys) this.lock.claim.letGo();
    else this.lock.claim.release();
    this.notice.report(why, votes, cause);
    // Other leases are meant to expire, or belong to work that may still look at them.
    if (this.#isTracked && this.extender.isAutomatic) this.notice.warnIfUnseen();
  }

  /** Releases once; further calls get the same answer. Never rejects. */
  release(minHoldMs: number = this.settings.minHoldMs): Promise<ReleaseOutcome> {
    // Comes first: a listener of `lost` may call `release`, too.
    const leftMs = this.possibleMs();
    this.#release ??= this.#startRelease(leftMs, minHoldMs);
    return this.#release;
  }

  /** Ends the lease, because another process takes it over. */
  handOver(): void {
    if (!this.remainingMs()) throw this.notHeldError();
    this.#end("handed over");
    this.#turn.end();
    this.lock.claim.letGo();
    this.nodeGroup.events.emit("handedOver", { resources: this.resources });
  }

  /** Notices if the lease is garbage-collected. This object must not refer to it. */
  trackGarbageCollection(lease: object): void {
    // This costs as much CPU time as the rest of a lease, so it is skipped if it has no effect.
    this.#isTracked = this.extender.isAutomatic || this.nodeGroup.events.isHeard("unreleased");
    if (this.#isTracked) collected?.register(lease, this, this);
  }

  onGarbageCollected(): void {
    if (!this.remainingMs()) return;
    this.extender.stop();
    this.nodeGroup.events.emit("unreleased", { resources: this.resources });
  }

  /** Schedules the next check: for the deadline or the next extension, after a second at the latest. */
  schedule(leftMs: number = this.possibleMs()): void {
    this.#cancelTimer?.();
    if (this.nodeGroup.background.isClosed || leftMs === 0) return;
    const dueMs = Math.min(this.extender.dueMs(), this.extender.unreadMs());
    const stepMs = leftMs === UNKNOWN ? 0 : Math.max(0, Math.min(WATCH_STEP_MS, leftMs, dueMs));
    const timer = this.#host.leaseCount.size > OWN_TIMERS ? this.#host.timer : this.nodeGroup.clock;
    this.#cancelTimer = timer.after(stepMs, () => this.#check(), true);
  }

  #check(): void {
    this.notice.catchUp();
    const mayBeUnread = this.possibleMs() === UNKNOWN && this.#unreadTurns++ < READING_TURNS;
    if (mayBeUnread || this.remainingMs()) {
      this.extender.extendUnread();
      if (!mayBeUnread) this.extender.extendIfDue();
    }
    this.schedule();
  }

  async #startRelease(leftMs: number, minHoldMs: number): Promise<ReleaseOutcome> {
    if (this.#state === "handed over") return "expired";
    if (leftMs) this.#end("released");
    const { lock, deadline, resources } = this;
    const now = readClocks(this.nodeGroup.clock);
    const keepMs = leftMs > 0 ? remainingMinHoldMs(lock, minHoldMs, now) : 0;
    const { ttlMs } = this.extender;
    const broadcast = this.#turn.release({ lock, deadline, ttlMs, leftMs, keepMs, now });
    const outcome = RELEASE_OUTCOMES[(await broadcast?.until(majorityAnswer)) ?? "yes"];
    if (leftMs === UNKNOWN && broadcast) await lock.claim.keyStates.untilKept(broadcast);
    // The local waiters of other locks are all in the queue, and listen to no channel.
    const { hasSeveralHolders, wakesAll, channels } = this.#turn.primitive;
    if (hasSeveralHolders || wakesAll)
      this.#host.subscriptions.notifyLocally(channels[0] as string);
    const votesByNode = broadcast?.votesByNode ?? [];
    const votes = receivedVotes(votesByNode);
    if (leftMs === UNKNOWN && !lock.claim.keyStates.haveKept(votesByNode)) {
      this.notice.report(...this.#describeExpiry());
    } else if (
      outcome === "expired" &&
      leftMs &&
      this.#leftMs() > 0 &&
      wereKeysGone(lock.claim, votesByNode)
    ) {
      this.notice.report(withUsualCauses("its keys were gone before its release"), votes);
    }
    this.nodeGroup.events.emit("released", { resources, outcome, votes });
    return outcome;
  }

  #describeExpiry(): [why: string, votes: undefined, cause: RedlockError | undefined] {
    const { obstacle, ttlMs } = this.extender;
    return [`its deadline has passed (ttlMs: ${ttlMs})`, undefined, obstacle];
  }

  #end(state: State): void {
    this.#state = state;
    this.#host.leases.delete(this.#link);
    this.#host.leaseCount.done();
    this.#cancelTimer?.();
    // Otherwise the stack of the loss could keep the lease in memory.
    if (this.#isTracked) collected?.unregister(this);
  }

  #leftMs(): number {
    return remainingMs(this.#deadline, readClocks(this.nodeGroup.clock));
  }
}
