import {
  type CallScript,
  checkDuration,
  Failure,
  Holding,
  retry,
  type ServerList,
  toCoreSettings,
  toKeys,
} from "@redlatch/drop-in";
import { LockError } from "./lock-error.ts";
import type { Settings } from "./options.ts";

/* What `redlock` 4 does with the keys of a lock: its retries, and its errors. */

/** The shortest TTL of a lock, in milliseconds. */
const SHORTEST_MS = 10;

export const toTtlMs = (ttl: number): number => Math.max(SHORTEST_MS, Math.ceil(ttl));

/** Uses a callback, because node-redis 2 and 3 return no promises. */
export const callScript: CallScript = (client, method, script, keyCount, args) =>
  new Promise((resolve, reject) => {
    const callback = (error: unknown, reply: unknown): void =>
      error ? reject(error) : resolve(reply);
    if (method === "eval") client.eval([script, keyCount, ...args], callback);
    else client.evalsha(script, [keyCount, ...args], callback);
  });

interface Success {
  readonly holding: Holding;
  readonly attempts: number;
}

export function acquireKeys(
  servers: ServerList,
  resources: string[],
  ttl: number,
  settings: Settings,
): Promise<Success> {
  checkDuration("ttl", ttl);
  const coreSettings = toCoreSettings(toTtlMs(ttl), settings.driftFactor);
  const attempt = () => Holding.attempt(servers, toKeys(resources), coreSettings);
  return attemptAll(resources, settings, attempt);
}

export const extendKeys = (
  holding: Holding,
  resource: string,
  ttl: number,
  settings: Settings,
): Promise<Success> => attemptAll(resource, settings, () => holding.extend(toTtlMs(ttl)));

/** @throws LockError unless a majority has had the keys, and has deleted them. */
export async function releaseKeys(holding: Holding, resource: string): Promise<void> {
  if (!((await holding.release()) instanceof Failure)) return;
  throw new LockError(`Unable to fully release the lock on resource "${resource}".`);
}

/**
 * Repeats an attempt until it succeeds, and counts.
 *
 * @throws LockError if the last one fails.
 */
async function attemptAll(
  resource: string | string[],
  settings: Settings,
  attempt: () => Promise<Holding | Failure>,
): Promise<Success> {
  let failures = 0;
  const result = await retry(attempt, settings, () => failures++);
  if (!(result instanceof Failure)) return { holding: result, attempts: failures + 1 };
  const message = `Exceeded ${settings.retryCount} attempts to lock the resource "${resource}".`;
  throw new LockError(message, failures, { cause: result.createError() });
}
