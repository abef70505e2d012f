import type { UserClient } from "./driver.ts";
import { IS_IN_DATABASE } from "./lua/scripts.generated.ts";
import { randomSuffix } from "./runtime/random.ts";
import { warnOnce } from "./runtime/warn.ts";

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
    `the client of ${name} has changed its database with select(), but its locks stay in database ${database} and do not exclude locks in the selected one. Give Redlatch a client with the database in its URL or options. If that moves the locks, stop all processes that use them first`,
  );
}
