import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { readConfig } from "../src/config.ts";
import { Instance } from "./deno.ts";

it("the service listens only on the loopback address, unless HOST names another one", async () => {
  await using pool = await startServers(1);
  const { url } = pool.servers[0]!;
  const env = { REDIS_URLS: url, STORE_URL: url };
  const instance = await Instance.start(env);
  onTestFinished(async () => void (await instance.end("SIGKILL")));
  expect(new URL(instance.url).hostname).toBe("127.0.0.1");
  expect(readConfig({ ...env, HOST: "0.0.0.0" }).hostname).toBe("0.0.0.0");
});
