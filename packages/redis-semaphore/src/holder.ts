import { CORE_OPTIONS, readReplies, repeatWhileTied, startTimer } from "@redlatch/drop-in";
import {
  acquire,
  type Broadcast,
  type BuildCall,
  type CallOptions,
  isRedlockError,
  type LeaseState,
  lossReason,
  majorityAnswer,
  type Primitive,
  type RedisNode,
  Redlock,
  runOnAllNodes,
  type Vote,
} from "./core.ts";
import type { Settings } from "./options.ts";
import { orderRemovals } from "./order-removals.ts";
import { type HolderPrimitive, toTakeOver } from "./primitives/primitive.ts";

/** Holds a lock under one identifier, with a lease of the core. Rejects with a server's error if too few answer. */
export class Holder {
  readonly #redlock: Redlock;
  readonly #servers: number;
  readonly #primitive: HolderPrimitive;
  readonly #settings: Settings;
  readonly #onLost: (cause: unknown) => void;
  #isAcquiring = false;
  #lease: LeaseState | undefined;
  #lateRefresh: NodeJS.Timeout | undefined;

  constructor(
    nodes: readonly RedisNode[],
    primitive: HolderPrimitive,
    settings: Settings,
    onLost: (cause: unknown) => void,
  ) {
    const { lockTimeout: ttlMs, refreshInterval } = settings;
    const autoExtend = refreshInterval > 0 && refreshInterval <= ttlMs;
    const ordered = nodes.map((node) =>
      orderRemovals(node, primitive.remove(node, NO_TOKEN, 0).script.lua),
    );
    this.#servers = nodes.length;
    this.#primitive = { ...primitive, extendAt: refreshInterval / ttlMs };
    this.#settings = settings;
    this.#onLost = onLost;
    this.#redlock = new Redlock(ordered, { ...CORE_OPTIONS, ttlMs, autoExtend });
    // Without a listener, each lock would print a warning.
    this.#redlock.on("nodeFailed", () => {});
    this.#redlock.on("lost", ({ error }) => {
      const lease = this.#lease;
      if (error !== lease?.notice.loss || !lease.extender.isAutomatic) return;
      const leftMs = lease.deadline.monotonicMs - performance.now();
      if (leftMs >= 1 && lease.deadline.wallMs <= Date.now()) this.#resume(lease, leftMs);
      else this.#lose(error);
    });
  }

  /** Whether it neither has the lock nor tries to get it. */
  get isIdle(): boolean {
    return !this.#isAcquiring && (this.#lease?.deadline.monotonicMs ?? 0) <= performance.now();
  }

  /** Attempts once to get the lock. */
  acquire(): Promise<boolean> {
    return this.#start(async () => {
      const lease = await this.#decide(this.#primitive, { isTry: true });
      let isConfirmed = false;
      try {
        isConfirmed = (await this.#primitive.confirm(lease)) && lease.remainingMs() > 0;
        return isConfirmed ? lease : undefined;
      } finally {
        if (!isConfirmed) this.#withdraw(lease);
      }
    });
  }

  /** Takes over a lock that another process has acquired with the same identifier. */
  takeOver(): Promise<boolean> {
    return this.#start(async () => {
      const lease = await this.#decide(toTakeOver(this.#primitive));
      // Restores it on servers that have lost it.
      if (lease.nodeGroup.nodes.length > 1) lease.extender.extend().catch(() => {});
      return lease;
    });
  }

  /** Lets the lock expire by itself. */
  stopRefresh(): void {
    clearTimeout(this.#lateRefresh);
    this.#lateRefresh = undefined;
    if (this.#lease) letGo(this.#lease);
  }

  /** Ends the lock, even after its lease: another process may have refreshed it. */
  async release(): Promise<void> {
    const lease = this.#lease;
    this.stopRefresh();
    this.#lease = undefined;
    // A server that asks for the text of an earlier script would run it after the removal.
    lease?.lock.claim.writeOptions.abort(RELEASED);
    const round = this.#run(this.#primitive.remove, lease);
    const error = (await round.until(lossReason)) === "unreachable" && findFailure(round.votes);
    // After a timeout, the lock ends when the servers answer, or when it expires.
    if (!error || error.message.startsWith("no answer within")) return;
    // The lock is still there, so no other task may use this holder.
    this.#lease ??= lease;
    throw error;
  }

  async #start(request: () => Promise<LeaseState | undefined>): Promise<boolean> {
    this.#isAcquiring = true;
    try {
      const lease = await request();
      if (!lease?.remainingMs()) return false;
      this.stopRefresh();
      this.#lease = lease;
      if (!lease.extender.isAutomatic) letGoAfterRepairs(lease);
      if (this.#settings.refreshInterval > this.#settings.lockTimeout) this.#refreshLate();
      return true;
    } catch (error) {
      // Programs know the errors of their driver.
      const cause = isRedlockError(error) ? findFailure(error.votes) : error;
      if (cause) throw cause;
      return false;
    } finally {
      this.#isAcquiring = false;
    }
  }

  /** Attempts until the servers have decided, for at most `lockTimeout`. */
  #decide(primitive: Primitive, options?: { isTry: boolean }): Promise<LeaseState> {
    const attempt = () => this.#attempt(primitive, options);
    return repeatWhileTied(attempt, this.#servers, this.#settings.lockTimeout);
  }

  #attempt(
    primitive: Primitive,
    { isTry = false, ...options }: CallOptions & { isTry?: boolean } = {},
  ): Promise<LeaseState> {
    const { engine, settings } = this.#redlock["~open"]({ waitMs: 0, ...options });
    return acquire(engine, primitive, settings, { isTry });
  }

  #withdraw(lease: LeaseState): void {
    lease.release();
    // Some servers may have replaced the token already.
    if (!this.#primitive.ignoresToken) this.#run(this.#primitive.remove, lease);
  }

  #run(build: BuildCall, lease?: LeaseState): Broadcast {
    const { engine, settings } = this.#redlock["~open"]();
    const contents = lease?.lock.claim ?? NO_TOKEN;
    return runOnAllNodes(engine.nodeGroup, settings, (node) =>
      build(node, contents, settings.ttlMs),
    );
  }

  /** A refresh after `lockTimeout` finds the lock only if another process has kept it alive. */
  #refreshLate(): void {
    const timer = startTimer(async () => {
      const round = this.#run(this.#primitive.extend);
      const answer = await round.until(majorityAnswer);
      if (this.#lateRefresh !== timer) return;
      if (answer === "yes") this.#refreshLate();
      else this.#lose(answer === "no" ? undefined : findFailure(round.votes));
    }, this.#settings.refreshInterval);
    this.#lateRefresh = timer;
    // In Jest's jsdom a timer is a number.
    timer.unref?.();
  }

  /** Only the wall clock has ended the lease. The servers know whether the machine has slept or the clock was set. */
  async #resume(ended: LeaseState, leftMs: number): Promise<void> {
    const attempt = this.#attempt(toTakeOver(this.#primitive), { nodeTimeoutMs: leftMs });
    let failure: unknown;
    const lease = await attempt.catch((error) => {
      failure = error;
      return undefined;
    });
    // Meanwhile the lock may have been released, or its refreshes stopped.
    if (ended.extender.isAutomatic) {
      this.#lease = lease;
      if (!lease) this.#lose(failure);
    } else if (lease) letGo(lease);
  }

  #lose(cause: unknown): void {
    this.#lease = undefined;
    // What the program throws there is an unhandled rejection.
    (async () => this.#onLost(cause))();
  }
}

const NO_TOKEN = { value: "no token", fence: undefined };
const RELEASED = new Error("released");

/** Ends a lease and leaves its keys. */
function letGo(lease: LeaseState): void {
  lease.extender.stop();
  try {
    lease.handOver();
  } catch {
    // It has ended already.
  }
}

/** Programs may never release a lock without refreshes. Its lease must not stay in memory until it expires. */
async function letGoAfterRepairs(lease: LeaseState): Promise<void> {
  await lease.nodeGroup.background.work.wait().then(readReplies);
  letGo(lease);
}

const findFailure = (votes: readonly Vote[]): Error | undefined =>
  votes.find((vote) => vote.outcome === "failed")?.cause;
