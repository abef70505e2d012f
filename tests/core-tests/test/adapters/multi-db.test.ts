import { type NodeRedisClient, nodeRedisNode } from "@redlatch/redis";
import * as redis from "redis";
import { expect, it } from "vitest";

const twice = <Options>(options: Options) => ({ databases: [{ options }, { options }] });
const place = { host: "127.0.0.1", port: 1 };

// The real types are too complex for the compiler.
const factories = redis as unknown as Record<
  string,
  (options: object) => { client: NodeRedisClient }
>;

it.each([
  ["Client", { socket: place }],
  ["ClientPool", { socket: place }],
  ["Cluster", { rootNodes: [{ socket: place }] }],
  ["Sentinel", { name: "a", sentinelRootNodes: [place] }],
])("a multi-database %s of node-redis is refused", (kind, options) => {
  const { client } = factories[`createMultiDb${kind}`]!(twice(options));
  expect(() => nodeRedisNode(client)).toThrow(/multi-database.*plain client for each/);
});
