import type { RedisNode } from "@redlatch/core";
import { checkRuntime } from "@redlatch/core/internal";

// A test runner may start all cases at once. The case that ends a connection would then make the others fail.

interface Run {
  /** The nodes of one client share a connection, so they are known by their client. */
  readonly clients: readonly object[];
  readonly isAlone: boolean;
  readonly result: Promise<void>;
}

const unfinished = new Set<Run>();

/** Runs a test when the earlier tests of its node have ended. Later ones wait for it. */
export const runAlone = (node: RedisNode, test: () => Promise<void>): Promise<void> =>
  schedule([node], test, { isAlone: true });

/** Runs a test beside all others, except those that have to run alone on one of its nodes. */
export const runBesideOthers = (
  nodes: readonly RedisNode[],
  test: () => Promise<void>,
): Promise<void> => schedule(nodes, test, { isAlone: false });

async function schedule(
  nodes: readonly RedisNode[],
  test: () => Promise<void>,
  { isAlone }: Pick<Run, "isAlone">,
): Promise<void> {
  checkRuntime();
  const clients = nodes.map((node) => node.client ?? node);
  const earlier = [...unfinished]
    .filter((other) => isAlone || other.isAlone)
    .filter((other) => other.clients.some((client) => clients.includes(client)))
    .map((other) => other.result);
  const run = { clients, isAlone, result: Promise.allSettled(earlier).then(test) };
  unfinished.add(run);
  await run.result.finally(() => unfinished.delete(run));
}
