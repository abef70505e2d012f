import type { RedisNode } from "../base/redis-node.ts";
import { type Settings, voteTimeoutMs } from "../base/settings.ts";
import { CommandOptions } from "../nodes/command-options.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { NodeHealth } from "../nodes/node-health.ts";
import { type PendingRepair, PendingRepairs } from "../nodes/pending-repairs.ts";
import { type OnVote, requestVote } from "../nodes/run-script.ts";
import type { KeyStates } from "./key-states.ts";
import type { Contents, Primitive } from "./primitive.ts";

/** The claim whose rounds may skip a node. */
interface SkippingClaim extends Contents {
  readonly nodeGroup: NodeGroup;
  readonly settings: Settings;
  readonly primitive: Primitive;
  readonly keyStates: KeyStates;
  readonly writeOptions: CommandOptions;
  readonly isHeld: boolean;
  repair(index: number, leftMs: number, onVote?: OnVote): void;
}

/** A suspected node, as one claim sees it. If the claim's lease has skipped the node, it gets the keys once it is back. */
export class SuspectedNode implements PendingRepair {
  readonly #claim: SkippingClaim;
  readonly #index: number;
  readonly #node: RedisNode;
  readonly #health: NodeHealth;
  readonly #repairs: PendingRepairs;
  #isSkipped = false;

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

  get isNeeded(): boolean {
    const { isHeld, keyStates, nodeGroup } = this.#claim;
    return isHeld && keyStates.promisedMs >= 1 && !nodeGroup.background.isClosed;
  }

  /** Sends a command that changes nothing, unless the node was asked recently. */
  probe(): void {
    const { nodeGroup, settings, primitive } = this.#claim;
    const limitMs = voteTimeoutMs(this.#node, settings);
    this.#health.probe(limitMs, (onVote) => {
      const options = new CommandOptions(primitive.key);
      const cancel = nodeGroup.clock.after(limitMs, () => options.abort(), true);
      const read = primitive.read(this.#node, { value: "", fence: undefined }, 0);
      // A node that has restarted knows no script.
      requestVote(this.#node, { ...read, sendsText: true }, options, (vote) => {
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

  /** Does nothing until the node was skipped and the claim is held, which can happen in either order. */
  repairWhenBack(): void {
    if (!this.#isSkipped || !this.isNeeded) return;
    this.#repairs.add(this);
    this.#repairs.sendIfBack();
  }

  cancelRepair(): void {
    this.#repairs.delete(this);
  }

  repair(): void {
    this.#claim.repair(this.#index, this.#claim.keyStates.promisedMs, (vote) => {
      if (vote.outcome === "granted" && vote.hadKeys && this.isNeeded) this.#extend();
    });
  }

  /** The node has only missed extensions, and a repair leaves the TTL of existing keys as it is. */
  #extend(): void {
    const { primitive, keyStates, writeOptions } = this.#claim;
    const call = primitive.extend(this.#node, this.#claim, Math.ceil(keyStates.promisedMs));
    requestVote(this.#node, { ...call, sendsText: true }, writeOptions, () => {});
  }
}
