import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { Instance } from "./deno.ts";

it("by default a request waits out the pause after a restart of Redis", async () => {
  await using pool = await startServers(2);
  const [locks, store] = [pool.servers[0]!, pool.servers[1]!];
  const env = { REDIS_URLS: locks.url, STORE_URL: store.url, LOCK_WAIT_MS: "" };
  const instance = await Instance.start(env);
  onTestFinished(async () => void (await instance.end("SIGKILL")));
  await expect.poll(() => instance.reserve("hamlet", 1)).toHaveProperty("status", 201);
  await locks.kill();
  await locks.restart();
  expect(await instance.reserve("hamlet", 1)).toHaveProperty("status", 201);
});
