import { permitBase, permitLine, permitName } from "../../base/key-names.ts";
import type { Settings } from "../../base/settings.ts";
import { addToDenial, type GrantedVote, parseVote, type Vote } from "../../base/vote.ts";
import { PERMIT_ACQUIRE, PERMIT_RELEASE } from "../../lua/scripts.generated.ts";
import { isCrossSlot } from "../../nodes/run-script.ts";
import { callWithProposal } from "../../quorum/fencing-token.ts";
import type { Primitive } from "../../quorum/primitive.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import { drawSample, listAll, postponeTaken } from "./permit-order.ts";

/** The resource of one permit. */
export const permitResource = (name: string, permit: number): string =>
  permitName(permitBase(name), permit);

const readPermit = (resource: string): number =>
  Number(resource.slice(resource.lastIndexOf("#") + 1));

/** A semaphore, as one call sees it. */
interface Permits {
  readonly resources: readonly string[];
  readonly capacity: number;
  readonly weight: number;
  readonly settings: Settings;
}

/**
 * As many of a semaphore's permits as `weight` says. Each is a lock of its own. A node grants the first free ones of those
 * that it is asked for, or none. An attempt wins if a majority grants the same ones.
 */
export function createPermit(
  name: string,
  capacity: number,
  settings: Settings,
  weight = 1,
): Primitive {
  const sample = drawSample(capacity, weight, settings.random);
  return anyOf({ resources: Object.freeze([name]), capacity, weight, settings }, sample);
}

/** Asks for the first free ones of the permits in `order`. */
function anyOf(permits: Permits, order: readonly number[], isRetry = false): Primitive {
  const { resources, capacity, weight, settings } = permits;
  const [name] = resources as [string];
  const base = settings.keyPrefix + permitBase(name);
  const keys = order.map((permit) => permitName(base, permit));
  const first = lockPermits(permits, order.slice(0, 1));
  // Calls do not wait behind those of a semaphore with the same name and fewer permits.
  const queues = [permitLine(base, capacity)];
  return {
    resources,
    capacity,
    weight,
    hasSeveralHolders: capacity > 1,
    sharesAttempts: true,
    // The limit may have fallen since the holder got its permits.
    mayFollow: ({ resources: held }) =>
      held.length === weight && held.every((resource) => readPermit(resource) < capacity),
    label: weight > 1 ? "a weight above 1" : undefined,
    key: first.key,
    channels: [base],
    queues,
    lines: queues,
    acquire(node, contents, ms) {
      const call = callWithProposal(PERMIT_ACQUIRE, keys, node, contents, ms);
      const args = weight > 1 ? [...call.args, "weight", String(weight)] : call.args;
      return { ...call, args, parse: parsePermitVote };
    },
    repair: (...args) => first.repair(...args),
    extend: (...args) => first.extend(...args),
    read: (...args) => first.read(...args),
    release: (_, { value }, ms) => ({ script: PERMIT_RELEASE, keys, args: [value, String(ms)] }),
    narrow(choice, except) {
      const excepted = new Set(except === undefined ? [] : readChoice(order, except));
      const chosen = readChoice(order, choice).filter((permit) => !excepted.has(permit));
      return lockPermits(permits, chosen);
    },
    retry(votes) {
      const isSpread = votes.some((vote) => vote.outcome === "failed" && isCrossSlot(vote.cause));
      // Permits on several servers cannot be taken together, so the engine refuses a heavier call by its `label`.
      if (isSpread && weight === 1)
        return { primitive: oneByOne(permits, order[0] as number, 1), isImmediate: true };
      const grants = votes
        .flatMap((vote) => (vote as GrantedVote).choice ?? [])
        .map((choice) => readChoice(order, choice));
      // The first node has granted each competitor other permits. If those fail, too, one of them is probably held.
      const reordered = postponeTaken(order, isRetry ? grants : grants.slice(0, 1));
      const isImmediate =
        order.length < capacity && votes.some(({ outcome }) => outcome === "denied");
      const next = isImmediate ? listAll(capacity, reordered.slice(0, weight)) : reordered;
      return { primitive: anyOf(permits, next, true), isImmediate };
    },
  };
}

/** The lock on the resources of these permits. */
function lockPermits({ resources, settings }: Permits, chosen: readonly number[]): Primitive {
  const names = chosen.map((permit) => permitResource(resources[0] as string, permit));
  return new MutexPrimitive(Object.freeze(names.sort()), settings);
}

/** The permits that a node has granted. Its choice lists their positions in `order`, from 1. */
const readChoice = (order: readonly number[], choice: string): readonly number[] =>
  choice.split("_").map((position) => order[Number(position) - 1] as number);

/** Asks for one permit after the other, because they may be on several servers of a node. `asked`: with this one. */
function oneByOne(permits: Permits, permit: number, asked: number): Primitive {
  const { capacity } = permits;
  return {
    ...anyOf(permits, [permit]),
    lines: [],
    retry(votes) {
      const isImmediate = asked < capacity && votes.some(({ outcome }) => outcome === "denied");
      return {
        primitive: oneByOne(permits, (permit + 1) % capacity, isImmediate ? asked + 1 : 1),
        isImmediate,
      };
    },
  };
}

/** Converts a reply of `lua/permit/acquire.lua` to a vote. Its prefix is the node's choice, or a hash of the holders. */
function parsePermitVote(node: string, text: string, value: string): Vote {
  const [, prefix, reply = text] = /^(\w+)\/(.+)$/s.exec(text) ?? [];
  const vote = parseVote(node, reply, value);
  return vote.outcome === "granted"
    ? { ...vote, choice: prefix as string }
    : addToDenial(vote, { id: prefix });
}
