import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { nodeRedisNode } from "@redlatch/redis";
import { startServers } from "@redlatch/test-servers";
import { createClient } from "redis";
import { expect, it, onTestFinished } from "vitest";
import { Instance } from "./deno.ts";

it.each([
  ["SIGINT", "SIGINT"],
  ["SIGTERM", "SIGTERM"],
  ["SIGINT", "SIGTERM"],
] as const)(
  "an instance that gets %s and then %s finishes a waiting request and releases its lock",
  async (first, second) => {
    const pool = await startServers(1);
    onTestFinished(() => pool.stop());
    const { url } = pool.servers[0]!;
    const client = await createClient({ url }).connect();
    onTestFinished(() => client.destroy());
    const other = new Redlock([nodeRedisNode(client)], { ttlMs: 120_000, nodeTimeoutMs: 5_000 });
    const instance = await Instance.start({
      REDIS_URLS: url,
      STORE_URL: url,
      LOCK_WAIT_MS: "50000",
    });
    onTestFinished(async () => void (await instance.end("SIGKILL")));

    const lease = await other.acquire("show:hamlet");
    const waiting = instance.reserve("hamlet", 1).then(({ status }) => status, String);
    await expect.poll(async () => (await other.inspect("show:hamlet")).waiters).toBe(1);
    void instance.end(first);
    await expect.poll(() => instance.get("/").catch(() => "refused")).toBe("refused");
    const ended = instance.end(second);
    // Gives a second shutdown the time to cut off the request.
    await sleep(300);
    await lease.release();
    expect(await waiting).toBe(201);
    expect(await ended).toBe(0);
    expect((await other.inspect("show:hamlet")).verdict).toBe("free");
  },
);

it("an instance exits within seconds of SIGTERM although a write under a lock never ends", async () => {
  await using pool = await startServers(2);
  const [locks, store] = [pool.servers[0]!, pool.servers[1]!];
  const instance = await Instance.start({ REDIS_URLS: locks.url, STORE_URL: store.url });
  onTestFinished(async () => void (await instance.end("SIGKILL")));
  await expect.poll(() => instance.reserve("hamlet", 1)).toHaveProperty("status", 201);
  await store.command("CLIENT", "PAUSE", "600000", "WRITE");
  expect(await instance.reserve("hamlet", 1)).toHaveProperty("status", 500);
  expect(await locks.command("EXISTS", "lock:show:hamlet")).toBe(1);
  const startMs = performance.now();
  expect(await instance.end("SIGTERM")).toBe(0);
  expect(performance.now() - startMs).toBeLessThan(30_000);
});
