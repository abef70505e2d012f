import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import type { Place } from "../line/place.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { Primitive } from "../quorum/primitive.ts";
import type { Round } from "../quorum/round.ts";
import type { CancellableWait } from "../waiting/cancellable-wait.ts";
import type { QueuedLease } from "./held-lock.ts";
import type { LocalQueue } from "./local-queue.ts";
import type { Outages } from "./outages.ts";
import { findNextTask, findObstacle } from "./precedence.ts";
import { type CreateRefusal, QueueEntry } from "./queue-entry.ts";
import { type AttemptRecord, SharedAttempts } from "./shared-attempts.ts";
import { beginStreak, mayContinue, type Streak } from "./streak.ts";
import {
  acceptSuccession,
  canReuseKeys,
  declineSuccession,
  type EndedLease,
  leadReaders,
  passKeysOn,
  passTurnOn,
  type ReusedLock,
} from "./succession.ts";

/** A call for several resources lets others pass it for this multiple of the time for which it reserves them. */
const YIELDING_RATIO = 10;

/** What the turns of one Redlock share. */
export interface TurnHost {
  readonly nodeGroup: NodeGroup;
  readonly queue: LocalQueue;
  readonly outages: Outages;
}

interface TurnOptions {
  /** The call's place in the line on the nodes. */
  readonly place?: Place | undefined;
  readonly isTry?: boolean | undefined;
}

/**
 * Everything that one call has to do with the other calls of its process. It waits in the local queue until its turn
 * begins, competes with other processes, holds the lock, and then lets the next task go on.
 */
export class Turn {
  readonly settings: Settings;
  protected readonly queue: LocalQueue;
  protected readonly entry: QueueEntry;
  /** Whether the call does not wait in the queue, and only looks whether this process is in the way. */
  readonly isTry: boolean;
  readonly #nodeGroup: NodeGroup;
  readonly #outages: Outages;
  /** The place in the line on the nodes that the release has to leave. Reused keys bring their own. */
  #place: Place | undefined;
  /** Undefined until the call has the lock, or continues the streak of the previous task. */
  #streak: Streak | undefined;
  #shared: SharedAttempts | undefined;

  constructor(
    host: TurnHost,
    primitive: Primitive,
    settings: Settings,
    { place, isTry = false }: TurnOptions = {},
  ) {
    this.settings = settings;
    this.queue = host.queue;
    this.entry = new QueueEntry(primitive, settings);
    this.isTry = isTry;
    this.#nodeGroup = host.nodeGroup;
    this.#outages = host.outages;
    this.#place = place;
  }

  get primitive(): Primitive {
    return this.entry.primitive;
  }

  get hasLease(): boolean {
    return this.entry.lease !== undefined;
  }

  /** Joins the local queue. */
  request(): void {
    if (this.isTry) return;
    this.queue.enter(this.entry);
    if (!this.primitive.sharesAttempts) return;
    const getRecord = (): AttemptRecord => this.queue.getAttemptRecord(this.entry);
    this.#shared = new SharedAttempts(getRecord, this.#nodeGroup.clock);
  }

  /**
   * Begins the turn, unless another call of this process comes first. Returns whether the call may attempt. A call that
   * does not wait throws its refusal instead.
   */
  tryBegin(wait: CancellableWait): boolean {
    if (!this.isTry) return this.#begin(wait.leftMs() === 0) === undefined;
    this.queue.expireHolders(this.entry);
    const obstacle = findObstacle(this.queue.queues, this.entry);
    if (obstacle) throw this.#outages.createRefusalBehind(obstacle, this.entry);
    return true;
  }

  /**
   * Waits until no other call of this process comes first. Throws the refusal if the time is over before that.
   *
   * While a call for several resources cannot have all of them, others pass it. From time to time it reserves its
   * resources, because otherwise it might wait forever.
   *
   * @param hasFoundOutage - Whether the call's latest attempt found an outage.
   */
  async waitToBegin(wait: CancellableWait, hasFoundOutage: boolean): Promise<void> {
    const { queue, entry } = this;
    const { retryDelayMs } = this.settings;
    const hasSeveralResources = this.primitive.resources.length > 1;
    // After an attempt the event has been emitted already.
    if (!entry.createRefusal) this.#reportWaiting(wait.leftMs());
    // The call does not ask the nodes while it waits here, so it would not notice the end of the outage.
    if (hasFoundOutage) entry.forgetRefusal();
    // Otherwise the line would keep a free lock for a call that waits here for another resource.
    if (hasSeveralResources) this.#place?.stepAside();
    // A listener of the event may have released the lock.
    let predecessor = this.#begin(false);
    // If the predecessor has no lease yet, its attempt will soon be over.
    let reserves = !predecessor?.lease;
    let stepMs = hasSeveralResources ? retryDelayMs / YIELDING_RATIO : Infinity;
    // Otherwise the predecessor would leave its keys to a call that nobody waits for.
    wait.onStop = () => queue.park(entry, undefined);
    while (predecessor) {
      const sleepMs = Math.min(stepMs, wait.leftMs());
      const hasTurn = await wait.sleep(sleepMs, (wake) => queue.park(entry, wake, reserves));
      const isLast = wait.leftMs() === 0;
      if (isLast && !hasTurn && this.#shared) await this.#throwIfRefused(this.#shared, wait);
      predecessor = this.#begin(isLast);
      if (predecessor && isLast) throw this.#outages.createRefusalBehind(predecessor, entry);
      reserves = !reserves;
      if (hasSeveralResources) stepMs = reserves ? retryDelayMs : retryDelayMs * YIELDING_RATIO;
    }
  }

  /**
   * Takes what earlier tasks of this process have left to the call: a ticket for the line, the right to pass the line,
   * or their keys. Returns the lock if the call can reuse those keys, and so needs no attempt.
   */
  followPreviousTask(): ReusedLock | undefined {
    const succession = this.queue.takeSuccession(this.entry);
    this.#streak = succession?.streak;
    if (!succession) {
      this.#place?.adopt(this.entry.arrival?.ticket);
      return undefined;
    }
    const reused = acceptSuccession(succession, this.primitive, this.#place, this.#nodeGroup.clock);
    if (reused) this.#place = succession.place;
    return reused;
  }

  /** Called when an attempt begins, if a kind of turn has this method. */
  watchAttempt?(attempt: Promise<unknown>): void;

  /** Called with the votes of a failed attempt, if a kind of turn learns from what they say about the line. */
  noteLine?(votes: readonly Vote[]): void;

  /** Whether even the last attempt has to wait for those ahead in the line. Without this method it passes them. */
  mustRespectLine?(): boolean;

  /**
   * Notes a failed attempt. Returns whether the call keeps its turn, or has to wait for an earlier call.
   *
   * @param isConclusive - Whether the attempts of other calls would have failed, too.
   */
  noteFailure(createRefusal: CreateRefusal, isConclusive: boolean): boolean {
    this.#shared?.end(isConclusive ? createRefusal : undefined);
    return this.queue.fail(this.entry, createRefusal);
  }

  /** Gives a ticket for the line to the calls that wait behind this one without a ticket. */
  shareTicket(ticket: number): void {
    this.queue.giveTicket(this.entry, ticket);
  }

  /** Lets other calls have the resources until the next attempt, except the one in whose line the call stands. */
  yieldResources(): void {
    this.queue.yieldResources(this.entry, this.#place?.resource);
  }

  /** Ends the turn of a call that has got no lease. */
  giveUp(): void {
    this.detach();
    this.queue.leave(this.entry);
  }

  /** Whether the call may keep what the nodes have granted. */
  mayHold(): boolean {
    return true;
  }

  /** Notes that the call has a lease. */
  hold(lease: QueuedLease): void {
    this.#shared?.end();
    this.#streak ??= this.#beginStreak();
    const { isReader } = this.primitive;
    const succession = isReader ? leadReaders(this.#streak, lease.lock, this.#place) : undefined;
    this.queue.hold(this.entry, lease, succession);
  }

  /** Ends the turn of a lease that is lost or handed over. */
  end(): void {
    this.queue.leave(this.entry);
  }

  /**
   * Ends the turn of a lease that is released. During a streak the next task of this process gets the lock, if possible
   * with the same keys. Returns the round of the release, or of the check that takes its place if the keys are reused.
   */
  release(lease: EndedLease): Round {
    const { queue, entry, settings } = this;
    const { lock, wasLost, keepMs, now } = lease;
    const streak = this.#streak as Streak;
    const mayPassOn = !wasLost && keepMs === 0;
    const nextTask = mayPassOn
      ? findNextTask(queue.queues, entry, lock.claim.primitive)
      : undefined;
    const successor = mayContinue(streak, now) ? nextTask : undefined;
    if (successor && canReuseKeys(lease, settings, successor.settings)) {
      const check = lock.claim.check();
      queue.leave(entry, successor, passKeysOn(streak, lease, this.#place));
      return check;
    }
    return this.#releaseKeys(lease, nextTask, successor);
  }

  /** Ends what ties the call to the others in its queue. The previous task may just have left it its keys. */
  protected detach(): void {
    const succession = this.queue.takeSuccession(this.entry);
    if (succession) declineSuccession(succession, this.settings);
    this.#shared?.end();
  }

  /** Lets the call attempt, unless another one comes first. Returns that one. */
  #begin(isLast: boolean): QueueEntry | undefined {
    const predecessor = this.queue.begin(this.entry, isLast);
    if (!predecessor) this.#shared?.begin(isLast);
    return predecessor;
  }

  /** Saves a call its last attempt if that of another call has the answer. Calls that time out together share one. */
  async #throwIfRefused(shared: SharedAttempts, wait: CancellableWait): Promise<void> {
    this.queue.park(this.entry, undefined);
    const createRefusal = await wait.race(shared.findRefusal());
    if (createRefusal) throw createRefusal(this.primitive.resources);
  }

  #beginStreak(): Streak {
    // A call has a ticket only if it has waited for another process.
    const waitingTasks = this.#place?.hasTicket ? this.queue.countOthers(this.entry) : Infinity;
    return beginStreak(this.#nodeGroup.clock.monotonicMs(), waitingTasks, this.settings);
  }

  /**
   * Releases the keys on the nodes, and leaves the queue.
   *
   * @param successor - The same as `nextTask` if that continues the streak, and otherwise undefined.
   */
  #releaseKeys(
    { lock, keepMs, now }: EndedLease,
    nextTask: QueueEntry | undefined,
    successor: QueueEntry | undefined,
  ): Round {
    const { queue, entry, primitive, settings } = this;
    const streak = this.#streak as Streak;
    const isFreeForOthers = !successor && keepMs === 0;
    const streakMs = now.monotonicMs - streak.sinceMs;
    const round = lock.claim.release({
      keepMs,
      publishes: settings.wakeUp && (isFreeForOthers || primitive.wakesAll === true),
      wrap: isFreeForOthers ? this.#place?.release(streakMs, nextTask !== undefined) : undefined,
    });
    const leave = (): void =>
      queue.leave(entry, successor, successor && passTurnOn(streak, lock, this.#place));
    // The next task's command must not overtake the release. After a streak, it must not beat the commands of clients
    // that ignore the line either.
    const hasStreakEnded = nextTask !== undefined && successor === undefined;
    if (this.#nodeGroup.isOrdered && !hasStreakEnded) leave();
    else round.onDecision(majorityAnswer, leave);
    return round;
  }

  #reportWaiting(delayMs: number): void {
    const { resources } = this.primitive;
    const ahead = this.queue.countOthers(this.entry);
    this.#nodeGroup.events.emit("waiting", { resources, delayMs, ahead });
  }
}
