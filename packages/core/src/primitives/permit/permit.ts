import type { Settings } from "../../base/settings.ts";
import { addToDenial, type GrantedVote, parseVote, type Vote } from "../../base/vote.ts";
import { PERMIT_ACQUIRE, PERMIT_RELEASE } from "../../lua/scripts.generated.ts";
import { isCrossSlot } from "../../nodes/run-script.ts";
import { callWithProposal } from "../../quorum/fencing-token.ts";
import type { Primitive } from "../../quorum/primitive.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";

/** How many permits a call asks for first. With half of them taken, one call in a thousand has to ask for all. */
const SAMPLE_SIZE = 10;

/** What the resources of all permits begin with. Its hash tag keeps them in one slot of a Redis Cluster. */
const permitBase = (name: string): string => (/^[^{]*\{[^}]+\}/.test(name) ? name : `{${name}}`);

/** The resource of one permit. */
export const permitResource = (name: string, permit: number): string =>
  `${permitBase(name)}#${permit}`;

/** A semaphore, as one call sees it. */
interface Permits {
  readonly resources: readonly string[];
  readonly capacity: number;
  readonly settings: Settings;
}

/**
 * One of a semaphore's permits. Each is a lock of its own. A node grants the first free one of those that it is asked
 * for, and an attempt wins if a majority grants the same one.
 */
export function createPermit(name: string, capacity: number, settings: Settings): Primitive {
  const { random } = settings;
  const size = Math.min(capacity, SAMPLE_SIZE);
  const first = Math.floor(random.uniform() * capacity);
  const stride = Math.floor(capacity / size);
  const sample = Array.from(
    { length: size },
    (_, index) => (first + Math.floor((index + random.uniform()) * stride)) % capacity,
  );
  return anyOf({ resources: Object.freeze([name]), capacity, settings }, sample);
}

/** Asks for the first free one of the permits in `order`. */
function anyOf(permits: Permits, order: readonly number[], isRetry = false): Primitive {
  const { resources, capacity, settings } = permits;
  const [name] = resources as [string];
  const base = settings.keyPrefix + permitBase(name);
  const keys = order.map((permit) => `${base}#${permit}`);
  const narrow = (choice: number): Primitive =>
    new MutexPrimitive(Object.freeze([permitResource(name, order[choice] as number)]), settings);
  const first = narrow(0);
  // Calls do not wait behind those of a semaphore with the same name and fewer permits.
  const queues = [`${base}#of${capacity}`];
  return {
    resources,
    capacity,
    hasSeveralHolders: capacity > 1,
    sharesAttempts: true,
    key: first.key,
    channels: [base],
    queues,
    lines: queues,
    acquire: (node, contents, ms) => ({
      ...callWithProposal(PERMIT_ACQUIRE, keys, node, contents, ms),
      parse: parsePermitVote,
    }),
    repair: (...args) => first.repair(...args),
    extend: (...args) => first.extend(...args),
    read: (...args) => first.read(...args),
    release: (_, { value }, ms) => ({ script: PERMIT_RELEASE, keys, args: [value, String(ms)] }),
    narrow,
    retry(votes) {
      if (votes.some((vote) => vote.outcome === "failed" && isCrossSlot(vote.cause)))
        return { primitive: oneByOne(permits, order[0] as number, 1), isImmediate: true };
      const choices = votes.flatMap((vote) => (vote as GrantedVote).choice ?? []);
      // The first node has granted each competitor another permit. If that one fails, too, it is probably held. The node
      // that has granted the farthest permit had none free before it, so the nodes are likely to agree on that.
      const start = isRetry ? Math.max(0, ...choices) : (choices[0] ?? 0);
      const isImmediate =
        order.length < capacity && votes.some(({ outcome }) => outcome === "denied");
      const next = isImmediate
        ? Array.from(
            { length: capacity },
            (_, index) => ((order[start] as number) + index) % capacity,
          )
        : [...order.slice(start), ...order.slice(0, start)];
      return { primitive: anyOf(permits, next, true), isImmediate };
    },
  };
}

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

/** Converts a reply of `lua/permit/acquire.lua` to a vote. Its prefix is the granted permit, or a hash of the holders. */
function parsePermitVote(node: string, text: string, value: string): Vote {
  const [, prefix, reply = text] = /^(\w+)\/(.+)$/s.exec(text) ?? [];
  const vote = parseVote(node, reply, value);
  return vote.outcome === "granted"
    ? { ...vote, choice: Number(prefix) - 1 }
    : addToDenial(vote, { id: prefix });
}
