import { isClusterDown, isMoved } from "@redlatch/core/internal";
import type { Connection, KnownMaster } from "./driver.ts";

/**
 * Sends straight to the master of a key, for callers that have to know which server of a Cluster runs their command.
 *
 * @param send - Gets undefined if the Cluster has no connection to that master.
 */
export async function runOnMaster(
  cluster: Connection,
  key: string,
  send: (master: KnownMaster | undefined) => Promise<unknown>,
): Promise<unknown> {
  const known = cluster.findMaster?.(key);
  try {
    if (known) return await send(known);
  } catch (error) {
    if (!isMoved(error) && !isClusterDown(error)) throw error;
  }
  // The Cluster follows the redirection of this command, and so connects to the master.
  await cluster.send(["PTTL", key], key);
  return send(cluster.findMaster?.(key));
}
