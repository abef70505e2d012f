import type { RedisNode } from "./redis-node.ts";
import { listBorders } from "./text-borders.ts";

/* What the keys on the nodes are called. Released versions share these keys, so no name may change. */

export const DEFAULT_KEY_PREFIX = "lock:";

/** What the resource of `once` begins with. Its key follows. */
export const ONCE_PREFIX = "once:";

/* These come before the key of a lock, and name its siblings. */

/** The last fencing token. */
export const FENCE_PREFIX = "fence-4b6a:";
/** The record of an election's leader. */
export const TERM_PREFIX = "term-0lqh:";
/** The readers of a read-write lock. */
export const READERS_PREFIX = "readers-1bd48:";
/** Exists while writers wait for readers to leave. */
export const WAITING_PREFIX = "waiting-a5bc8:";
/** The record of a result of `once`. */
export const RESULT_PREFIX = "result-00gd0:";
/** The tombstone of `forget`, after a result has replaced it. It begins like a record, so the same ACLs allow it. */
export const TOMBSTONE_PREFIX = "result-00gd0:tombstone-044xi:";

/* These come before the `keyPrefix`, so applications on the same Redis can have different nodes and guards. */

/** The names of all nodes. */
export const NODE_LIST_PREFIX = "node-list:";
/** The marker of the restart guard. */
export const MARKER_PREFIX = "restart-guard:";

/**
 * The key of the return notice, which exists while holders put their keys back. It begins like a lock's key, so the same
 * ACLs allow it. It ends like a line's, so that no version of `redlatch list` takes it for a lock.
 */
export const returnNoticeKey = (keyPrefix: string): string =>
  `${keyPrefix}returning-holders:line%7Bnotice%7D`;

/** The largest number of permits that a semaphore can have. */
export const MOST_PERMITS = 1_000;

/** What the resources of all permits begin with. Its hash tag keeps them in one slot of a Redis Cluster. */
export const permitBase = (name: string): string =>
  /^[^{]*\{[^}]+\}/.test(name) ? name : `{${name}}`;

/** The resource of one permit, or its key if `base` begins with the `keyPrefix`. */
export const permitName = (base: string, permit: number): string => `${base}#${permit}`;

/** What the clients of a semaphore wait for in place of a lock's key. Each number of permits has a line of its own. */
export const permitLine = (base: string, permits: number): string => `${base}#of${permits}`;

/** Reads the resource of a permit, such as `{api}#0`. Its base names the same semaphore as `api`. */
export function parsePermitName(resource: string): { base: string; permit: number } | undefined {
  const [, base = "", permit] = /^(.*)#(\d+)$/s.exec(resource) ?? [];
  const braces = findBraces(base);
  return braces && braces !== "{}" ? { base, permit: Number(permit) } : undefined;
}

/**
 * The key in which a node stores more about a lock, in the same slot of a Redis Cluster. The usual form `fence:{lock:a}`
 * would fail for keys that contain braces themselves, and two locks could then share a sibling.
 *
 * @param prefix - Its CRC16 has to be 0, so that it does not change the hash of the key.
 */
export const siblingKey = (node: RedisNode, prefix: string, lockKey: string): string =>
  node.colocate?.(prefix + lockKey, lockKey) ?? prefix + lockKey;

/**
 * The part of a key from its first `{` to its last `}`. Redis Cluster hashes the first pair of braces in it, and the
 * standard policy of Redis Cloud reads up to the last brace. Keys that have the same part are in one slot by both rules.
 */
function findBraces(key: string): string | undefined {
  const start = key.indexOf("{");
  if (start === -1) return undefined;
  const end = key.lastIndexOf("}");
  return end > start ? key.slice(start, end + 1) : undefined;
}

/** Stands in for `{}` behind a name that has a hash tag already. No ordinary resource ends like this. */
const NO_TAG = "%7B%7D";

/**
 * The key of a line of waiters. It begins like the lock's key, so the same ACLs allow it. It has the hash tag of the
 * lock's key, as the server sees that key. If there is none, the whole key becomes the tag.
 */
export function lineKey(node: RedisNode, lockKey: string): string {
  const storedKey = (node.keyPrefix ?? "") + lockKey;
  const key = `${lockKey}:line${findBraces(storedKey) ? NO_TAG : `{${storedKey}}`}`;
  return node.colocate?.(key, lockKey) ?? key;
}

/**
 * What the channels of a line's waiters begin with. Some services let a script publish only in the slot of its keys.
 * Clients put their prefix before keys but not before channels, so a hash tag in that prefix has to be repeated.
 */
export function lineChannel(node: RedisNode, lockKey: string): string {
  const { keyPrefix = "" } = node;
  const braces = keyPrefix.includes("{") && findBraces(keyPrefix + lockKey);
  if (!braces) return lineKey(node, lockKey);
  return `${lockKey.replace(/[{}]/g, encodeURIComponent)}:line${braces}`;
}

/**
 * The key of a line repeats the lock's key in braces, with or without the client's prefix, or has encoded braces. A
 * Cluster client may encode those once more.
 */
function isLineKey(key: string): boolean {
  if (/:line%(25)?7B/.test(key)) return true;
  if (!key.endsWith("}")) return false;
  const text = key.slice(0, -1);
  // The lock's key may contain `:line{` itself, so each border of the text could be that key.
  return listBorders(text).some((length) => text.slice(length, -length).startsWith(":line{"));
}

/** Whether a key is stored beside the locks, and is no lock itself. */
export function isAuxiliaryKey(key: string): boolean {
  const prefixes = [
    FENCE_PREFIX,
    TERM_PREFIX,
    READERS_PREFIX,
    WAITING_PREFIX,
    RESULT_PREFIX,
    NODE_LIST_PREFIX,
    MARKER_PREFIX,
  ];
  return isLineKey(key) || prefixes.some((prefix) => key.startsWith(prefix));
}

/** Whether `key` is a sibling or the line of the lock. */
export function isSibling(node: RedisNode, key: string, lockKey: string): boolean {
  const prefix = key.endsWith(lockKey) ? key.slice(0, -lockKey.length) : "";
  return (/^([a-z]+-\w+:)+$/.test(prefix) && crc16(prefix) === 0) || key === lineKey(node, lockKey);
}

/** The hash of Redis Cluster (XMODEM), for ASCII. */
function crc16(text: string): number {
  let crc = 0;
  for (const letter of text) {
    crc ^= letter.charCodeAt(0) << 8;
    for (let bit = 0; bit < 8; bit++) crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return crc;
}
