// Locks through pools and sentinels of node-redis, which do not show the addresses of their servers.
import { Redlock } from "@redlatch/core";
import { type NodeRedisClient, nodeRedisNode } from "@redlatch/redis";
import { createClientPool, createSentinel } from "redis";
import { serve, setup } from "./serve.ts";

function createDriver(url: string): NodeRedisClient {
  const { protocol, hostname, port } = new URL(url);
  return protocol === "sentinel:"
    ? createSentinel({ name: "main", sentinelRootNodes: [{ host: hostname, port: Number(port) }] })
    : createClientPool({ url });
}

const clients = setup.urls.map(createDriver);
const nodes = clients.map((client) => nodeRedisNode(client));
const redlock = new Redlock(nodes, setup.options);
// Tests cause mismatches on purpose, and need no warning.
redlock.on("nodeListMismatch", () => {});
const connected = Promise.all(clients.map((client) => client.connect()));

const commands = {
  async tryAcquire(name: string): Promise<boolean> {
    await connected;
    return (await redlock.tryAcquire(name)) !== null;
  },
};
export type PoolCommands = typeof commands;

serve(commands);
