import { isClusterDown, isMoved, markNotSent } from "@redlatch/core/internal";
import type { Connection, KnownMaster } from "./driver.ts";

/** As many as the Cluster clients follow by default. */
const MAX_REDIRECTIONS = 16;

/** Sends straight to the master of a key, for callers that have to know which server of a Cluster runs their command. */
export async function runOnMaster(
  cluster: Connection,
  key: string,
  send: (master: KnownMaster) => Promise<unknown>,
): Promise<unknown> {
  for (let redirections = 0; ; redirections++) {
    const isLast = redirections === MAX_REDIRECTIONS;
    const master = cluster.findMaster?.(key);
    try {
      if (master) return await send(master);
    } catch (error) {
      if (isLast || !(isMoved(error) || isClusterDown(error))) throw error;
    }
    if (isLast) throw markNotSent(new Error("no connection to the master of the key"));
    // The Cluster follows the redirection of this command, and so connects to the master.
    await cluster.send(["PTTL", key], key);
  }
}
