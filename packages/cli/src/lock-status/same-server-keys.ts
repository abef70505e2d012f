import type { RedisNode } from "@redlatch/core";
import { askNode } from "../connection/ask-node.ts";

/** The key of a lock, followed by a token. The name of another lock can look the same. */
const TEST_KEY = /:[\w-]{22}$/;

/** The index of a node, without a token. */
const TEST_VALUE = /^:\d+$/;

const READ_LIMIT_MS = 3_000;

/** Leaves out the names of the keys with which clients test whether two nodes are one server. */
export async function withoutTestKeys(
  node: RedisNode,
  prefix: string,
  names: readonly string[],
): Promise<readonly string[]> {
  const areTestKeys = await Promise.all(names.map((name) => isTestKey(node, prefix + name)));
  return names.filter((_, index) => !areTestKeys[index]);
}

async function isTestKey(node: RedisNode, key: string): Promise<boolean> {
  if (!TEST_KEY.test(key)) return false;
  try {
    const value = await askNode(node, ["GET", key], key, READ_LIMIT_MS);
    // A test key that has just expired here may still exist on another node.
    return value === null || TEST_VALUE.test(String(value));
  } catch {
    // A key that cannot be read may be a lock.
    return false;
  }
}
