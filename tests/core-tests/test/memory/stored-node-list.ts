import type { MemoryNode } from "@redlatch/testing";

/** Stores the list of nodes as an earlier client would have. Without it, a first lock waits for every node. */
export function storeNodeList(
  servers: readonly MemoryNode[],
  names = servers.map(({ name }) => name),
): void {
  for (const server of servers) server.execute(["SET", "node-list:lock:", names.join("\n")]);
}
