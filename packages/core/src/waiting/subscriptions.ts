import { isCommandForbidden } from "../base/error-kinds.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { NodeGroup } from "../nodes/node-group.ts";

/** How long a subscription outlives its last listener. Under contention the next one comes soon. */
const LINGER_MS = 1_000;

/**
 * Beyond `maxOwnTimers`, subscriptions whose last listeners leave within this time end together, so that their commands
 * share a write. That is also safe for an isolated call, because all these subscriptions are its own.
 */
const TOGETHER_MS = 20;

/**
 * A subscription ends sooner after this many releases that nobody has listened to. They cost about as much as
 * subscribing again.
 */
const UNHEARD_RELEASES = 4;

/** The subscriptions to one channel. */
interface Subscription {
  readonly channel: string;
  readonly listeners: Set<() => void>;
  /** By node: resolves with the function that ends it. */
  readonly ends: (Promise<void | (() => Promise<void>)> | undefined)[];
  /** How many messages have come since the last listener left. */
  unheard: number;
  isConfirmed?: boolean;
  /** Set while it has no listener. */
  ending?: Ending | undefined;
}

/** Subscriptions without listeners that end with one timer. */
interface Ending {
  readonly subscriptions: Set<Subscription>;
  /** When the first of them lost its last listener, by the monotonic clock. */
  readonly sinceMs: number;
  readonly cancelTimer: () => void;
}

/**
 * Subscribes to channels on all nodes that can publish. Messages are only hints: a lost one costs a delay, and a repeated
 * or early one costs an attempt.
 */
export class Subscriptions {
  readonly #nodeGroup: NodeGroup;
  readonly #subscriptions = new Map<string, Subscription>();
  #latestEnding: Ending | undefined;

  constructor(nodeGroup: NodeGroup) {
    this.#nodeGroup = nodeGroup;
  }

  /** Whether a node has confirmed that it sends the channel's messages. */
  isConfirmed(channel: string): boolean {
    return this.#subscriptions.get(channel)?.isConfirmed === true;
  }

  /** Calls `listener` at each message, and at the first confirmation, as one may have been missed before it. */
  add(channel: string, listener: () => void): void {
    const subscription: Subscription = this.#subscriptions.getOrInsertComputed(channel, () => ({
      channel,
      listeners: new Set(),
      ends: [],
      unheard: 0,
    }));
    this.#cancelEnd(subscription);
    subscription.unheard = 0;
    subscription.listeners.add(listener);
    this.#nodeGroup.nodes.forEach((node, index) => {
      if (node.subscribe) subscription.ends[index] ??= this.#subscribe(node, index, subscription);
    });
  }

  /** Tells the listeners of a release by this process, unless the nodes do. */
  notifyLocally(channel: string): void {
    const subscription = this.#subscriptions.get(channel);
    if (subscription && !subscription.isConfirmed)
      for (const listener of subscription.listeners) listener();
  }

  delete(channel: string, listener: () => void): void {
    const subscription = this.#subscriptions.get(channel);
    if (!subscription?.listeners.delete(listener) || subscription.listeners.size > 0) return;
    const { background } = this.#nodeGroup;
    if (background.isClosed || subscription.ends.length === 0) this.#end(subscription);
    else this.#endLater(subscription);
  }

  #endLater(subscription: Subscription): void {
    const { clock, platform } = this.#nodeGroup;
    const nowMs = clock.monotonicMs();
    const latest =
      this.#subscriptions.size > platform.maxOwnTimers ? this.#latestEnding : undefined;
    const isRecent = latest && nowMs <= latest.sinceMs + TOGETHER_MS;
    const ending = isRecent ? latest : this.#startEnding(nowMs);
    ending.subscriptions.add(subscription);
    subscription.ending = ending;
    this.#latestEnding = ending;
  }

  #startEnding(sinceMs: number): Ending {
    const subscriptions = new Set<Subscription>();
    const cancelTimer = this.#nodeGroup.background.schedule(LINGER_MS, () => {
      for (const subscription of subscriptions) this.#end(subscription);
    });
    return { subscriptions, sinceMs, cancelTimer };
  }

  #cancelEnd(subscription: Subscription): void {
    const { ending } = subscription;
    if (!ending) return;
    subscription.ending = undefined;
    ending.subscriptions.delete(subscription);
    if (ending.subscriptions.size > 0) return;
    ending.cancelTimer();
    if (this.#latestEnding === ending) this.#latestEnding = undefined;
  }

  async #subscribe(
    node: RedisNode,
    index: number,
    subscription: Subscription,
  ): Promise<void | (() => Promise<void>)> {
    try {
      const end = await node.subscribe?.(subscription.channel, () => this.#notify(subscription));
      if (!subscription.isConfirmed) this.#notify(subscription);
      subscription.isConfirmed = true;
      return end;
    } catch (error) {
      // Try again at the next attempt, unless an ACL forbids it.
      if (!isCommandForbidden(error)) subscription.ends[index] = undefined;
    }
  }

  #notify(subscription: Subscription): void {
    const { listeners, ends } = subscription;
    for (const listener of listeners) listener();
    if (listeners.size > 0) return;
    // Otherwise each release of a busy lock would wake all processes that have waited first during the last second.
    subscription.unheard++;
    if (subscription.unheard >= UNHEARD_RELEASES * ends.length) this.#end(subscription);
  }

  #end(subscription: Subscription): void {
    // Messages may still arrive for a subscription that has ended, when the channel has a new one already.
    if (this.#subscriptions.get(subscription.channel) !== subscription) return;
    this.#subscriptions.delete(subscription.channel);
    this.#cancelEnd(subscription);
    for (const subscribing of subscription.ends)
      subscribing?.then((end) => end?.()).catch(() => {});
  }
}
