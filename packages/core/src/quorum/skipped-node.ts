import type { RedisNode } from "../base/redis-node.ts";
import { type Settings, voteTimeoutMs } from "../base/settings.ts";
import { CommandOptions } from "../nodes/command-options.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { NodeHealth } from "../nodes/node-health.ts";
import { type PendingRepair, PendingRepairs } from "../nodes/pending-repairs.ts";
import { type OnVote, requestVote } from "../nodes/run-script.ts";
import type { Primitive } from "./primitive.ts";

/** A denied repair is sent again after each of these parts of the node's timeout. A key that stays longer may be a holder's. */
const REPAIR_AGAIN_AFTER = [0.05, 0.2];

/** The claim whose rounds may skip a node. */
interface SkippingClaim {
  readonly nodeGroup: NodeGroup;
  readonly settings: Settings;
  readonly primitive: Primitive;
  readonly canCatchUp: boolean;
  catchUp(index: number, onRepair: OnVote): void;
}

/** A suspected node, as one claim sees it. If the claim's lease has skipped the node, it gets the keys once it is back. */
export class SkippedNode implements PendingRepair {
  readonly #claim: SkippingClaim;
  readonly #index: number;
  readonly #node: RedisNode;
  readonly #health: NodeHealth;
  readonly #repairs: PendingRepairs;
  #isSkipped = false;
  #denials = 0;

  constructor(claim: SkippingClaim, index: number) {
    const { nodes, health, platform, background } = claim.nodeGroup;
    this.#claim = claim;
    this.#index = index;
    this.#node = nodes[index] as RedisNode;
    this.#health = health[index] as NodeHealth;
    // In a Worker, one request cannot send the commands of another.
    this.#repairs = platform.isolatesCalls
      ? new PendingRepairs(this.#health, background)
      : this.#health.pendingRepairs;
  }

  get isUseful(): boolean {
    return this.#claim.canCatchUp && !this.#claim.nodeGroup.background.isClosed;
  }

  /** Sends a command that changes nothing, unless the node was asked recently. */
  probe(): void {
    const { nodeGroup, settings, primitive } = this.#claim;
    const limitMs = voteTimeoutMs(this.#node, settings);
    this.#health.probe(limitMs, (onVote) => {
      const options = new CommandOptions(primitive.key);
      const cancel = nodeGroup.clock.after(limitMs, () => options.abort(), true);
      const read = primitive.read(this.#node, { value: "", fence: undefined }, 0);
      requestVote(this.#node, read, options, (vote) => {
        cancel();
        onVote(vote);
        this.#repairs.sendIfBack();
      });
    });
  }

  noteSkipped(): void {
    this.#isSkipped = true;
    this.repairWhenBack();
  }

  /** Does nothing until the node was skipped and the claim has something to send, which can happen in either order. */
  repairWhenBack(): void {
    if (!this.#isSkipped || !this.isUseful) return;
    this.#repairs.add(this);
    this.#repairs.sendIfBack();
  }

  cancelRepair(): void {
    this.#repairs.delete(this);
  }

  repair(): void {
    this.#isSkipped = false;
    this.#claim.catchUp(this.#index, ({ outcome }) => {
      if (outcome === "denied") this.#repairLater();
    });
  }

  /** A competitor whose attempt has failed on the other nodes may have the keys for a moment. */
  #repairLater(): void {
    const { nodeGroup, settings } = this.#claim;
    const share = REPAIR_AGAIN_AFTER[this.#denials++];
    if (share === undefined || !this.isUseful) return;
    const delayMs = share * voteTimeoutMs(this.#node, settings);
    nodeGroup.background.schedule(delayMs, () => this.noteSkipped());
  }
}
