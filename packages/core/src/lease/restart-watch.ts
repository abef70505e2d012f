import type { RedisNode, ReplacementListener } from "../base/redis-node.ts";
import { reactsToRestarts, type Settings } from "../base/settings.ts";
import type { Holder } from "../base/tally.ts";
import { keyValue } from "../base/vote.ts";
import { Lines } from "../line/lines.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { Clock } from "../runtime/clock.ts";
import type { LinkedList } from "../runtime/linked-list.ts";
import type { SharedTimer } from "../runtime/shared-timer.ts";
import type { ExtendedLease } from "./extended-lease.ts";
import type { Extender } from "./extender.ts";
import { LostKeys, type LostLease } from "./lost-keys.ts";
import { ReturningKeys } from "./returning-keys.ts";

/** How soon a lease asks again if the new server has not answered. */
export const ASK_AGAIN_MS = 500;
/** How many times a lease that the other nodes have confirmed asks, only so that the new server gets its keys. */
export const REPAIR_TRIES = 4;
/** How many lost keys may ask the nodes in each second of an outage. */
const PROBES_PER_SECOND = 100;

/** A lease that has not ended. */
interface WatchedLease extends ExtendedLease {
  readonly extender: Extender;
  readonly heartbeat: ConfirmingHeartbeat | undefined;
}

/** `Heartbeat` describes the member. */
export interface ConfirmingHeartbeat {
  confirm(lease: WatchedLease, restart: Restart): void;
}

/** The server of the node at `index` was replaced. */
export interface Restart {
  readonly index: number;
  /** Confirms a lease with its own extensions. */
  confirmAlone(lease: WatchedLease): void;
}

/**
 * Tells the holders of one Redlock when a server of their keys was replaced. It listens to the nodes only while there
 * are holders, so that a node keeps no other Redlock in memory.
 */
export class RestartWatch {
  readonly #nodes: readonly RedisNode[];
  readonly #lines: Lines;
  readonly #leases: LinkedList<WatchedLease>;
  /** Runs its callbacks in batches, so that the commands of many leases do not block the process. */
  readonly #timer: SharedTimer;
  readonly #listeners: readonly ReplacementListener[];
  /** By node. Empty with the restart guard, whose clients look for no return notice. */
  readonly #returning: readonly ReturningKeys[];
  readonly #lostKeys = new Set<LostKeys>();
  /** The number of leases and lost keys. */
  #holders = 0;
  /** The number of rounds that lost keys have wanted to send in this second of an outage. */
  #probes = { second: 0, count: 0 };
  #endListening: readonly ((() => void) | undefined)[] = [];
  #isClosed = false;
  /** The first key of each lease and lost lease. */
  readonly #listKeys = (): string[] => [
    ...this.#leases.toArray().map(({ lock }) => lock.claim.primitive.key),
    ...this.lostKeys.map(({ claim }) => claim.primitive.key),
  ];

  /** Returns undefined if no node checks its server, or if the user has turned that off. */
  static ifNeeded(
    nodeGroup: NodeGroup,
    settings: Settings,
    leases: LinkedList<WatchedLease>,
    timer: SharedTimer,
  ): RestartWatch | undefined {
    const isNeeded = reactsToRestarts(settings) && nodeGroup.nodes.some((node) => node.watchServer);
    return isNeeded ? new RestartWatch(nodeGroup, settings, leases, timer) : undefined;
  }

  constructor(
    nodeGroup: NodeGroup,
    settings: Settings,
    leases: LinkedList<WatchedLease>,
    timer: SharedTimer,
  ) {
    const { nodes, clock } = nodeGroup;
    this.#nodes = nodes;
    this.#lines = new Lines(nodeGroup);
    this.#leases = leases;
    this.#timer = timer;
    this.#listeners = nodes.map((_, index) => (isOnServer) => {
      this.#returning[index]?.noteReplacement(clock.monotonicMs());
      this.#tellHolders(index, isOnServer);
    });
    const holders = {
      count: () => this.#holders,
      listLeases: () => (this.#isClosed ? [] : leases.toArray()),
      listLostKeys: () => this.lostKeys,
    };
    const pausingNodes = settings.maxPauseMs > 0 ? nodes : [];
    this.#returning = pausingNodes.map(
      (node, index) => new ReturningKeys(node, index, settings, holders),
    );
  }

  get lostKeys(): readonly LostKeys[] {
    return [...this.#lostKeys];
  }

  /** Whether the holder that the nodes name is a lost lease of this Redlock. */
  isLostLease({ token, owner }: Holder): boolean {
    if (token === undefined || this.#lostKeys.size === 0) return false;
    const value = keyValue(token, owner);
    return this.lostKeys.some((keys) => keys.wentWithServer && keys.claim.value === value);
  }

  addHolder(): void {
    this.#holders++;
    if (this.#holders > 1 || this.#isClosed) return;
    this.#endListening = this.#nodes.map((node, index) =>
      node.watchServer?.(
        this.#listeners[index] as ReplacementListener,
        this.#listKeys,
        this.#returning[index],
      ),
    );
  }

  removeHolder(): void {
    this.#holders--;
    if (this.#holders === 0) this.#stopListening();
  }

  /** Begins to look after the keys of a lease that was just lost. Returns undefined if the Redlock is closed. */
  addLostKeys(lease: LostLease): LostKeys | undefined {
    if (this.#isClosed) return undefined;
    const keys = new LostKeys(lease, {
      timer: this.#timer,
      lines: this.#lines,
      mayProbe: () => this.#mayProbe(lease.claim.nodeGroup.clock),
      onEnd: () => {
        if (!this.#lostKeys.delete(keys)) return;
        this.removeHolder();
        lease.onEnd();
      },
    });
    this.#lostKeys.add(keys);
    this.addHolder();
    return keys;
  }

  close(): void {
    this.#isClosed = true;
    for (const keys of this.lostKeys) {
      if (keys.wentWithServer) keys.stop();
      else keys.giveUp();
    }
    this.#stopListening();
  }

  /** A round that finds a new server tells all holders there, so some of the lost keys are enough. */
  #mayProbe(clock: Clock): boolean {
    const second = Math.floor(clock.monotonicMs() / 1_000);
    if (second !== this.#probes.second) this.#probes = { second, count: 0 };
    return ++this.#probes.count <= PROBES_PER_SECOND;
  }

  #stopListening(): void {
    for (const end of this.#endListening) end?.();
    this.#endListening = [];
  }

  #tellHolders(index: number, isOnServer: (key: string) => boolean): void {
    for (const keys of this.#lostKeys)
      if (isOnServer(keys.claim.primitive.key)) this.#timer.after(0, () => keys.examine());
    const restart: Restart = {
      index,
      confirmAlone: (lease) => this.#timer.after(0, () => this.#confirm(lease, index)),
    };
    for (const lease of this.#leases.toArray()) {
      if (!isOnServer(lease.lock.claim.primitive.key)) continue;
      if (lease.heartbeat) lease.heartbeat.confirm(lease, restart);
      else restart.confirmAlone(lease);
    }
  }

  async #confirm(lease: WatchedLease, index: number): Promise<void> {
    const { background } = lease.nodeGroup;
    for (let tries = 1; lease.status() === "held" && !background.isClosed; tries++) {
      const { outcome, round } = await lease.extender.confirm();
      if (!round || outcome === "lost") return;
      await round.complete();
      const hasAnswered = round.votesByNode[index]?.outcome !== "failed";
      if (hasAnswered || (outcome === "renewed" && tries >= REPAIR_TRIES)) return;
      await background.sleep(ASK_AGAIN_MS);
    }
  }
}
