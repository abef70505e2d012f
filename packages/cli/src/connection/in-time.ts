import type { RedisNode } from "@redlatch/core";

/** A node has not answered in time. */
export class NoAnswerError extends Error {}

/** Returns a node's answer. Rejects after `limitMs`, with the cause if the node knows it. */
export async function inTime<Value>(
  promise: Promise<Value>,
  limitMs: number,
  node: RedisNode,
): Promise<Value> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      const cause = node.notReady ? `: ${node.notReady}` : "";
      reject(new NoAnswerError(`no answer within ${limitMs} ms${cause}`));
    }, limitMs);
  });
  try {
    return await Promise.race([promise, timeout]);
  } finally {
    clearTimeout(timer);
  }
}
