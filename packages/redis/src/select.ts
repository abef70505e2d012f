import {
  isInDatabase,
  isWorkerd,
  type UserClient,
  warnOfOtherDatabase,
  warnOfZeroInUrl,
} from "@redlatch/connection";
import { isInSubscriberMode, mayBeForbidden } from "@redlatch/core/internal";
import type { Client } from "./client.ts";
import { readUrl } from "./name.ts";

/**
 * Returns a function that warns if the client is not in the database of its locks. node-redis neither shows the
 * selected database nor has an event for it. So this wraps `select()`, and asks the server only if the two may differ.
 */
export function watchSelect(client: Client): (user: UserClient, key: string) => void {
  // With `/0` beside `database`, the client selects that database, but its options and duplicates say 0.
  const hasZeroInUrl = readUrl(client.options.url).database === 0;
  const warn = hasZeroInUrl ? warnOfZeroInUrl : warnOfOtherDatabase;
  let mayDiffer = client.isOpen || hasZeroInUrl;
  for (const method of ["select", "SELECT"] as const) {
    const select = client[method];
    if (!select) continue;
    Reflect.set(client, method, function (this: Client, database: number) {
      mayDiffer = true;
      return select.call(this, database);
    });
  }
  return (user, key) => {
    // In workerd the user's connection may belong to another request.
    if (!mayDiffer || !user.isReady || isWorkerd()) return;
    mayDiffer = false;
    isInDatabase(user, key).then(
      (isSame) => {
        if (!isSame) warn(user);
      },
      (error) => {
        // In these two cases, the server would also refuse each further check.
        if (!mayBeForbidden(error) && !isInSubscriberMode(error)) mayDiffer = true;
      },
    );
  };
}
