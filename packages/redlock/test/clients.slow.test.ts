import { createRequire } from "node:module";
import { type ServerPool, startCluster, startServers } from "@redlatch/test-servers";
import { Cluster, Redis } from "ioredis";
import { afterAll, beforeAll, expect, it } from "vitest";
import Redlock, { ResourceLockedError } from "../src/index.ts";

// These packages have no types that can be imported here.
const require = createRequire(import.meta.url);
const Redis4: typeof Redis = require("ioredis4");
const MockedRedis: typeof Redis = require("ioredis-mock");

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(1);
});
afterAll(() => pool.stop());

const url = () => pool.servers[0]!.url;

it.each([
  ["ioredis 4", () => new Redis4(url())],
  ["ioredis 6 with a key prefix", () => new Redis(url(), { keyPrefix: "shop:" })],
  ["ioredis-mock", () => new MockedRedis()],
])("a client of %s locks", async (_, connect) => {
  const client = connect();
  const redlock = new Redlock([client]);
  const lock = await redlock.acquire(["a"], 10_000);
  expect(await client.get("a")).toBe(lock.value);
  const refused = redlock.acquire(["a"], 10_000, { retryCount: 0 });
  await expect(refused).rejects.toThrow(ResourceLockedError);
  await (await lock.extend(20_000)).release();
  expect(await client.get("a")).toBeNull();
  client.disconnect();
});

it("a cluster is one client", async () => {
  await using servers = await startCluster(3);
  const cluster = new Cluster(servers.servers.map(({ host, port }) => ({ host, port })));
  const redlock = new Redlock([cluster]);
  const lock = await redlock.acquire(["{cart:7}:items", "{cart:7}:total"], 10_000);
  expect(await cluster.get("{cart:7}:total")).toBe(lock.value);
  await lock.release();
  cluster.disconnect();
});
