import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { restServer, startServers, tcpProxy } from "@redlatch/test-servers";
import { upstashNode } from "@redlatch/upstash";
import { Redis } from "@upstash/redis";
import { expect, it, onTestFinished } from "vitest";

// The advice under "Timeouts" in the serverless guide, beside Upstash's own client.

async function setUp() {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const database = await restServer(server);
  onTestFinished(() => database.stop());
  const proxy = await tcpProxy(database);
  onTestFinished(() => proxy.stop());
  const redis = new Redis({ url: `http://${proxy.host}:${proxy.port}`, token: database.token });
  const redlock = new Redlock([upstashNode(redis)]);
  onTestFinished(() => redlock.close());
  redlock.on("nodeFailed", () => {});
  await redlock.using("warm-up", { nodeTimeoutMs: 5_000 }, () => {});
  return { server, database, proxy, redis, redlock };
}

const work = () => "done";
const RAN = { ran: true, value: "done" };

it("if replies are 2.5 s late, Upstash's client succeeds, but tryUsing needs a higher nodeTimeoutMs", async () => {
  const { database, redis, redlock } = await setUp();
  database.delay(2_500);
  const advised = { nodeTimeoutMs: 3_000, ttlMs: 15_000 };
  await Promise.all([
    expect(redis.set("own", 1)).resolves.toBe("OK"),
    expect(redlock.tryUsing("default", work)).rejects.toThrow("no answer within"),
    expect(redlock.tryUsing("advised", advised, work)).resolves.toEqual(RAN),
  ]);
});

it("if connections are refused for 300 ms, Upstash's client succeeds, but tryUsing needs outageWaitMs", async () => {
  const { proxy, redis, redlock } = await setUp();
  await proxy.refuse();
  await expect(redlock.tryUsing("default", work)).rejects.toThrow("ECONNREFUSED");
  await Promise.all([
    expect(redis.set("own", 1)).resolves.toBe("OK"),
    expect(redlock.tryUsing("advised", { outageWaitMs: 4_000 }, work)).resolves.toEqual(RAN),
    sleep(300).then(() => proxy.listen()),
  ]);
});

it("if connections are refused at the release, the lock is free when the promises for waitUntil resolve", async () => {
  const { server, proxy, redlock } = await setUp();
  const background: Promise<unknown>[] = [];
  const waitUntil = (promise: Promise<unknown>) => void background.push(promise);
  await redlock.tryUsing("a", { outageWaitMs: 4_000, waitUntil }, () => proxy.refuse());
  expect(await server.command("EXISTS", "lock:a")).toBe(1);
  await proxy.listen();
  await Promise.all(background);
  expect(await server.command("EXISTS", "lock:a")).toBe(0);
});

it("Upstash's client retries a refused connection for about four seconds", async () => {
  const { proxy, redis } = await setUp();
  await proxy.refuse();
  const startMs = performance.now();
  await expect(redis.set("own", 1)).rejects.toThrow("fetch failed");
  expect(performance.now() - startMs).toSatisfy((ms) => ms > 4_000 && ms < 10_000);
});
