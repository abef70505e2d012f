import type { NodeReply } from "../../redis/memory-node.ts";
import { commandTtlMs, isGrant, isReleased, type Message } from "../network/message.ts";
import type { Cause } from "../nodes/node-keys.ts";
import type { NodeWitness, SimulatedNode } from "../nodes/simulated-node.ts";
import type { Attempt, Attempts } from "../tracking/attempts.ts";
import type { OwnershipTracker } from "../tracking/ownership-tracker.ts";
import type { World } from "../world.ts";
import type { CommandChecker } from "./command-checker.ts";
import type { Fencing } from "./fencing.ts";
import type { Handles } from "./handles.ts";
import type { LeakedKeyChecker } from "./leaked-key-checker.ts";
import type { LeaseTerms } from "./lease-terms.ts";
import type { LostKeys } from "./lost-keys.ts";
import type { Renewals } from "./renewals.ts";

/** The trackers that are informed about executions. */
export interface ExecutionParts {
  readonly world: World;
  readonly limitMs: number;
  readonly attempts: Attempts;
  readonly ownership: OwnershipTracker;
  readonly renewals: Renewals;
  readonly leakedKeys: LeakedKeyChecker;
  readonly lostKeys: LostKeys;
  readonly terms: LeaseTerms;
  readonly fencing: Fencing;
  readonly handles: Handles;
  readonly commands: CommandChecker;
}

/** Observes which commands the nodes execute, and how their keys change. */
export class Executions implements NodeWitness {
  readonly #parts: ExecutionParts;

  constructor(parts: ExecutionParts) {
    this.#parts = parts;
  }

  beforeChange(keys: readonly string[]): void {
    this.#parts.ownership.check(keys);
  }

  executed(node: SimulatedNode, message: Message, reply: NodeReply): void {
    const { world, limitMs, attempts, ownership, renewals, fencing, commands } = this.#parts;
    const { kind, token, keys } = message;
    const attempt = attempts.get(token);
    // The sender sends the text of an unknown script later, after it has received the answer.
    if (!isUnknownScript(reply)) attempt?.underWay.delete(message);
    const isLate = world.nowMs > message.sentAtMs + limitMs;
    if (isLate || message.unasked) commands.troubled(message, node);
    if (kind === "extend" && reply === 1 && isAfterHandOut(message, attempt)) {
      renewals.confirm(node, token, keys);
    }
    if (kind === "release") this.#released(node, message, reply);
    if (kind === "check" && attempt && isOvertaken(message, attempt, node))
      attempt.overtaken.add(message);
    const what = nameCommand(message);
    world.log(node.id, message.unasked ? `${what} again` : what, token, shown(reply));
    this.#parts.lostKeys.executed(node, message, reply);
    const cause = this.#findCause(message, attempt);
    for (const key of keys) this.#look(node, key, message, cause);
    fencing.executed(node, message, reply, attempt);
    this.#parts.handles.executed(node, message, reply);
    if (kind === "acquire" && isDenial(reply)) this.#denied(node, message);
    ownership.check(keys);
  }

  suffered(node: SimulatedNode): void {
    for (const [key] of node.keys.all()) this.#parts.ownership.check([key]);
    this.#parts.handles.suffered(node);
  }

  #look(node: SimulatedNode, key: string, { kind, token }: Message, cause: Cause): void {
    const { world, leakedKeys } = this.#parts;
    const before = node.keys.find(key, world.nowMs);
    const wasUntilMs = before?.expiresAtMs;
    const ended = node.keys.look(key, world.nowMs, cause);
    if (ended) leakedKeys.ended(node, key, ended);
    if (!before || before.expiresAtMs === wasUntilMs) return;
    if (kind === "extend" && before.token !== token)
      world.violate("terms", `${node.id} extends ${key} of ${before.token} for ${token}`);
    if (kind !== "acquire" || before.token !== token) return;
    const message = `${node.id} gives ${key} another expiry for a repeated command of ${token}`;
    world.violate("agreement", message);
  }

  /** Returns whether the client can know how long the keys live that a command sets or extends. */
  #findCause(message: Message, attempt: Attempt | undefined): Cause {
    const { world, limitMs } = this.#parts;
    const { kind, sentAtMs, unasked, isResent } = message;
    // After a release that keeps the keys (minHoldMs), a late extension still finds them.
    const { overMs = Infinity, extension } = attempt ?? {};
    // The text of a script is sent later, but in the same round and with the same timeout.
    const roundMs = Math.min(sentAtMs, isResent ? (extension?.sentMs ?? 0) : Infinity);
    const isLate = world.nowMs > overMs && world.nowMs > roundMs + limitMs;
    const askedMs = attempt?.askedMs.get(message) ?? sentAtMs;
    const isSwap = message.formerToken !== undefined;
    return { askedMs, unasked: unasked || (kind === "extend" && isLate), isSwap };
  }

  #released(node: SimulatedNode, message: Message, reply: NodeReply): void {
    const { world, attempts, terms } = this.#parts;
    const attempt = attempts.get(message.token);
    if (!attempt) return;
    const ms = commandTtlMs(message);
    // If a part of minHoldMs is left, the release shortens the keys' life instead of deleting them.
    if (ms > 0) attempt.standsUntilMs = Math.max(attempt.standsUntilMs, world.nowMs + ms * 1.1 + 2);
    else if (isReleased(reply)) {
      attempt.releasedOn.set(node, message);
      terms.deleted(attempt);
    }
  }

  #denied(node: SimulatedNode, { keys, token }: Message): void {
    const { world } = this.#parts;
    if (!keys.every((key) => node.keys.find(key, world.nowMs)?.token === token)) return;
    world.violate("agreement", `${node.id} denies ${token} its own keys`);
  }
}

/** Returns whether a check finds no keys because its own process has released them, or has handed them over. */
function isOvertaken({ from }: Message, attempt: Attempt, node: SimulatedNode): boolean {
  const release = attempt.releasedOn.get(node);
  if (!attempt.isHandedOver) return release?.from === from;
  return release !== undefined || attempt.replacedOn.has(node);
}

/** Returns the word for a command in the history. */
function nameCommand({ kind, formerToken, swapsBack, isBeat }: Message): string {
  if (isBeat) return "beat";
  if (formerToken === undefined) return kind;
  return swapsBack ? "swap back" : "swap";
}

const isUnknownScript = (reply: NodeReply): boolean =>
  reply instanceof Error && /NOSCRIPT/.test(reply.message);

const isDenial = (reply: NodeReply): boolean => !isGrant(reply) && !(reply instanceof Error);

/** An extension that was sent earlier is not a renewal. It stores a fencing token. */
const isAfterHandOut = ({ sentAtMs }: Message, attempt: Attempt | undefined): boolean =>
  attempt === undefined || sentAtMs >= attempt.handedOutMs;

const shown = (reply: NodeReply): string =>
  reply instanceof Error ? reply.message.slice(0, 40) : String(reply);
