import { createRequire } from "node:module";
import { trace } from "@opentelemetry/api";
import {
  IORedisInstrumentation,
  type IORedisInstrumentationConfig,
} from "@opentelemetry/instrumentation-ioredis";
import { RedisInstrumentation } from "@opentelemetry/instrumentation-redis";
import { once, type RedisNode, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import type * as ioredis from "ioredis";
import type * as nodeRedis from "redis";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { instrument } from "../src/index.ts";
import { Telemetry } from "./telemetry.ts";

const require = createRequire(import.meta.url);
const telemetry = new Telemetry();
let pool: ServerPool;
let instrumentation: IORedisInstrumentation;
let nodeRedisInstrumentation: RedisInstrumentation;

beforeAll(async () => {
  // This call gives the file its own worker. In a shared one, node-redis may be loaded before its instrumentation.
  vi.resetModules();
  telemetry.start();
  pool = await startServers(1);
  // They change modules when these are required.
  instrumentation = new IORedisInstrumentation();
  nodeRedisInstrumentation = new RedisInstrumentation();
});
afterAll(async () => {
  instrumentation.disable();
  nodeRedisInstrumentation.disable();
  await telemetry.stop();
  await pool?.stop();
});

/** Holds a lock in a span, and returns its token and the statements in the driver's spans of this lock. */
async function traceLock(resource: string, config: IORedisInstrumentationConfig) {
  instrumentation.setConfig(config);
  const { Redis }: typeof ioredis = require("ioredis");
  const redis = new Redis(pool.servers[0]!.url);
  const redlock = new Redlock([ioredisNode(redis)]);
  const stop = instrument(redlock);
  const { token, parent } = await trace.getTracer("test").startActiveSpan("call", async (span) => {
    const token = await redlock.using(resource, (lease) => lease.token);
    span.end();
    return { token, parent: span.spanContext().spanId };
  });
  await redlock.close();
  stop();
  redis.disconnect();
  const children = telemetry.spans().filter((span) => span.parentSpanContext?.spanId === parent);
  expect(children.map(({ name }) => name)).toContain("redlatch.acquire");
  const commands = children.filter(({ name }) => /^eval/i.test(name));
  return {
    token,
    statements: commands.map(({ attributes }) => String(attributes["db.query.text"])),
  };
}

it("the spans of ioredis contain tokens by default, and none if only the commands' names are recorded", async () => {
  const usual = await traceLock("a", {});
  expect(usual.statements.join("\n")).toContain(usual.token);
  const safe = await traceLock("b", { dbStatementSerializer: (command) => command });
  expect(safe.statements.length).toBeGreaterThan(0);
  for (const statement of safe.statements) expect(statement).toMatch(/^eval(sha)?$/i);
});

async function connectIoredis(url: string): Promise<RedisNode> {
  instrumentation.setConfig({});
  const { Redis }: typeof ioredis = require("ioredis");
  const redis = new Redis(url);
  onTestFinished(() => redis.disconnect());
  return ioredisNode(redis);
}

async function connectNodeRedis(url: string): Promise<RedisNode> {
  const { createClient }: typeof nodeRedis = require("redis");
  const client = await createClient({ url }).connect();
  onTestFinished(() => client.destroy());
  return nodeRedisNode(client);
}

it.each([
  ["ioredis", connectIoredis],
  ["node-redis", connectNodeRedis],
])("the spans of %s contain a placeholder instead of the value of once", async (key, connect) => {
  const server = pool.servers[0]!;
  await server.command("SCRIPT", "FLUSH");
  const redlock = new Redlock([await connect(server.url)], { nodeTimeoutMs: 5_000 });
  const value = "s3cret é🔒";
  await trace.getTracer("test").startActiveSpan("call", async (span) => {
    await once(redlock, key, { keepMs: 60_000 }, () => value);
    expect(await once(redlock, key, { keepMs: 60_000 }, () => "")).toEqual({ value, ran: false });
    span.end();
  });
  await redlock.close();

  const spans = telemetry.spans();
  const stores = spans
    .map(({ attributes }) => String(attributes["db.query.text"]))
    .filter((statement) => statement.includes(`once:${key} `) && statement.includes(" record ? "));
  expect(stores.map((store) => store.split(" ")[0]!.toUpperCase())).toEqual(["EVALSHA", "EVAL"]);
  const exported = spans.map(({ attributes, events, status }) => [attributes, events, status]);
  expect(JSON.stringify(exported)).not.toContain("s3cret");
});
