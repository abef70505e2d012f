import { LeaseLostError, type RedlockError } from "../base/errors.ts";
import type { Settings } from "../base/settings.ts";
import { laterDeadline, remainingMs } from "../base/validity.ts";
import { receivedVotes, type Vote, type VotesByNode } from "../base/vote.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { HeldLock, LeaseStatus } from "../queue/held-lock.ts";
import { setCallerStack } from "../runtime/caller-stack.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { ExtendedLease } from "./extended-lease.ts";
import { Extender } from "./extender.ts";
import { type Loss, LossNotice } from "./loss-notice.ts";
import type { ConfirmingHeartbeat } from "./restart-watch.ts";

/** Within this many turns of the event loop, answers that have arrived are read. */
const READING_TURNS = 3;

export type LeaseEnd = "released" | "lost" | "handed over";

/** What is known about the keys of a lease at its loss. */
export interface KeysAtLoss {
  /** Whether they are left to expire. Otherwise they are released. */
  readonly keepsKeys: boolean;
  /** Whether this process has deleted them, so that no server can have lost them. */
  readonly wereDeleted: boolean;
}

/**
 * How long a lock is valid. The lease is held, and `renew` moves its deadline, until it ends for good. Knows nothing of
 * other tasks: the leases of a Redlock are a `LeaseState`.
 *
 * `status` and `remainingMs` only ask. Code that tells the holder that its lease is not held, or lets another task in,
 * calls `expire` first, so that neither a late answer nor a clock that is set back can revive the lease.
 */
export abstract class BaseLease implements ExtendedLease {
  readonly nodeGroup: NodeGroup;
  readonly settings: Settings;
  readonly resources: readonly string[];
  readonly lock: HeldLock;
  readonly extender: Extender;
  readonly notice: LossNotice;
  /** The heartbeat that extends the lease now. It sets this itself. */
  heartbeat: ConfirmingHeartbeat | undefined;
  protected state: "held" | LeaseEnd = "held";
  /** Whether the keys stay on the nodes when the deadline passes. */
  protected keepsKeysAtDeadline: boolean;
  #deadline: Instant;
  #cancelTimer: (() => void) | undefined;
  /** For how many turns of the event loop the deadline has passed while answers may have been unread. */
  #unreadTurns = 0;

  /** @param leftMs - How long the lease still lasts. */
  constructor(lock: HeldLock, settings: Settings, resources: readonly string[], leftMs: number) {
    this.nodeGroup = lock.claim.nodeGroup;
    this.settings = settings;
    this.resources = resources;
    this.lock = lock;
    this.keepsKeysAtDeadline = settings.keepLostKeys;
    this.#deadline = lock.deadline;
    this.extender = new Extender(this, leftMs);
    this.notice = new LossNotice(this.nodeGroup, resources, settings.onLost);
  }

  get deadline(): Instant {
    return this.#deadline;
  }

  status(): LeaseStatus {
    if (this.state !== "held") return "ended";
    if (this.untilDeadlineMs() > 0) return "held";
    return this.extender.isRunning ? "unsure" : "ended";
  }

  /** How long the lease lasts by both clocks. 0 unless its status is `held`. */
  remainingMs(): number {
    if (this.state !== "held") return 0;
    return Math.max(0, this.untilDeadlineMs());
  }

  /** Ends the lease for good, and runs the listeners of its loss. The caller has found that the deadline has passed. */
  expire(): void {
    if (this.state !== "held") return;
    const keepsKeys = this.keepsKeysAtDeadline;
    this.#endAsLost(this.describeExpiry(), { keepsKeys, wereDeleted: false });
  }

  /** Why the lease is not held, to be thrown by the call that needs it. That shows the program the lease's end. */
  notHeldError(): RedlockError {
    const { loss } = this.notice;
    this.notice.showEnd();
    this.notice.noteThrown(loss);
    return loss ? setCallerStack(loss) : new LeaseLostError(this.resources, this.state);
  }

  /**
   * Moves the deadline after a majority has extended the keys. If this process was busy and reads the answers only
   * after the old deadline, they count only if the nodes have had the keys all the time.
   */
  renew(deadline: Instant, votes: Readonly<VotesByNode>, now: Instant): void {
    if (this.state !== "held") return;
    const before = this.#deadline;
    if (remainingMs(before, now) <= 0 && !this.lock.claim.keyStates.haveKept(votes)) return;
    this.#deadline = laterDeadline(before, deadline, now);
    this.#unreadTurns = 0;
    const { events } = this.nodeGroup;
    if (this.#deadline === before || !events.isHeard("extended")) return;
    const leftMs = this.untilDeadlineMs();
    if (leftMs <= 0) return;
    events.emit("extended", {
      resources: this.resources,
      remainingMs: leftMs,
      votes: receivedVotes(votes),
    });
  }

  /**
   * Ends a lease whose keys are gone, although its deadline may not have passed.
   *
   * @param votes - The denials that show it. Absent if this process has deleted the keys.
   */
  lose(why: string, votes?: readonly Vote[]): void {
    if (this.state !== "held") return;
    const keepsKeys = this.settings.keepLostKeys;
    this.#endAsLost({ why, votes }, { keepsKeys, wereDeleted: votes === undefined });
  }

  /** Schedules the next check: for the deadline or the next extension. A check that comes too early does no harm. */
  schedule(): void {
    this.#cancelTimer?.();
    if (this.state !== "held") return;
    // A bound function takes half the memory of a closure.
    this.#cancelTimer = this.startTimer(this.untilCheckMs(), this.check.bind(this));
  }

  /** How long until the next check is needed. */
  untilCheckMs(): number {
    const { extender } = this;
    return Math.max(
      0,
      Math.min(this.untilDeadlineMs(), extender.untilDueMs(), extender.unreadMs()),
    );
  }

  /** Lets a heartbeat take the place of the timer. The lease calls `cancel` when it ends or schedules a check. */
  replaceTimer(cancel: (() => void) | undefined): void {
    this.#cancelTimer?.();
    this.#cancelTimer = cancel;
  }

  /** Ends the lease at its deadline, or extends it if that is due. */
  check(): void {
    this.replaceTimer(undefined);
    this.notice.catchUp();
    const status = this.status();
    const waitsForAnswers = status === "unsure" && this.#unreadTurns < READING_TURNS;
    if (status !== "held" && !waitsForAnswers) {
      this.expire();
      return;
    }
    if (waitsForAnswers) this.#unreadTurns++;
    this.extender.extendUnread();
    if (status === "held") this.extender.extendIfDue();
    // An extension that has begun has scheduled the next check.
    if (!this.#cancelTimer) this.schedule();
  }

  /**
   * Starts a background timer, unless nobody needs the check. It may fire early. If it becomes due while the machine
   * sleeps, it fires within a second after the machine wakes. Returns a function that cancels it.
   */
  protected abstract startTimer(delayMs: number, callback: () => void): (() => void) | undefined;

  protected abstract afterLoss(): void;

  protected end(state: LeaseEnd): void {
    this.state = state;
    this.#cancelTimer?.();
  }

  protected handleLostKeys({ keepsKeys }: KeysAtLoss): void {
    if (keepsKeys) this.lock.claim.letGo();
    else this.lock.claim.release();
  }

  protected describeExpiry(): Loss {
    const { obstacle, ttlMs } = this.extender;
    return { why: `its deadline has passed (ttlMs: ${ttlMs})`, cause: obstacle };
  }

  protected untilDeadlineMs(): number {
    return remainingMs(this.#deadline, readClocks(this.nodeGroup.clock));
  }

  #endAsLost(loss: Loss, keys: KeysAtLoss): void {
    this.end("lost");
    // Before the signal aborts, because its listeners may release the lease, or acquire the lock again.
    this.handleLostKeys(keys);
    this.notice.report(loss);
    this.afterLoss();
  }
}
