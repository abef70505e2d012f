import {
  type Inspection,
  type NodeInspection,
  type Reader,
  ReadWriteLock,
  type RedisNode,
} from "@redlatch/core";
import { FENCE_PREFIX, ONCE_PREFIX, parsePermitName, siblingKey } from "@redlatch/core/internal";
import { askNode } from "../connection/ask-node.ts";
import type { Connection } from "../connection/connect.ts";
import { countPermitWaiters } from "./count-permit-waiters.ts";
import { findPermits } from "./find-permits.ts";

/** Who holds a lock, and what each server says about it. */
export interface LockStatus extends Inspection {
  /** When the holder got the lock, if the lock has fencing tokens. */
  readonly since?: Date | undefined;
  /** Whether the servers have answered that they have no fencing token. `since` can also be unknown for other reasons. */
  readonly lacksFencingToken?: boolean;
  /** The permits that are or may be held, if there are any. Then this is a semaphore. */
  readonly permits?: readonly Inspection[];
  /** The readers, if this is a read-write lock that is read. */
  readonly readers?: readonly Reader[];
}

/** The token that a read-write lock has while there are readers. */
export const READERS_TOKEN = "shared";

/** How long the key of a fencing token outlives the lock. */
const DAY_MS = 86_400_000;
/** The lock's key and its fencing token may have been set at different moments. */
const TOLERANCE_MS = 1_000;
const TIME_LIMIT_MS = 1_000;
/** What PTTL replies for a key that does not exist. */
const NO_KEY = -2;

/** Asks all servers. Does not reject if they fail. */
export async function readStatus(connection: Connection, resource: string): Promise<LockStatus> {
  return addPermitWaiters(connection, await readHolders(connection, resource, findPermits));
}

/** Adds those who wait for a semaphore to its status, or to that of one of its permits. That takes a long search. */
export async function addPermitWaiters(
  connection: Connection,
  status: LockStatus,
): Promise<LockStatus> {
  const { resource, permits } = status;
  const semaphore = permits ? resource : parsePermitName(resource)?.base;
  if (semaphore === undefined) return status;
  return { ...status, waiters: status.waiters + (await countPermitWaiters(connection, semaphore)) };
}

/**
 * Like `readStatus`, without the waiters of a semaphore.
 *
 * @param searchPermits - Called if no lock has this name, because a semaphore may have it.
 */
export async function readHolders(
  connection: Connection,
  resource: string,
  searchPermits: typeof findPermits,
): Promise<LockStatus> {
  const askedMs = performance.now();
  const inspection = await connection.redlock.inspect(resource);
  if (inspection.verdict === "free") {
    const permits = await searchPermits(connection, resource);
    const { verdict } =
      permits.find((permit) => permit.verdict === "held") ?? permits[0] ?? inspection;
    // Servers that have failed meanwhile leave every permit open, which does not make it a semaphore.
    if (verdict === "unreachable") return { ...inspection, verdict };
    return permits.length > 0 ? { ...inspection, verdict, permits } : inspection;
  }
  if (inspection.verdict !== "held") return inspection;
  if (inspection.holder?.token === READERS_TOKEN)
    return new ReadWriteLock(connection.redlock, resource).inspect();
  const tokens = await Promise.all(
    inspection.nodes.map((node, index) => readToken(connection, resource, node, index, askedMs)),
  );
  const token = Math.max(...tokens.filter((each) => typeof each === "number"));
  // A fencing token is the time of its creation in microseconds.
  if (token > 0) return { ...inspection, since: new Date(token / 1_000) };
  const absent = tokens.filter((each) => each === "none").length;
  return { ...inspection, lacksFencingToken: absent > tokens.length / 2 };
}

/**
 * Reads the holder's fencing token from one server. It is unknown if it cannot be read, or may be an earlier holder's.
 *
 * @param askedMs - When the server was asked for the lock.
 */
async function readToken(
  { nodes, settings }: Connection,
  resource: string,
  lock: NodeInspection,
  index: number,
  askedMs: number,
): Promise<number | "none" | "unknown"> {
  if (lock.state !== "held") return "unknown";
  const node = nodes[index] as RedisNode;
  const key = siblingKey(node, FENCE_PREFIX, settings.keyPrefix + resource);
  const ask = (command: "GET" | "PTTL") => askNode(node, [command, key], key, TIME_LIMIT_MS);
  try {
    const [token, leftMs] = await Promise.all([ask("GET"), ask("PTTL")]);
    if (Number(leftMs) === NO_KEY) return "none";
    // Each holder of `once` stores its token, and may give it a short TTL.
    if (resource.startsWith(ONCE_PREFIX)) return Number(token);
    // An earlier holder's token expires earlier. But so does this holder's, if `minHoldMs` has prolonged only the lock.
    const passedMs = performance.now() - askedMs;
    const { remainingMs = Infinity } = lock;
    const isHolders = Number(leftMs) + passedMs >= remainingMs + DAY_MS - TOLERANCE_MS;
    return isHolders ? Number(token) : "unknown";
  } catch {
    return "unknown";
  }
}
