import { Redlock } from "@redlatch/core";
import { lazy, type RestServer, type ServerPool, startServers } from "@redlatch/test-servers";
import type { Redis } from "@upstash/redis";
import { Redis as Cloudflare135 } from "upstash135/cloudflare";
import { Redis as Fastly135 } from "upstash135/fastly";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { upstashNode } from "../src/index.ts";
import { type Config, drivers, serving, TOKEN } from "./drivers.ts";

// By itself, version 1.35 sends the sync token of the response before last.

const SETTINGS = { ttlMs: 60_000, nodeTimeoutMs: 20_000, onNodeListMismatch: "ignore" } as const;
const TASKS = 8;
const [newest, , , , version135] = drivers;
let pool: ServerPool;
let rest: RestServer;

beforeAll(async () => {
  pool = await startServers(1);
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  await pool.servers[0]!.flush();
  rest = await serving(pool.servers[0]!);
  rest.lagReplica();
});

const configure = () => ({ url: rest.url, token: TOKEN });
const connect = (options: Partial<Config> = {}) => version135.make({ ...configure(), ...options });
const getInnerClient = (redis: Redis) => Reflect.get(redis, "client") as { headers: object };

/** Lets tasks of one process add one under a lock. Most of them reuse the keys. Returns the count on the primary. */
async function countInTasks(redis: Redis, node = upstashNode(redis)): Promise<number> {
  const redlock = new Redlock([node], SETTINGS);
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  const add = async () => redis.set("count", Number(await redis.get("count")) + 1);
  await Promise.all(
    Array.from({ length: TASKS }, () => redlock.using("a", { waitMs: 30_000 }, add)),
  );
  return Number(await pool.servers[0]!.command("GET", "count"));
}

function connectSealed(): Redis {
  const redis = connect();
  Object.seal(getInnerClient(redis));
  return redis;
}

it.each<[string, () => unknown]>([
  ["with auto-pipelining", () => connect({ enableAutoPipelining: true })],
  ["without auto-pipelining", () => connect({ enableAutoPipelining: false })],
  ["behind a lazy Proxy", () => lazy(connect)],
  ["for Cloudflare", () => new Cloudflare135(configure())],
  ["for Fastly", () => new Fastly135({ ...configure(), backend: "database" })],
  ["that is frozen", () => Object.freeze(connect({ enableAutoPipelining: false }))],
  ["whose inner client is sealed", connectSealed],
])("tasks that reuse keys lose no update through a client of 1.35 %s", async (_, createClient) => {
  expect(await countInTasks(createClient() as Redis)).toBe(TASKS);
});

it("tasks that reuse keys lose no update if several nodes and copies of the adapter share a client of 1.35", async () => {
  const redis = connect();
  const node = upstashNode(redis);
  upstashNode(redis);
  vi.resetModules();
  const copy = await import("../src/index.ts");
  expect(copy.upstashNode).not.toBe(upstashNode);
  copy.upstashNode(redis);
  expect(await countInTasks(redis, node)).toBe(TASKS);
});

it("tasks that reuse keys lose no update if another library adds telemetry to a client of 1.35", async () => {
  const redis = connect();
  const node = upstashNode(redis);
  Reflect.get(redis, "addTelemetry")({ sdk: "@upstash/ratelimit@2.0.0" });
  expect(await countInTasks(redis, node)).toBe(TASKS);
});

it("a client of 1.35 keeps the token that it had before it became a node", async () => {
  const redis = connect();
  await redis.set("ours", "new");
  upstashNode(redis);
  expect(await redis.get("ours")).toBe("new");
});

it("a pipeline of a client of 1.35 sends a token that was copied to the client", async () => {
  const [writer, reader] = [connect(), connect()];
  upstashNode(reader);
  await writer.set("theirs", "new");
  reader.readYourWritesSyncToken = writer.readYourWritesSyncToken;
  expect(await reader.pipeline().get("theirs").exec()).toEqual(["new"]);
});

it.each([newest, version135])(
  "tasks that reuse keys need no request for a token with $driver",
  async ({ make }) => {
    const fetch = vi.spyOn(globalThis, "fetch");
    onTestFinished(() => fetch.mockRestore());
    expect(await countInTasks(make(configure()))).toBe(TASKS);
    const bodies = fetch.mock.calls.map(([, init]) => String(init?.body));
    expect(bodies.filter((body) => body.includes('"return 1"'))).toEqual([]);
  },
);

it.each([true, false])(
  "a client whose inner parts are frozen gets its lock (readYourWrites: %s)",
  async (readYourWrites) => {
    const redis = connect({ readYourWrites });
    Object.freeze(Object.freeze(getInnerClient(redis)).headers);
    const redlock = new Redlock([upstashNode(redis)], SETTINGS);
    onTestFinished(() => redlock.close({ graceMs: 0 }));
    expect(await redlock.using("a", { waitMs: 0 }, () => "done")).toBe("done");
  },
);
