import type { RedisNode, ReplacementListener } from "../base/redis-node.ts";
import { reactsToRestarts, type Settings } from "../base/settings.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { LinkedList } from "../runtime/linked-list.ts";
import type { SharedTimer } from "../runtime/shared-timer.ts";
import type { ExtendedLease, Extender } from "./extender.ts";
import { LostKeys, type LostLease } from "./lost-keys.ts";

/** How soon a lease asks again if it needs the new server, and that has not answered. */
const ASK_AGAIN_MS = 500;

/** A lease that has not ended. */
interface WatchedLease extends ExtendedLease {
  readonly extender: Extender;
}

/**
 * Tells the holders of one Redlock when a server of their keys was replaced. It listens to the nodes only while there
 * are holders, so that a node keeps no other Redlock in memory.
 */
export class RestartWatch {
  readonly #nodes: readonly RedisNode[];
  readonly #leases: LinkedList<WatchedLease>;
  /** Runs its callbacks in batches, so that the commands of many leases do not time out behind each other. */
  readonly #timer: SharedTimer;
  readonly #listeners: readonly ReplacementListener[];
  readonly #lostKeys = new Set<LostKeys>();
  /** The number of leases and lost keys. */
  #holders = 0;
  #endListening: readonly ((() => void) | undefined)[] = [];
  #isClosed = false;

  /** Returns undefined if no node checks its server, or if the user has turned that off. */
  static ifNeeded(
    { nodes }: NodeGroup,
    settings: Settings,
    leases: LinkedList<WatchedLease>,
    timer: SharedTimer,
  ): RestartWatch | undefined {
    const isNeeded = reactsToRestarts(settings) && nodes.some((node) => node.watchServer);
    return isNeeded ? new RestartWatch(nodes, leases, timer) : undefined;
  }

  constructor(nodes: readonly RedisNode[], leases: LinkedList<WatchedLease>, timer: SharedTimer) {
    this.#nodes = nodes;
    this.#leases = leases;
    this.#timer = timer;
    this.#listeners = nodes.map((node) => (isOnServer) => this.#tellHolders(node, isOnServer));
  }

  get lostKeys(): readonly LostKeys[] {
    return [...this.#lostKeys];
  }

  addHolder(): void {
    this.#holders++;
    if (this.#holders > 1 || this.#isClosed) return;
    this.#endListening = this.#nodes.map((node, index) =>
      node.watchServer?.(this.#listeners[index] as ReplacementListener),
    );
  }

  removeHolder(): void {
    this.#holders--;
    if (this.#holders === 0) this.#stopListening();
  }

  /** Begins to look after the keys of a lease that was just lost. Returns undefined if the Redlock is closed. */
  addLostKeys(lease: LostLease): LostKeys | undefined {
    if (this.#isClosed) return undefined;
    const keys = new LostKeys(lease, this.#timer, () => {
      if (this.#lostKeys.delete(keys)) this.removeHolder();
    });
    this.#lostKeys.add(keys);
    this.addHolder();
    return keys;
  }

  close(): void {
    this.#isClosed = true;
    for (const keys of this.lostKeys) keys.stop();
    this.#stopListening();
  }

  #stopListening(): void {
    for (const end of this.#endListening) end?.();
    this.#endListening = [];
  }

  #tellHolders(node: RedisNode, isOnServer: (key: string) => boolean): void {
    for (const keys of this.#lostKeys)
      if (isOnServer(keys.claim.primitive.key)) this.#timer.after(0, () => keys.examine());
    for (const lease of this.#leases.toArray())
      if (isOnServer(lease.lock.claim.primitive.key))
        this.#timer.after(0, () => this.#confirm(lease, node));
  }

  async #confirm(lease: WatchedLease, { name }: RedisNode): Promise<void> {
    const { background } = lease.nodeGroup;
    while (lease.status() === "held" && !background.isClosed) {
      const { outcome, votes } = await lease.extender.confirm();
      const hasAnswered = votes.some((vote) => vote.node === name && vote.outcome !== "failed");
      if (outcome !== "unknown" || hasAnswered) return;
      await background.sleep(ASK_AGAIN_MS);
    }
  }
}
