import type { Command } from "@redlatch/core";
import { errorText } from "@redlatch/core/internal";
import type { Master, UserClient } from "./driver.ts";
import { IS_IN_DATABASE, MEET } from "./lua/scripts.generated.ts";
import { randomSuffix } from "./runtime/random.ts";
import { startStopwatch } from "./runtime/timer.ts";
import { GRACE_MS } from "./time-limits.ts";

const MARK_TTL_MS = 2_000;

/** Ends the advice of a refusal, after the fix that moves the locks. */
export const BEFORE_MOVING: string =
  "That moves the locks, so stop all processes that use them first";

/** Asks the server whether the user's connection is still in the database of its options. */
export async function isInDatabase(client: UserClient, key: string): Promise<boolean> {
  if (client.hasLeftDatabase?.()) return false;
  if (client.database === undefined) return true;
  const testKey = `${key}:${randomSuffix()}`;
  const reply = await client.send(["EVAL", IS_IN_DATABASE.lua, "1", testKey, `${client.database}`]);
  return Number(reply) === 1;
}

/**
 * Finds out whether the user's connection and ours lead to the same database of the same server. Takes one round trip
 * unless the user's connection is slow. Rejects with the error of our connection, or else with that of the user's.
 */
export async function haveSameKeys(
  own: Master,
  sendAsUser: (command: Command) => Promise<unknown>,
  key: string,
  markTtlMs: number = MARK_TTL_MS,
): Promise<boolean> {
  const testKey = `${key}:${randomSuffix()}`;
  // The marks have no token, as the key is nobody's lock.
  const meet = (mark: string): Command => ["EVAL", MEET.lua, "1", testKey, mark, `${markTtlMs}`];
  const readElapsedMs = startStopwatch();
  const ownReply = own.send(meet(":own"), testKey);
  const userReply = sendAsUser(meet(":user"));
  // Nobody awaits it if our connection fails first.
  userReply.catch(() => {});
  const ownFinding = await ownReply;
  const ownMs = readElapsedMs();
  const replies = [ownFinding, await userReply];
  if (replies.some((reply) => Number(reply) === 1)) return true;
  // Our mark may have gone while the user's connection was blocked, but its own is new.
  const wasBlocked = readElapsedMs() - ownMs >= GRACE_MS;
  if (wasBlocked && Number(await own.send(meet(":own"), testKey)) === 1) return true;
  const elapsedMs = Math.ceil(readElapsedMs());
  if (elapsedMs < markTtlMs) return false;
  // A missing mark proves nothing if it may have expired.
  return haveSameKeys(own, sendAsUser, key, 2 * elapsedMs);
}

// These texts must contain no word by which the core classifies an error, such as the code of the server's reply.

/** Locks do not follow `select()`: processes that lock in the first database would no longer be excluded. */
export const describeSelect = (database: number): string =>
  `it has left database ${database} with select(), and its locks would stay there. Give Redlatch a second client without select(), which leaves the locks where they are. Or put the other database in the client's URL or options. ${BEFORE_MOVING}`;

/** ioredis goes on in database 0, where it does not exclude the clients that the server gives the database. */
export function describeRefusedDatabase(database: number, refusal: unknown): string {
  const reason = errorText(refusal).replace(/^[A-Z]+ /, "");
  return `it cannot select database ${database} (${reason}), so its locks would be in database 0. Remove redisOptions.db, which leaves the locks in database 0. Or use a database that exists, and allow the user +select and that database. ${BEFORE_MOVING}`;
}
