import { type Inspection, Semaphore } from "@redlatch/core";
import { formatDuration } from "../arguments/duration.ts";
import type { Connection } from "../connection/connect.ts";
import { readHolders } from "../lock-status/read-status.ts";

type Holder = NonNullable<Inspection["holder"]>;

/** How many holders a line names. */
const MOST_NAMES = 3;

/**
 * Asks the servers who keeps `run` from its lock, and says it in one sentence.
 *
 * @param permits - How many permits it has, if it is a semaphore.
 */
export async function describeHolders(
  connection: Connection,
  resource: string,
  permits: number | undefined,
): Promise<string> {
  const name = `"${resource}"`;
  // The holder may have ended since the refusal. A reader is also refused while a writer waits.
  const unknown = `${name} was held by somebody else, or kept for a waiter`;
  if (permits) {
    const semaphore = await new Semaphore(connection.redlock, resource, permits).inspect();
    const holders = semaphore.permits.flatMap(({ holder }) => holder ?? []);
    return holders.length > 0 ? `the permits of ${name} are held by ${nameAll(holders)}` : unknown;
  }
  const status = await readHolders(connection, resource, async () => []);
  const { holder, readers = [], waiters } = status;
  if (readers.length > 0) {
    const line = waiters > 0 ? `, with ${waiters} waiting` : "";
    return `${name} is held for reading by ${nameAll(readers)}${line}`;
  }
  if (!holder) return unknown;
  if (holder.remainingMs === undefined)
    return `${name} is taken by a key that never expires: see redlatch status and redlatch release`;
  const left = formatDuration(holder.remainingMs);
  return `${name} is held by ${nameAll([holder])} for at least another ${left}`;
}

function nameAll(holders: readonly Holder[]): string {
  const owners = [...new Set(holders.map(({ owner }) => owner ?? "somebody else"))];
  const named = owners.slice(0, MOST_NAMES).join(", ");
  const more = owners.length - MOST_NAMES;
  return more > 0 ? `${named} and ${more} more` : named;
}
