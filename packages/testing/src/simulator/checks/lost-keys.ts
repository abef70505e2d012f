import type { NodeReply } from "../../redis/memory-node.ts";
import type { Process } from "../clients/process.ts";
import { commandTtlMs, isGrant, type Message } from "../network/message.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Attempts } from "../tracking/attempts.ts";
import type { Comparisons } from "../tracking/comparisons.ts";
import { KeyInquiry } from "../tracking/key-inquiry.ts";
import { ServerRuns } from "../tracking/server-runs.ts";
import type { Tenure, Tenures } from "../tracking/tenures.ts";
import type { Traits } from "../traits.ts";
import type { World } from "../world.ts";

/** For rounding, in milliseconds. */
const SLACK_MS = 1;

/** Checks what a holder sends for the keys of a lost lease: whether they may come back, where, and for how long. */
export class LostKeys {
  readonly #world: World;
  readonly #tenures: Tenures;
  readonly #attempts: Attempts;
  readonly #checksServers: boolean;
  readonly #limitMs: number;
  /** If more nodes than this lack the keys, no quorum has them. */
  readonly #tooMany: number;
  readonly #runs: ServerRuns;
  /** The repairs that were sent after a loss. */
  readonly #putBacks = new WeakSet<Message>();

  constructor(
    world: World,
    tenures: Tenures,
    attempts: Attempts,
    comparisons: Comparisons,
    traits: Traits,
    quorum: number,
  ) {
    this.#world = world;
    this.#tenures = tenures;
    this.#attempts = attempts;
    this.#runs = new ServerRuns(world, comparisons);
    this.#checksServers = traits.checksServers === true;
    this.#limitMs = traits.settings.nodeTimeoutMs;
    this.#tooMany = traits.nodes - quorum;
  }

  /** Returns whether the command concerns a lost lease. */
  sent(message: Message, node: SimulatedNode): boolean {
    if (!this.#checksServers) return false;
    const tenure = this.#tenures.noteCommand(message);
    if (!tenure?.isLost) return false;
    // It repeats a command that has been checked, or that is older than the loss.
    if (message.isResent) return true;
    tenure.mayComeBack ||= this.#listReplaced(tenure).length > 0;
    if (message.kind === "release") this.#checkRelease(tenure, message);
    if (!message.upkeep) return true;
    if (tenure.end && !this.#isFinishingRound(tenure))
      this.#violate(tenure, `are sent to ${node.id} after ${tenure.end}`);
    else if (message.upkeep === "extension") this.#checkQuestion(tenure, message, node);
    else this.#checkRepair(tenure, message, node);
    return true;
  }

  executed(node: SimulatedNode, message: Message, reply: NodeReply): void {
    this.#runs.executed(message, node);
    if (this.#putBacks.has(message) && reply === 1)
      this.#world.log(node.id, "gets back the keys of", message.token);
  }

  answered(message: Message, node: SimulatedNode, reply: NodeReply): void {
    if (!this.#checksServers || reply instanceof Error) return;
    const tenure = this.#tenures.find(message.from, message.token);
    const replaced = tenure?.isLost ? this.#listReplaced(tenure) : [];
    this.#runs.answered(message, node, reply);
    if (!tenure?.isLost) return;
    tenure.mayComeBack ||= replaced.length > 0;
    if (isGrant(reply)) return;
    const { inquiry } = tenure;
    if (!inquiry?.hasAsked(message, node)) return;
    if (replaced.includes(node) || inquiry.replaced.has(node)) return;
    if (this.#world.nowMs < inquiry.sentMs + this.#limitMs * 0.9) inquiry.deletedOn.add(node);
    if (this.#showsDeletion(inquiry)) this.#keepUntil(tenure, this.#endMs(inquiry));
  }

  #checkQuestion(tenure: Tenure, message: Message, node: SimulatedNode): void {
    let { inquiry } = tenure;
    if (!inquiry?.accepts(message, node)) {
      if (inquiry && this.#isLastWord(inquiry, tenure.process))
        this.#violate(tenure, "are asked for again, although they were deleted");
      inquiry = new KeyInquiry(message.sentAtMs, tenure.process.clock.monotonicNowMs());
      tenure.inquiry = inquiry;
      this.#keepUntil(tenure, Infinity);
    }
    inquiry.add(message, node);
    if (this.#listReplaced(tenure).includes(node)) inquiry.replaced.add(node);
    // An extension by 1 ms only asks.
    if (commandTtlMs(message) > 1) this.#checkLife(tenure, message, inquiry.monotonicMs);
  }

  /** A replaced server gets the keys until it has granted them. Others get them only as a minority. */
  #checkRepair(tenure: Tenure, message: Message, node: SimulatedNode): void {
    const { inquiry, mayComeBack, process } = tenure;
    this.#putBacks.add(message);
    tenure.hasPutBack = true;
    this.#checkLife(tenure, message, process.clock.monotonicNowMs());
    if (message.asksForNewLock)
      this.#violate(tenure, `are sent to ${node.id} as a new lock, which a restart refuses`);
    if (inquiry?.replaced.delete(node) || this.#listReplaced(tenure).includes(node)) return;
    if (!mayComeBack)
      this.#violate(tenure, `are set on ${node.id}, although none of their servers was replaced`);
    else if (inquiry && this.#showsDeletion(inquiry))
      this.#violate(tenure, `are set on ${node.id} again, although they were deleted`);
  }

  /** @param fromMs - When the TTL of the command was chosen, by the monotonic clock. */
  #checkLife(tenure: Tenure, message: Message, fromMs: number): void {
    const { mayComeBack, renewsUntilMs, longestTtlMs, deadlineMs } = tenure;
    const renewedMs = mayComeBack ? Math.min(fromMs, renewsUntilMs) + longestTtlMs : -Infinity;
    const excessMs = fromMs + commandTtlMs(message) - Math.max(deadlineMs, renewedMs);
    if (excessMs > SLACK_MS) this.#violate(tenure, `get ${excessMs.toFixed(2)} ms too much time`);
  }

  #checkRelease(tenure: Tenure, message: Message): void {
    tenure.isReleaseSent = true;
    const keepMs = commandTtlMs(message);
    const allowedMs = tenure.mayComeBack ? tenure.minHoldMs + SLACK_MS : 0;
    if (keepMs > allowedMs) this.#violate(tenure, `stay for ${keepMs} ms after their release`);
  }

  /** Whether the release may still be waiting for the round that was in flight when the work returned. */
  #isFinishingRound({ finishesRound, end, endedMs, isReleaseSent, process }: Tenure): boolean {
    if (!finishesRound || end !== "the release" || isReleaseSent) return false;
    return this.#world.nowMs <= Math.max(endedMs, process.caughtUpMs) + this.#limitMs * 1.1 + 2;
  }

  #showsDeletion({ deletedOn }: KeyInquiry): boolean {
    return deletedOn.size > this.#tooMany;
  }

  /** Whether a round has shown a deletion, and the holder has had no news of a server that could put it in doubt. */
  #isLastWord(inquiry: KeyInquiry, { lastNoticeMs, caughtUpMs }: Process): boolean {
    // The holder acts on a notice with its next timer.
    const newsMs = Math.max(lastNoticeMs + 2, caughtUpMs);
    return this.#showsDeletion(inquiry) && inquiry.readsServers && newsMs < inquiry.sentMs;
  }

  #endMs({ sentMs }: KeyInquiry): number {
    return sentMs + this.#limitMs * 1.1 + 2;
  }

  /** Tells the check of leftovers until when the holder need not release the keys. */
  #keepUntil({ token, process, end }: Tenure, untilMs: number): void {
    const attempt = this.#attempts.get(token);
    if (attempt?.owner === process && !end) attempt.keptUntilMs = untilMs;
  }

  #listReplaced({ process, token }: Tenure): SimulatedNode[] {
    return this.#runs.listReplaced(process.id, token);
  }

  #violate({ process, token }: Tenure, message: string): void {
    this.#world.violate("lost keys", `the keys of ${process.id}'s lost lease ${token} ${message}`);
  }
}
