import { SHARED } from "../lua/scripts.generated.ts";
import { quote } from "../runtime/format-value.ts";
import { hideSecret } from "../runtime/hide-secret.ts";

/** The node did what it was asked: it set, extended, released or confirmed the keys. */
export interface GrantedVote {
  readonly node: string;
  readonly outcome: "granted";
  /** How long the node keeps the key, in milliseconds, if it was asked for that. */
  readonly remainingMs?: number;
  /** With fencing, if the node did not store the proposed token: the number that a token has to exceed. */
  readonly fence?: number;
  /** Whether it had the keys already when it was asked to set them: the driver has sent the command twice. */
  readonly hadKeys?: true;
  /**
   * Which of several keys the node has granted. Only grants of the same ones add up to a majority.
   *
   * @internal
   */
  readonly choice?: string;
  /** Of a semaphore: the node granted other permits than most nodes. */
  readonly countsAs?: "denied";
}

/** The node did not do what it was asked, because the keys are not ours. */
export interface DeniedVote {
  readonly node: string;
  readonly outcome: "denied";
  /** Whether the key was free: it is no longer ours, or it is kept for an earlier waiter. */
  readonly free?: boolean;
  /**
   * The holder's token. It is not enumerable, so logs, JSON and copies of the vote do not have it. Absent if the key
   * never expires or contains anything else, which may be the user's data.
   */
  readonly token?: string;
  /** The holder's `owner` label, if it has one. */
  readonly owner?: string;
  /** How long the holder's key lives, in milliseconds. Absent if it never expires. */
  readonly remainingMs?: number;
}

/** The node gave no usable answer: an error, no reply in time, no connection, or a meaningless reply. */
export interface FailedVote {
  readonly node: string;
  readonly outcome: "failed";
  readonly cause: Error;
  /**
   * Why the node is silent. `timeout`: it has not answered in time. `skipped`: Redlatch has not waited for it because its
   * last commands have timed out, or has not asked it because it has no keys. `cancelled`: a Worker no longer needed its
   * answer. Absent if the node or its driver has answered with an error.
   */
  readonly reason?: "timeout" | "skipped" | "cancelled";
  /**
   * If the node may have forgotten locks, as after a restart: what is left of its pause, in milliseconds. While holders
   * put their keys back, the end is unknown, so this only says when to ask again.
   */
  readonly quarantinedMs?: number;
}

/** Whether a round has not asked the node, or has not waited for it. */
export const isSkipped = (vote: Vote): boolean =>
  vote.outcome === "failed" && vote.reason === "skipped";

/** Whether neither the node nor its driver has answered. If the command was sent, it may still run. */
export const hasNoReplyYet = (vote: Vote): boolean =>
  vote.outcome === "failed" && vote.reason !== undefined;

/** The answer of one node. */
export type Vote = GrantedVote | DeniedVote | FailedVote;

/** The votes in the order of the nodes. Undefined for nodes that have not voted yet. */
export type VotesByNode = (Vote | undefined)[];

/** The votes that have been received. */
export const receivedVotes = (ballot: Readonly<VotesByNode>): readonly Vote[] =>
  ballot.filter((vote) => vote !== undefined);

/**
 * The value of a lock's key: the token, and the owner label after a colon if there is one. A part of an emoji becomes
 * the character that nodes store for it.
 */
export const keyValue = (token: string, owner: string | undefined): string =>
  owner === undefined ? token : `${token}:${owner.toWellFormed()}`;

/** What a node says about its line of waiters. */
export interface LineStatus {
  /** How many wait before this client. */
  readonly ahead: number;
  /**
   * How many holds it has to wait for after the present one. Readers next to each other share a hold, and a heavy waiter
   * has one for each permit.
   */
  readonly holdsAhead: number;
  /** When to ask again. */
  readonly delayMs: number;
  readonly lastTicket: number;
  /** Which of the resources is taken, from 0. Undefined if all are kept for earlier waiters. */
  readonly taken: number | undefined;
  /** Which of the lines that were asked about this is, from 0. */
  readonly line: number;
}

/** What a denial says beyond its vote. Votes get into logs, so they do not show what may be the user's data. */
interface Denial {
  /** Tells holders apart. */
  readonly id?: string | undefined;
  readonly owner?: string | undefined;
  readonly line?: LineStatus;
  /** Which of several resources is held, from 0, if no line says so. */
  readonly taken?: number;
}

/**
 * A vote keeps its denial in a function that is not enumerable, so that no log or comparison sees it. Another copy of
 * the package can read it there.
 */
type VoteWithDenial = Vote & { readonly "~denial"?: () => Denial };

export const readDenial = (vote: VoteWithDenial): Denial =>
  vote["~denial"]?.() ?? { id: (vote as DeniedVote).token };

export function addToDenial(vote: Vote, more: Denial): Vote {
  const denial = { ...readDenial(vote), ...more };
  return Object.defineProperty(vote, "~denial", { value: () => denial, configurable: true });
}

/** A denial is 0, or names the holder. A line's status, a key's number or the hash of a semaphore's holders may come first. */
const PLAIN_DENIAL = /^(0$|held |line |key |\w+\/held )/;

/** Whether the reply to an acquisition gives the caller nothing: neither the keys, nor a record of `once`. */
export const isPlainDenial = (reply: unknown): boolean => PLAIN_DENIAL.test(String(reply));

/**
 * Converts a script's reply to a vote.
 *
 * | reply | meaning |
 * |-|-|
 * | 1 | granted |
 * | `again` | granted, and the keys were there already |
 * | `fence <number>`, `again <number>` | the same, but a fencing token has to exceed the number |
 * | 0, '' | denied, and a key is free |
 * | `held <remaining ms> <value>` | denied, unless the value is ours |
 * | `key <number> held …` | the same, and which of several keys is held, from 1 |
 *
 * @param value - The value that the keys have if they are ours. Votes name a holder only if its token has the same form.
 * @throws Error if the text is not a reply of any script.
 */
export function parseVote(node: string, reply: string, value: string): Vote {
  if (reply === "1") return { node, outcome: "granted" };
  if (reply === "0" || reply === "") return { node, outcome: "denied", free: true };
  const hadKeys = reply.startsWith("again") && { hadKeys: true as const };
  if (reply === "again") return { node, outcome: "granted", ...hadKeys };
  const fence = Number(/^(?:fence|again) (\d+)$/.exec(reply)?.[1]);
  // Beyond the safe integers, of a clock that is centuries ahead, no larger token can be told from it.
  if (Number.isSafeInteger(fence + 1)) return { node, outcome: "granted", fence, ...hadKeys };
  const [, key, ms, token, owner] =
    /^(?:key (\d+) )?held (-?\d[\d.e+]*) ([^:]*)(?::(.*))?$/s.exec(reply) ?? [];
  if (!ms || token === undefined) throw new Error(`unexpected reply ${quote(reply)}`);
  const remaining = Number(ms) >= 0 && { remainingMs: Number(ms) };
  if (reply === `held ${ms} ${value}`) return { node, outcome: "granted", ...remaining };
  const holder = { token, ...(owner !== undefined && { owner }) };
  // The key may contain the user's data, which votes must not show. While there are readers, it contains `SHARED`.
  const looksLikeOurs = token.length === value.split(":")[0]?.length && !/[^\w-]/.test(token);
  const isToken = token === SHARED || looksLikeOurs;
  const vote: Vote = { node, outcome: "denied", ...(remaining && isToken && holder), ...remaining };
  hideSecret(vote, "token");
  return addToDenial(vote, { id: token, owner, ...(key && { taken: Number(key) - 1 }) });
}
