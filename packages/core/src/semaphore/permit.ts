import { isCrossSlot } from "../base/error-kinds.ts";
import { permitBase, permitLine, permitName } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import { addToDenial, type GrantedVote, parseVote, type Vote } from "../base/vote.ts";
import { PERMIT_ACQUIRE, PERMIT_RELEASE } from "../lua/scripts.generated.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import { buildWithProposal } from "../quorum/fencing-token.ts";
import type { Contents, Primitive, Retry } from "../quorum/primitive.ts";
import { drawSample, listAll, postponeTaken } from "./permit-order.ts";

/** The resource of one permit. */
export const permitResource = (name: string, permit: number): string =>
  permitName(permitBase(name), permit);

const readPermit = (resource: string): number =>
  Number(resource.slice(resource.lastIndexOf("#") + 1));

/** The limit of a semaphore object at this moment. */
export interface CurrentLimit {
  readonly name: string;
  readonly permits: number;
  /** How often it has changed. */
  readonly version: number;
  /** The name of the queue in which the calls of the object wait. */
  readonly queues: readonly [string];
}

/** A semaphore, as one call sees it. */
interface Permits {
  readonly limit: CurrentLimit;
  readonly weight: number;
  readonly settings: Settings;
}

/**
 * As many of a semaphore's permits as `weight` says. Each is a lock of its own. A node grants the first free ones of those
 * that it is asked for, or none. An attempt wins if a majority grants the same ones.
 */
export function createPermit(limit: CurrentLimit, settings: Settings, weight = 1): Primitive {
  const sample = drawSample(limit.permits, weight, settings.random);
  return new PermitPrimitive({ limit, weight, settings }, sample);
}

/** Asks for the first free ones of the permits in `order`. Its getters follow the limit, so a change need not visit it. */
class PermitPrimitive implements Primitive {
  readonly resources: readonly string[];
  readonly weight: number;
  readonly sharesAttempts = true;
  readonly label: string | undefined;
  readonly key: string;
  readonly channels: readonly string[];
  protected readonly permits: Permits;
  protected readonly order: readonly number[];
  readonly #isRetry: boolean;
  readonly #version: number;
  readonly #base: string;
  readonly #keys: readonly string[];
  readonly #first: Primitive;

  constructor(permits: Permits, order: readonly number[], { isRetry = false } = {}) {
    const { limit, weight, settings } = permits;
    this.permits = permits;
    this.order = order;
    this.#isRetry = isRetry;
    this.#version = limit.version;
    this.#base = settings.keyPrefix + permitBase(limit.name);
    this.#keys = order.map((permit) => permitName(this.#base, permit));
    this.#first = lockPermits(permits, order.slice(0, 1));
    this.resources = Object.freeze([limit.name]);
    this.weight = weight;
    this.label = weight > 1 ? "a weight above 1" : undefined;
    // Under a limit of 0 the order is empty, but the call may stand in a line later.
    this.key = permitName(this.#base, order[0] ?? 0);
    this.channels = [this.#base];
  }

  get capacity(): number {
    return this.permits.limit.permits;
  }

  get hasSeveralHolders(): boolean {
    return this.capacity > 1;
  }

  get queues(): readonly string[] {
    return this.permits.limit.queues;
  }

  get lines(): readonly string[] {
    return [permitLine(this.#base, this.capacity)];
  }

  mayFollow({ resources: held }: Primitive): boolean {
    // The limit may have fallen since the holder got its permits.
    const isWithinLimit = held.every((resource) => readPermit(resource) < this.capacity);
    return held.length === this.weight && isWithinLimit;
  }

  acquire(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    const command = buildWithProposal(PERMIT_ACQUIRE, this.#keys, node, contents, ms);
    const args = this.weight > 1 ? [...command.args, "weight", String(this.weight)] : command.args;
    return { ...command, args, parse: parsePermitVote };
  }

  repair(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    return this.#first.repair(node, contents, ms);
  }

  extend(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    return this.#first.extend(node, contents, ms);
  }

  read(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    return this.#first.read(node, contents, ms);
  }

  release(_: RedisNode, { value }: Contents, ms: number): ScriptCommand {
    return { script: PERMIT_RELEASE, keys: this.#keys, args: [value, String(ms)] };
  }

  narrow(choice: string, except?: string): Primitive {
    const excepted = new Set(except === undefined ? [] : readChoice(this.order, except));
    const chosen = readChoice(this.order, choice).filter((permit) => !excepted.has(permit));
    return lockPermits(this.permits, chosen);
  }

  retry(votes: readonly Vote[]): Retry | undefined {
    if (this.isOutdated) return undefined;
    const { permits, order, capacity, weight } = this;
    const isSpread = votes.some((vote) => vote.outcome === "failed" && isCrossSlot(vote.cause));
    // Permits on several servers cannot be taken together, so the engine refuses a heavier call by its `label`.
    if (isSpread && weight === 1)
      return { primitive: new SinglePermit(permits, order[0] as number, 1), isImmediate: true };

    const grants = votes
      .flatMap((vote) => (vote as GrantedVote).choice ?? [])
      .map((choice) => readChoice(order, choice));
    // The first node has granted each competitor other permits. If those fail, too, one of them is probably held.
    const reordered = postponeTaken(order, this.#isRetry ? grants : grants.slice(0, 1));
    const isImmediate = order.length < capacity && hasAnyDenial(votes);
    const next = isImmediate ? listAll(capacity, reordered.slice(0, weight)) : reordered;
    return { primitive: new PermitPrimitive(permits, next, { isRetry: true }), isImmediate };
  }

  /** Whether the limit has changed since the order was chosen. Then the votes say nothing about what to ask for next. */
  protected get isOutdated(): boolean {
    return this.#version !== this.permits.limit.version;
  }
}

/** Asks for one permit after the other, because they may be on several servers of a node. */
class SinglePermit extends PermitPrimitive {
  /** For how many permits the attempt has asked, with this one. */
  readonly #asked: number;

  constructor(permits: Permits, permit: number, asked: number) {
    super(permits, [permit]);
    this.#asked = asked;
  }

  override get lines(): readonly string[] {
    return [];
  }

  override retry(votes: readonly Vote[]): Retry | undefined {
    if (this.isOutdated) return undefined;
    const isImmediate = this.#asked < this.capacity && hasAnyDenial(votes);
    const next = ((this.order[0] as number) + 1) % this.capacity;
    const asked = isImmediate ? this.#asked + 1 : 1;
    return { primitive: new SinglePermit(this.permits, next, asked), isImmediate };
  }
}

const hasAnyDenial = (votes: readonly Vote[]): boolean =>
  votes.some(({ outcome }) => outcome === "denied");

/** The lock on the resources of these permits. */
function lockPermits({ limit, settings }: Permits, chosen: readonly number[]): Primitive {
  const names = chosen.map((permit) => permitResource(limit.name, permit));
  return new MutexPrimitive(Object.freeze(names.sort()), settings);
}

/** The permits that a node has granted. Its choice lists their positions in `order`, from 1. */
const readChoice = (order: readonly number[], choice: string): readonly number[] =>
  choice.split("_").map((position) => order[Number(position) - 1] as number);

/** Converts a reply of `lua/permit/acquire.lua` to a vote. Its prefix is the node's choice, or a hash of the holders. */
function parsePermitVote(node: string, text: string, value: string): Vote {
  const [, prefix, reply = text] = /^(\w+)\/(.+)$/s.exec(text) ?? [];
  const vote = parseVote(node, reply, value);
  return vote.outcome === "granted"
    ? { ...vote, choice: prefix as string }
    : addToDenial(vote, { id: prefix });
}
