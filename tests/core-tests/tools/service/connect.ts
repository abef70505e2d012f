import type { RedisNode } from "@redlatch/core";
import { upstashNode } from "@redlatch/upstash";
import { Redis } from "@upstash/redis";
import type { Address } from "../../../../packages/cli/src/connection/address.ts";
import { askNode } from "../../../../packages/cli/src/connection/ask-node.ts";
import { inTime } from "../../../../packages/cli/src/connection/in-time.ts";
import { FIRST_CONTACT_MS } from "../../../../packages/cli/src/connection/link.ts";
import { RedisLink } from "../../../../packages/cli/src/connection/redis-link.ts";
import { uniqueName } from "../../../../packages/testing/src/conformance/names.ts";

/** Returns a node of the adapter that an application would use, once the service has answered. */
export async function connect(address: Address): Promise<RedisNode> {
  if (address.kind === "rest") {
    const node = upstashNode(new Redis({ url: address.target, token: address.options.password }));
    await checkUsable(node);
    return node;
  }
  const link = new RedisLink(address, undefined);
  await checkUsable(link.node);
  // A Cluster connects now, and not in the middle of a case. If it cannot, only the error of a command has the cause.
  await inTime(link.findShards(), FIRST_CONTACT_MS, link.node).catch(() => checkUsable(link.node));
  return link.node;
}

/** Throws unless the service lets a script delete a key that does not exist. A replica refuses that, too. */
export async function checkUsable(node: RedisNode): Promise<void> {
  const key = uniqueName();
  const script = "return redis.call('DEL', KEYS[1])";
  await askNode(node, ["EVAL", script, "1", key], key, FIRST_CONTACT_MS).catch((cause) => {
    throw new Error(`Cannot use ${node.name}`, { cause });
  });
}
