import { errorText } from "@redlatch/core/internal";
import type { UserClient } from "./driver.ts";
import { IS_IN_DATABASE } from "./lua/scripts.generated.ts";
import { randomSuffix } from "./runtime/random.ts";
import { warnOnce } from "./runtime/warn.ts";

const BEFORE_MOVING = "If that moves the locks, stop all processes that use them first";

/** Asks the server whether the user's connection is still in the database of its options. */
export async function isInDatabase(client: UserClient, key: string): Promise<boolean> {
  if (client.database === undefined) return true;
  const testKey = `${key}:${randomSuffix()}`;
  const reply = await client.send(["EVAL", IS_IN_DATABASE.lua, "1", testKey, `${client.database}`]);
  return Number(reply) === 1;
}

/** Locks do not follow `select()`: processes that lock in the first database would no longer be excluded. */
export function warnOfOtherDatabase({ name, database }: UserClient): void {
  warnOnce(
    `the client of ${name} has changed its database with select(), but its locks stay in database ${database} and do not exclude locks in the selected one. Give Redlatch a client with the database in its URL or options. ${BEFORE_MOVING}`,
  );
}

/**
 * node-redis overwrites the `database` option with the URL's, so we cannot tell whether that option or `select()` chose
 * the other database.
 */
export function warnOfZeroInUrl({ name }: UserClient): void {
  warnOnce(
    `the client of ${name} has database 0 in its URL (/0), but has selected another one with its database option or select(). Its locks stay in database 0 and do not exclude locks in the selected one. Remove the database from the URL, and set it only with the database option. That moves the locks, so stop all processes that use them first`,
  );
}

/** Locks go on in database 0, because clients still exclude each other if the Cluster refuses all of them. */
export function warnOfRefusedDatabase(name: string, database: number, refusal: unknown): void {
  warnOnce(
    `the client of ${name} cannot select database ${database} (${errorText(refusal)}), so its locks are in database 0 and do not exclude locks in database ${database}. Use a database that exists, and allow +select and that database in the user's ACL. ${BEFORE_MOVING}`,
  );
}
