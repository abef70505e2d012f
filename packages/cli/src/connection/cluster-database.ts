import type { RedisNode, SendOptions } from "@redlatch/core";
import { hasNoDatabases, isSelectRefused, looksLikeServerError } from "@redlatch/core/internal";
import type { Cluster } from "ioredis";

/** Whether a reply to HELLO says that the server is in this mode. */
export const namesMode = (greeting: unknown, mode: "cluster" | "sentinel"): boolean =>
  Object.values(greeting as object).includes(mode);

/**
 * Whether a server is part of a Cluster that has this database. Asks on the connection for locks, so it rejects as a lock
 * would if the server does not answer.
 */
export async function isClusterWithDatabase(
  server: RedisNode,
  database: number,
  options: SendOptions,
): Promise<boolean> {
  const greeting = await server.send(["HELLO"], options).catch((error) => {
    // Old servers and some proxies do not know this form of HELLO.
    if (looksLikeServerError(error)) return [];
    throw error;
  });
  if (!namesMode(greeting, "cluster")) return false;
  try {
    await server.send(["SELECT", `${database}`], options);
    return true;
  } catch (error) {
    if (hasNoDatabases(error)) return false;
    throw error;
  }
}

/**
 * Returns the error with which a Cluster refuses a database, unless it has none at all. The first answer decides, so that
 * a server that hangs delays nothing.
 */
export function findDatabaseRefusal(
  cluster: Cluster,
  database: number,
): Promise<Error | undefined> {
  const answers = cluster.nodes("all").map(async (server) => {
    try {
      await server.select(database);
      return undefined;
    } catch (error) {
      if (!isSelectRefused(error)) throw error;
      return hasNoDatabases(error) ? undefined : (error as Error);
    }
  });
  return Promise.any(answers).catch(() => undefined);
}
