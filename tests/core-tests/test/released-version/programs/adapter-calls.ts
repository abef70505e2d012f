// Locks through each adapter, and prints the results.
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { upstashNode } from "@redlatch/upstash";
import { Redis as Upstash } from "@upstash/redis";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { printResults, record } from "./record.ts";

const [url, restUrl] = process.argv.slice(2) as [string, string];
const ioredis = new Redis(url);
const prefixed = new Redis(url, { keyPrefix: "app:" });
const nodeRedis = await createClient({ url }).connect();
const nodes = {
  ioredis: ioredisNode(ioredis),
  prefixed: ioredisNode(prefixed, { name: "named" }),
  nodeRedis: nodeRedisNode(nodeRedis),
  upstash: upstashNode(new Upstash({ url: restUrl, token: "token" })),
};

for (const [adapter, node] of Object.entries(nodes)) {
  const redlock = new Redlock([node], { ttlMs: 30_000, nodeTimeoutMs: 10_000, fencing: true });
  const lease = await redlock.acquire(adapter);
  await record(adapter, async () => ({
    // Node lists on the servers contain this name.
    name: node.name,
    hasKey: await ioredis.exists(`lock:${adapter}`),
    hasPrefixedKey: await prefixed.exists(`lock:${adapter}`),
    release: await lease.extend().then(() => lease.release()),
  }));
  await redlock.close();
}

ioredis.disconnect();
prefixed.disconnect();
nodeRedis.destroy();
printResults();
