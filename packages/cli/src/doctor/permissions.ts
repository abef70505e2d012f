import { Redlock, type RedlockOptions } from "@redlatch/core";
import { FENCE_PREFIX, isForbidden, siblingKey } from "@redlatch/core/internal";
import { type Feature, listPermissions } from "../connection/acl.ts";
import { reasonText } from "../errors/reason.ts";
import { error, note, type Problem, warning } from "./finding.ts";
import type { Server } from "./server.ts";

const TTL_MS = 4_000;
const OPTIONS = {
  waitMs: 0,
  nodeTimeoutMs: 2_000,
  wakeUp: false,
  // Only `checkRestartGuard` looks for a quarantine.
  restartGuard: false,
  // Each server is examined alone.
  onNodeListMismatch: "ignore",
} as const;

/** Acquires, extends and releases a lock. */
export async function checkLocks(server: Server): Promise<Problem | undefined> {
  const reason = await tryLock(server, {});
  if (reason === undefined) return undefined;
  return error(`grants no locks: ${reason}${advice(server, reason, "locks")}`);
}

/** The same with a fencing token. */
export async function checkFencing(server: Server): Promise<Problem | undefined> {
  if ((await tryLock(server, {})) !== undefined)
    throw new Error("cannot be checked, because it grants no locks at all");
  const reason = await tryLock(server, { fencing: true });
  // It would live for a day.
  await server.ask(["DEL", siblingKey(server.node, FENCE_PREFIX, server.key)]).catch(() => {});
  if (reason === undefined) return undefined;
  const text = "grants no fencing tokens, so elections fail and redlatch run needs --no-fencing";
  return warning(`${text}: ${reason}${advice(server, reason, "fencing")}`);
}

/** Subscribes to a channel, publishes on it, and unsubscribes. Over HTTP it only publishes, as a release does. */
export async function checkWakeUps(server: Server): Promise<Problem | undefined> {
  let effect = "does not announce releases, so waiting takes longer";
  try {
    const end = await server.node.subscribe?.(server.key, () => {});
    // The end of the last subscription does not report a refused UNSUBSCRIBE.
    const endLast = await server.node.subscribe?.(`${server.key}:last`, () => {});
    await server.ask(["PUBLISH", server.key, ""]);
    if (server.isOverHttp)
      return note(
        "Redlatch does not subscribe over HTTP, so waiters poll, which takes longer and costs commands",
      );
    effect = "does not end subscriptions, so waiting clients have to reconnect";
    await end?.().finally(endLast);
    return undefined;
  } catch (cause) {
    const reason = reasonText(cause as Error);
    return warning(`${effect}: ${reason}${advice(server, reason, "wakeUps")}`);
  }
}

/** Returns why the server does not grant, extend or release a lock, or undefined if it does. */
async function tryLock(server: Server, options: RedlockOptions): Promise<string | undefined> {
  const redlock = createRedlock(server, { ...options, ttlMs: TTL_MS });
  let reason: string | undefined;
  redlock.on("nodeFailed", ({ cause }) => {
    reason = reasonText(cause);
  });
  try {
    const lease = await redlock.acquire(server.resource);
    // Otherwise the key would live long enough, and the server would not have to prolong it.
    await lease.extend(TTL_MS * 2);
    await lease.release();
  } catch (cause) {
    reason ??= (cause as Error).message;
  } finally {
    await redlock.close();
  }
  return reason;
}

/** A Redlock for this server alone. */
export function createRedlock({ node, settings }: Server, options: RedlockOptions): Redlock {
  const redlock = new Redlock([node], { ...OPTIONS, ...options, keyPrefix: settings.keyPrefix });
  // Otherwise the core prints a warning if the server fails or loses the key.
  redlock.on("error", () => {});
  return redlock;
}

/** Names the missing permissions, if the server has refused a command for that reason. */
export function advice({ settings, link }: Server, reason: string, feature: Feature): string {
  if (!isForbidden(reason)) return "";
  const text = `. The ACL user needs ${listPermissions(feature, settings)}`;
  if (feature === "locks" && link.minReplicas > 0) return `${text} +wait`;
  if (feature === "wakeUps")
    return `${text} (leave out the & pattern if the user can access all channels, which is the default on Redis 6)`;
  return text;
}
