import { type RedisNode, Redlock } from "@redlatch/core";
import { isNodeListRefusal, markNotSent, NODE_LIST_PREFIX } from "@redlatch/core/internal";
import { askNode } from "../connection/ask-node.ts";
import { reasonText } from "../errors/reason.ts";
import type { Finding } from "./finding.ts";
import type { Server } from "./server.ts";

const TIME_LIMIT_MS = 2_000;
const CHECK = "node-list";
const REFUSAL =
  "Until then, clients with the servers that you gave to doctor get no locks by default, and run and elect exit with 78";

/**
 * Finds out whether other clients use other servers, so that they can hold the same locks.
 *
 * @param servers - All servers of the list, as those that do not answer count, too.
 */
export async function compareNodeLists(servers: readonly Server[]): Promise<readonly Finding[]> {
  const keyPrefix = servers[0]?.settings.keyPrefix;
  const key = NODE_LIST_PREFIX + keyPrefix;
  // The lists are read first, because a Redlock would go on without a slow server, and not report that.
  const answers = servers.map(({ node }) => askNode(node, ["GET", key], key, TIME_LIMIT_MS));
  const results = await Promise.allSettled(answers);
  const nodes = servers.map(({ node }, index) =>
    replayList(node, answers[index] as Promise<unknown>),
  );
  const mismatch = await describeMismatch(nodes, keyPrefix);
  return servers.map(({ node: { name: node } }, index) => {
    const result = results[index];
    if (mismatch !== undefined) return { check: CHECK, node, level: "error", message: mismatch };
    if (result?.status === "rejected")
      return { check: CHECK, node, level: "unknown", message: reasonText(result.reason) };
    return { check: CHECK, node, level: "ok" };
  });
}

/** Lets the core compare the lists, by asking for a lock that these nodes do not grant. */
async function describeMismatch(
  nodes: readonly RedisNode[],
  keyPrefix: string | undefined,
): Promise<string | undefined> {
  const redlock = new Redlock(nodes, { keyPrefix, onNodeListMismatch: "refuse" });
  let mismatch: string | undefined;
  redlock.on("nodeListMismatch", ({ error }) => {
    mismatch = error.message;
  });
  redlock.on("nodeFailed", () => {});
  // With a minimum hold, the core compares before its attempt, which would otherwise fail first.
  const isRefused = await redlock
    .tryAcquire(CHECK, { minHoldMs: 1 })
    .then(() => false, isNodeListRefusal);
  await redlock.close();
  return isRefused ? `${mismatch}. ${REFUSAL}` : mismatch;
}

/** A node that gives this answer if it is asked for its list, and refuses all else, so that nothing is locked or stored. */
function replayList({ name, keyPrefix }: RedisNode, answer: Promise<unknown>): RedisNode {
  return {
    name,
    keyPrefix,
    async send(command) {
      if (command[0] !== "GET") throw markNotSent(new Error("only reads"));
      return answer;
    },
  };
}
