import type { Acquisition } from "../base/redis-node.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { quorumSize } from "../base/tally.ts";
import { atMost, keepProcessAlive } from "../runtime/clock.ts";
import { describeAcquisition } from "./acquisition.ts";
import type { NodeGroup } from "./node-group.ts";
import { chooseList, countOwnLists, findConflict, type StoredList } from "./node-list-overlap.ts";
import { nodeListKey, readNodeList, storeNodeList } from "./node-list-store.ts";

/** After this time a refused client compares again. */
const REFUSED_FOR_MS = 10_000;
/** After this time a client compares again if a node has not answered. */
const INCOMPLETE_FOR_MS = 1_000;
/** How often a call in a Cloudflare Worker looks whether the comparison is over. */
const WORKER_POLL_MS = 1;

/** Each mismatch is printed once, however many Redlocks this copy of the package creates. */
const printed = new Set<string>();

/** Compares the nodes of this client with those of earlier clients, and refuses locks if both could hold the same one. */
export class NodeListCheck {
  readonly #nodeGroup: NodeGroup;
  /** The last answer of each node, so that a mismatch stays known while its node is down. */
  readonly #lists: StoredList[] = [];
  /** The nodes that had no list before this client stored its own. They must not outvote a late answer. */
  readonly #filled = new Set<number>();
  #refusal: Error | undefined;
  /** False until enough nodes have answered, and while a refused client compares again. */
  #isJudged = false;
  #isReported = false;
  #hasDelayedGrant = false;
  /** The running comparison, until calls may go on. */
  #comparison: Promise<void> | undefined;
  /** When to compare again. Not a timer, which in workerd would end with its request. */
  #dueMs = -Infinity;

  constructor(nodeGroup: NodeGroup) {
    this.#nodeGroup = nodeGroup;
  }

  /** Whether there is nothing left to compare. Asking this first saves each lock a promise. */
  get isDone(): boolean {
    return this.#dueMs === Infinity;
  }

  /** Why this client gets no locks, as far as it knows. */
  get refusal(): Error | undefined {
    return this.#refusal;
  }

  /**
   * Starts a comparison if one is due, and then returns it.
   *
   * @param acquisition - Lets the adapters check their clients with it, as they do with an attempt.
   */
  compare(settings: Settings, acquisition?: Acquisition): Promise<void> | undefined {
    if (settings.onNodeListMismatch === "ignore") this.#dueMs = Infinity;
    if (this.#nodeGroup.clock.monotonicMs() < this.#dueMs) return undefined;
    if (this.#refusal) {
      this.#isJudged = false;
      this.#isReported = false;
    }
    this.#askNodes(settings, acquisition);
    return this.#comparison;
  }

  /** Waits until `refusal` is up to date, for a call that has sent nothing yet. */
  async compareFirst(settings: Settings): Promise<void> {
    const { nodes, clock } = this.#nodeGroup;
    const acquisition = describeAcquisition(clock, roundTimeoutMs(nodes, settings), () => false);
    const own = this.compare(settings, acquisition);
    if (this.#mustWait(settings)) await keepProcessAlive(clock, this.#untilCompared(settings, own));
  }

  /**
   * Waits until `refusal` is up to date, for a call whose keys the nodes have granted. If the lists are unavailable,
   * only the first calls wait.
   *
   * @param sent - What `compare` returned when the call asked for its keys.
   */
  async confirmGrant(settings: Settings, sent: Promise<void> | undefined): Promise<void> {
    if (!this.#mustWait(settings)) return;
    // Nodes that were too slow for the last comparison have answered since.
    const own = this.compare(settings) ?? sent;
    // Another call with a longer timeout may have started the comparison.
    await atMost(this.#nodeGroup.clock, settings.ttlMs / 2, this.#untilCompared(settings, own));
    this.#hasDelayedGrant = true;
  }

  async #untilCompared(settings: Settings, own: Promise<void> | undefined): Promise<void> {
    const { clock, platform } = this.#nodeGroup;
    if (!platform.isolatesCalls) return this.#comparison;
    await own;
    // Another call's comparison may end with its request. One for each call would use up the connections.
    while (this.#comparison) {
      this.compare(settings);
      await new Promise<void>((resolve) => clock.after(WORKER_POLL_MS, resolve));
    }
  }

  #mustWait({ onNodeListMismatch }: Settings): boolean {
    if (onNodeListMismatch !== "refuse" || this.#isJudged) return false;
    return this.#refusal !== undefined || !this.#hasDelayedGrant;
  }

  /** Lets the calls go on as soon as no answer could refuse them. Slow nodes are still compared after that. */
  #askNodes(settings: Settings, acquisition: Acquisition | undefined): void {
    const { nodes, clock } = this.#nodeGroup;
    const { promise: comparison, resolve } = Promise.withResolvers<void>();
    const decide = (): void => {
      this.#judge(settings);
      if (this.#comparison === comparison) this.#comparison = undefined;
      resolve();
    };
    this.#comparison = comparison;
    const answered = new Set<number>();
    this.#dueMs = clock.monotonicMs() + 2 * roundTimeoutMs(nodes, settings);
    const reads = nodes.map(async (node, index) => {
      if (this.#filled.has(index)) return;
      this.#lists[index] = await readNodeList(this.#nodeGroup, node, settings, acquisition);
      answered.add(index);
      // Otherwise a slow node may be the only one that other clients use.
      if (this.#isAccepted()) decide();
    });
    Promise.allSettled(reads).then(() => {
      decide();
      this.#store(answered, settings);
      this.#dueMs = clock.monotonicMs() + this.#validityMs(settings);
    });
  }

  get #names(): string[] {
    return this.#nodeGroup.nodes.map(({ serverName, name }) => serverName ?? name);
  }

  /** How many nodes have never answered. */
  get #silentNodes(): number {
    return this.#nodeGroup.nodes.length - Object.keys(this.#lists).length;
  }

  /**
   * Whether a majority stores this client's list, or denies the key. Then the other nodes cannot refuse this client, or
   * one stray client could stop a whole deployment.
   *
   * @param excusedNodes - How many more nodes count as if they had that list.
   */
  #isAccepted(excusedNodes = 0): boolean {
    const names = this.#names;
    const denials = this.#lists.filter((list) => list === undefined).length;
    return countOwnLists(names, this.#lists) + denials + excusedNodes >= quorumSize(names.length);
  }

  #validityMs({ onNodeListMismatch }: Settings): number {
    if (this.#refusal) return REFUSED_FOR_MS;
    if (!this.#isJudged) return this.#hasDelayedGrant ? INCOMPLETE_FOR_MS : 0;
    const mayBeRefused = onNodeListMismatch === "refuse" && !this.#isAccepted();
    return mayBeRefused && this.#silentNodes > 0 ? INCOMPLETE_FOR_MS : Infinity;
  }

  #judge(settings: Settings): void {
    const { length } = this.#nodeGroup.nodes;
    const others = findConflict(this.#names, this.#lists);
    const error = others && this.#createError(others, settings);
    const refuses =
      settings.onNodeListMismatch === "refuse" && !this.#isAccepted(this.#silentNodes);
    this.#refusal = refuses ? error : undefined;
    this.#isJudged =
      this.#refusal !== undefined || length - this.#silentNodes >= quorumSize(length);
    if (error && this.#isJudged) this.#report(error);
  }

  #createError(others: readonly string[], settings: Settings): Error {
    // The other list may name servers that this client never uses, such as those from which a dump was copied.
    const list = others.join("\n");
    const storing = this.#names.filter((_, index) => this.#lists[index] === list);
    const key = (this.#nodeGroup.nodes[0]?.keyPrefix ?? "") + nodeListKey(settings);
    return new Error(
      `other clients use ${others.join(", ")}, or did so earlier. This client has a different list of Redis servers, so both could hold the same lock. Give all clients the same list. If no client uses the other list any more, and its locks have expired, run the Redis command DEL "${key}" on ${storing.join(", ")}`,
    );
  }

  #report(error: Error): void {
    if (this.#isReported) return;
    this.#isReported = true;
    const { events } = this.#nodeGroup;
    // A refusal reaches the program as an error.
    if (!this.#refusal && !events.isHeard("nodeListMismatch") && !printed.has(error.message)) {
      printed.add(error.message);
      console.warn(`[redlatch] ${error.message}`);
    }
    events.emit("nodeListMismatch", { error });
  }

  #store(answered: ReadonlySet<number>, settings: Settings): void {
    const list = chooseList(this.#names, this.#lists);
    if (list === undefined) return;
    this.#nodeGroup.nodes.forEach((node, index) => {
      if (!answered.has(index) || (this.#lists[index] ?? list) === list) return;
      if (this.#lists[index] === "") this.#filled.add(index);
      storeNodeList(this.#nodeGroup, node, settings, list);
    });
  }
}
