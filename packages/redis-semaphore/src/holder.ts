import {
  type BuildCommand,
  Claim,
  type Settings as CoreSettings,
  type FailedVote,
  lossReason,
  majorityAnswer,
  type NodeGroup,
  type RedisNode,
  type RedlockError,
  type Round,
  roundTimeoutMs,
  runOnAllNodes,
  type Vote,
} from "@redlatch/core/internal";
import {
  attempt,
  CORE_SETTINGS,
  Failure,
  groupNodes,
  type Lease,
  repeatWhileTied,
  startTimer,
  takeOver,
  toCoreSettings,
  untilVerdict,
  type WaitForVotes,
} from "@redlatch/drop-in";
import { findLateFailure } from "./late-failure.ts";
import { createIdentifier, type RedisClient, type Settings } from "./options.ts";
import { OrderedNode } from "./ordered-node.ts";
import type { HolderPrimitive } from "./primitives/primitive.ts";
import { settleSplitVote } from "./split-vote.ts";

/** Holds a lock under one identifier, with a lease of the core. Rejects with a server's error if too few answer. */
export class Holder {
  readonly #nodes: readonly OrderedNode[];
  readonly #nodeGroup: NodeGroup;
  readonly #createPrimitive: (identifier: string) => HolderPrimitive;
  #identifier: string;
  #primitive: HolderPrimitive;
  readonly #settings: Settings;
  readonly #coreSettings: CoreSettings;
  readonly #onLost: (cause: unknown) => void;
  /** How many tasks are trying to get the lock. */
  #attempts = 0;
  /** The last attempt without a token. Others wait until it is decided, because its undo would delete their lock. */
  #attemptWithoutToken: Promise<unknown> | undefined;
  #lease: Lease | undefined;
  /** Whether a lock was acquired, and no release has succeeded since. Its key may outlive its lease. */
  #isUnreleased = false;
  #lateRefresh: NodeJS.Timeout | undefined;

  constructor(
    nodes: readonly RedisNode[],
    identifier: string,
    createPrimitive: (identifier: string) => HolderPrimitive,
    settings: Settings,
    onLost: (cause: unknown) => void,
  ) {
    const { lockTimeout, refreshInterval } = settings;
    const autoExtend = refreshInterval > 0 && refreshInterval <= lockTimeout;
    this.#nodes = nodes.map((node) => new OrderedNode(node, lockTimeout));
    this.#nodeGroup = groupNodes(this.#nodes);
    this.#createPrimitive = createPrimitive;
    this.#identifier = identifier;
    this.#primitive = createPrimitive(identifier);
    this.#settings = settings;
    this.#coreSettings = toCoreSettings(lockTimeout, CORE_SETTINGS.driftFactor, autoExtend);
    this.#onLost = onLost;
  }

  get identifier(): string {
    return this.#identifier;
  }

  /** Whether it neither has the lock nor tries to get it. */
  get isIdle(): boolean {
    return this.#attempts === 0 && (this.#lease?.deadline.monotonicMs ?? 0) <= performance.now();
  }

  /**
   * Attempts once to get the lock.
   *
   * @param isSecret - Whether no other lock object can have the identifier.
   */
  acquire(isSecret: boolean): Promise<boolean> {
    const { nodes } = this.#nodeGroup;
    const isUnfinished = this.#isUnreleased || this.#nodes.some((node) => node.isRemoving);
    if (isSecret && this.isIdle && isUnfinished) this.#rename();
    const isAlone = isSecret && this.#attempts === 0 && !this.#isUnreleased;
    let withoutToken = isAlone ? this.#primitive.withoutToken?.() : undefined;
    const attemptOnce = (waitForVotes: WaitForVotes): Promise<Lease | Failure> => {
      const primitive = withoutToken;
      // After a split vote, new tokens show competitors that this holder gives way.
      withoutToken = undefined;
      return primitive
        ? this.#attemptAtOnce(primitive, waitForVotes)
        : this.#attemptAndConfirm(waitForVotes);
    };
    if (nodes.length === 1) return this.#start(() => attemptOnce(untilVerdict));
    const limitMs = roundTimeoutMs(nodes, this.#coreSettings);
    return this.#start(() => settleSplitVote(attemptOnce, nodes.length, limitMs));
  }

  /** Takes over a lock that another process has acquired with the same identifier. */
  async takeOver(): Promise<boolean> {
    const isHeld = await this.#start(() => this.#attemptTakeOver());
    // Restores it on servers that have lost it.
    if (isHeld && this.#nodeGroup.nodes.length > 1) this.#lease?.extend();
    return isHeld;
  }

  /** Lets the lock expire by itself. */
  stopRefresh(): void {
    clearTimeout(this.#lateRefresh);
    this.#lateRefresh = undefined;
    this.#lease?.letGo();
  }

  /**
   * Ends the lock, even after its lease: another process may have refreshed it.
   *
   * @param onlyClient - The client whose errors the program gets. The Redlock classes have none.
   */
  async release(onlyClient?: RedisClient): Promise<void> {
    const lease = this.#lease;
    if (lease?.extender.isAutomatic && lease.extender.isRunning) this.#hearLastRefresh(lease);
    else this.stopRefresh();
    this.#lease = undefined;
    // A server that asks for the text of an earlier script would run it after the removal.
    lease?.lock.claim.writeOptions.abort(RELEASED);
    // A release that is tried again may be for an earlier identifier.
    const { remove } = (lease?.lock.claim.primitive ?? this.#primitive) as HolderPrimitive;
    const round = this.#run(remove, lease);
    const isUnreachable = (await round.until(lossReason)) === "unreachable";
    lease?.letGo();
    let vote = isUnreachable ? findFailure(round.votes) : undefined;
    // After a timeout, the lock ends when the servers answer, or when it expires.
    if (vote?.reason === "timeout") vote = onlyClient && (await findLateFailure(round, onlyClient));
    if (vote) {
      // The lock is still there, so no other task may use this holder.
      this.#lease ??= lease;
      throw vote.cause;
    }
    // Another task may have acquired it meanwhile.
    this.#isUnreleased = this.#lease !== undefined;
  }

  /** Stops the refreshes, but still reports a loss if the servers deny the one that is in flight. */
  #hearLastRefresh(lease: Lease): void {
    lease.extender.stop();
    lease.lock.claim.letGo();
    // The deadline may pass during a slow release, which is no loss. Async for the same reason as the callers of `#lose`.
    lease.watch(async (error) => {
      const isDenied = error.cause === undefined && error.votes.some(isDenial);
      if (isDenied) this.#onLost(error);
    });
  }

  /** Takes a new identifier, so that an earlier removal cannot delete the next lock, however late it arrives. */
  #rename(): void {
    this.#identifier = createIdentifier(this.#settings.identifierSuffix);
    this.#primitive = this.#createPrimitive(this.#identifier);
    this.#isUnreleased = false;
    for (const node of this.#nodes) node.noteNewIdentifier();
  }

  /** Requests a lease until the servers have decided, for at most `lockTimeout`. */
  async #start(request: () => Promise<Lease | Failure>): Promise<boolean> {
    const { lockTimeout, refreshInterval } = this.#settings;
    const total = this.#nodeGroup.nodes.length;
    this.#attempts++;
    try {
      const result = await repeatWhileTied(request, total, lockTimeout);
      if (result instanceof Failure) {
        // Programs know the errors of their driver.
        const vote = findFailure(result.votes);
        if (vote) throw vote.cause;
        return false;
      }
      if (!result.remainingMs()) return false;
      this.stopRefresh();
      this.#hold(result);
      if (refreshInterval > lockTimeout) this.#refreshLate();
      return true;
    } finally {
      this.#attempts--;
    }
  }

  #attemptAtOnce(primitive: HolderPrimitive, waitForVotes: WaitForVotes): Promise<Lease | Failure> {
    const claim = this.#createClaim(this.#identifier, primitive);
    const result = this.#attempt(claim, waitForVotes);
    this.#attemptWithoutToken = result;
    return result;
  }

  async #attemptAndConfirm(waitForVotes: WaitForVotes): Promise<Lease | Failure> {
    if (this.#attemptWithoutToken) await this.#attemptWithoutToken;
    const claim = this.#createClaim(CORE_SETTINGS.random.token());
    return this.#attempt(claim, waitForVotes, this.#primitive.confirm);
  }

  /** Leaves no keys behind if it fails. */
  async #attempt(
    claim: Claim,
    waitForVotes: WaitForVotes,
    confirm?: HolderPrimitive["confirm"],
  ): Promise<Lease | Failure> {
    const lease = await attempt(claim, waitForVotes);
    if (lease instanceof Failure) return lease;
    let result = confirm ? await confirm(lease) : lease;
    if (result === lease && needsRefreshFirst(lease)) result = await lease.extend();
    if (result === lease) return lease;
    const { ignoresToken, remove } = claim.primitive as HolderPrimitive;
    lease.letGo();
    claim.release();
    // Some servers may have replaced the token already.
    if (!ignoresToken) this.#run(remove, lease);
    return result;
  }

  /** Leaves the other process's keys as they are if it fails. */
  async #attemptTakeOver(): Promise<Lease | Failure> {
    const lease = await takeOver(this.#createClaim(NO_TOKEN.value));
    if (lease instanceof Failure || !needsRefreshFirst(lease)) return lease;
    const result = await lease.extend();
    if (result !== lease) lease.letGo();
    return result;
  }

  #createClaim(value: string, primitive = this.#primitive, settings = this.#coreSettings): Claim {
    return new Claim(this.#nodeGroup, settings, primitive, { value, fence: undefined });
  }

  #run(build: BuildCommand, lease?: Lease): Round {
    const contents = lease?.lock.claim ?? NO_TOKEN;
    const settings = this.#coreSettings;
    return runOnAllNodes(this.#nodeGroup, settings, (node) =>
      build(node, contents, settings.ttlMs),
    );
  }

  #hold(lease: Lease): void {
    this.#lease = lease;
    this.#isUnreleased = true;
    if (lease.extender.isAutomatic) lease.watch((error) => this.#onLeaseLost(lease, error));
  }

  async #onLeaseLost(ended: Lease, error: RedlockError): Promise<void> {
    const leftMs = ended.deadline.monotonicMs - performance.now();
    if (leftMs < 1 || ended.deadline.wallMs > Date.now()) return this.#lose(error);
    // Only the wall clock has ended the lease. The servers know whether the machine has slept or the clock was set.
    const settings = { ...this.#coreSettings, nodeTimeoutMs: leftMs };
    const result = await takeOver(this.#createClaim(NO_TOKEN.value, this.#primitive, settings));
    // Meanwhile the lock may have been released, or its refreshes stopped.
    if (!ended.extender.isAutomatic) return;
    if (result instanceof Failure) this.#lose(result.createError());
    else this.#hold(result);
  }

  /** A refresh after `lockTimeout` finds the lock only if another process has kept it alive. */
  #refreshLate(): void {
    const timer = startTimer(async () => {
      const round = this.#run(this.#primitive.extend);
      const answer = await round.until(majorityAnswer);
      if (this.#lateRefresh !== timer) return;
      if (answer === "yes") this.#refreshLate();
      else this.#lose(answer === "no" ? undefined : findFailure(round.votes)?.cause);
    }, this.#settings.refreshInterval);
    this.#lateRefresh = timer;
    // In Jest's jsdom a timer is a number.
    timer.unref?.();
  }

  /** Its callers are async, so what the program throws there is an unhandled rejection. */
  #lose(cause: unknown): void {
    this.#lease = undefined;
    this.#onLost(cause);
  }
}

const NO_TOKEN = { value: "no token", fence: undefined };
const RELEASED = new Error("released");

/** Whether a new lease must be refreshed before the program gets it. By default, its loss would end the process. */
const needsRefreshFirst = (lease: Lease): boolean => lease.extender.isAutomatic && lease.isLate;

const isDenial = (vote: Vote): boolean => vote.outcome === "denied";

const findFailure = (votes: readonly Vote[]): FailedVote | undefined =>
  votes.find((vote) => vote.outcome === "failed");
