import { type RestServer, restServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis as Upstash } from "@upstash/redis";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { fenceGuard } from "redlatch";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { readDocument, writeDocument } from "../src/redis-document.ts";
import { NEW, OLD, stale } from "./tokens.ts";

let pool: ServerPool;
let rest: RestServer;
const command = (...args: [string, ...string[]]) => pool.servers[0]!.command(...args);

beforeAll(async () => {
  pool = await startServers(1);
  rest = await restServer(pool.servers[0]!);
});
beforeEach(() => pool.servers[0]!.flush());
afterAll(async () => {
  await rest.stop();
  await pool.stop();
});

it("the scripts for Redis refuse the late writer over ioredis as soon as the successor has read", async () => {
  const redis = new Redis(pool.servers[0]!.url);
  try {
    await writeDocument(redis, "7", "first", OLD);
    expect(await readDocument(redis, "7", NEW)).toBe("first");
    await expect(writeDocument(redis, "7", "late", OLD)).rejects.toMatchObject(stale);
    await writeDocument(redis, "7", "second", NEW);
    expect(await readDocument(redis, "7", NEW)).toBe("second");
    await command("SET", "{doc:8}:fence", "no number");
    await expect(readDocument(redis, "8", NEW)).rejects.toThrow(/^ERR KEYS/);
  } finally {
    redis.disconnect();
  }
});

it("the scripts for Redis refuse the late writer over node-redis and Upstash", async () => {
  const script = fenceGuard("return redis.call('SET', KEYS[2], ARGV[2])");
  const keys = ["{doc:7}:fence", "{doc:7}"];
  const client = await createClient({ url: pool.servers[0]!.url }).connect();
  const redis = new Upstash({ url: rest.url, token: rest.token });
  try {
    const overNodeRedis = (text: string, token: number): Promise<unknown> =>
      client.eval(script, { keys, arguments: [String(token), text] });
    const overUpstash = (text: string, token: number): Promise<unknown> =>
      redis.eval(script, keys, [token, text]);
    expect(await overNodeRedis("first", OLD)).toBe("OK");
    expect(await overUpstash("second", NEW)).toBe("OK");
    await expect(overNodeRedis("late", OLD)).rejects.toThrow(/STALE_TOKEN/);
    await expect(overUpstash("late", OLD)).rejects.toThrow(/STALE_TOKEN/);
    expect(await command("MGET", "{doc:7}", "{doc:7}:fence")).toEqual(["second", String(NEW)]);
  } finally {
    client.destroy();
  }
});
