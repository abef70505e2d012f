import type { Redis } from "ioredis";
import { fenceGuard, StaleTokenError } from "redlatch";

// Create the client with `maxRetriesPerRequest: 0`. Otherwise it resends a write whose reply was lost, and the copy can
// be refused although the original succeeded.
//
// In a Cluster, the fence and the data need the same hash tag, as in `{doc:7}`.
//
// With node-redis, call `client.eval(WRITE, { keys: [fence, key], arguments: [String(token), text] })`. With Upstash,
// call `redis.eval(WRITE, [fence, key], [token, text])`, and create the client with `retry: { retries: 0 }`.

const READ = fenceGuard("return redis.call('GET', KEYS[2])");
const WRITE = fenceGuard("return redis.call('SET', KEYS[2], ARGV[2])");

/** Reads under a lease. Earlier holders of the lock are refused from here on. */
export function readDocument(redis: Redis, id: string, token: number): Promise<unknown> {
  return guarded(id, token, redis.eval(READ, 2, `{doc:${id}}:fence`, `{doc:${id}}`, token));
}

/** Writes. A lease may do so any number of times. */
export function writeDocument(
  redis: Redis,
  id: string,
  text: string,
  token: number,
): Promise<unknown> {
  return guarded(id, token, redis.eval(WRITE, 2, `{doc:${id}}:fence`, `{doc:${id}}`, token, text));
}

/** Turns the script's refusal into the error that the other checks throw. */
async function guarded<T>(id: string, token: number, reply: Promise<T>): Promise<T> {
  try {
    return await reply;
  } catch (error) {
    if (String(error).includes("STALE_TOKEN")) throw new StaleTokenError(`doc:${id}`, token);
    throw error;
  }
}
