import { inspect } from "node:util";
import { defineNode, type RedisNode, Redlock } from "@redlatch/core";
import { supervisedNode } from "@redlatch/driver";
import { type NodeRedisClient, nodeRedisNode } from "@redlatch/redis";
import { createClientPool } from "redis";
import { expect, it } from "vitest";
import * as redis from "../../../../packages/redis/test/drivers.ts";
import { send } from "./clients.ts";

/** The password is not encoded, so it is taken for a port. */
const INVALID_URL = "redis://user:s3cret/x@127.0.0.1:1";

const parse = (): never => new URL(INVALID_URL) as never;

/** Throws what `new URL` throws on Deno. */
function parseAndQuote(): never {
  throw new TypeError(`Invalid URL: '${INVALID_URL}'`);
}

function connect(client: NodeRedisClient): RedisNode {
  const node = nodeRedisNode(client);
  client.connect().catch(() => {});
  return node;
}

type Row = [name: string, createNode: () => RedisNode];

const ADAPTERS: Row[] = [
  ...redis.drivers.map(
    ({ driver, createCluster }): Row => [
      `a cluster of ${driver}`,
      () => connect(createCluster({ rootNodes: [{ url: INVALID_URL }] })),
    ],
  ),
  // The pool of node-redis 5 leaves this error unhandled.
  ["a pool of node-redis 6", () => connect(createClientPool({ url: INVALID_URL }))],
  ["supervisedNode", () => supervisedNode("cache", parse)],
  ["supervisedNode on Deno", () => supervisedNode("cache", parseAndQuote)],
  [
    "the send of supervisedNode",
    () => supervisedNode("cache", () => ({ send: parse, close() {} })),
  ],
];

const DEFINED_NODES: Row[] = [
  ["defineNode", () => defineNode("cache", parse)],
  ["defineNode on Deno", () => defineNode("cache", parseAndQuote)],
  ["defineNode with fetch", () => defineNode("cache", () => fetch(INVALID_URL))],
  [
    "defineNode with a login for fetch",
    () => defineNode("cache", () => fetch("http://:s3cret@127.0.0.1:1")),
  ],
];

/** Everything that a logger could print of a value. */
const print = (value: unknown): string =>
  inspect(value, { depth: Infinity, showHidden: true }) + JSON.stringify(value);

it.each(ADAPTERS)("%s rejects without the password of an invalid URL", async (_, createNode) => {
  const error = await send(createNode(), ["GET", "a"]).catch((error) => error);
  expect(print(error)).toContain("URL");
  expect(print(error)).not.toContain("s3cret");
});

it.each([...ADAPTERS, ...DEFINED_NODES])(
  "errors and events have no password from an invalid URL of %s",
  async (_, createNode) => {
    const redlock = new Redlock([createNode()]);
    const events: unknown[] = [];
    redlock.on("nodeFailed", (event) => events.push(event));
    const error = await redlock.tryAcquire("a").catch((error) => error);
    await redlock.close();
    expect(print(error)).toContain("URL");
    expect(print([error, events])).not.toContain("s3cret");
  },
);
