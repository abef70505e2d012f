import { fileURLToPath } from "node:url";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished, vi } from "vitest";
import { runBlock } from "./run-block.ts";

type Recipe = (redlock: Redlock, input: unknown, work: () => Promise<unknown>) => unknown;

/** Other test files write the same blocks to the default folder, perhaps while this one imports them. */
const FOLDER = fileURLToPath(new URL("../../.cache/docs/once-on-a-full-cache", import.meta.url));

const loadRecipe = async (file: string, name: string) =>
  (await runBlock<Record<string, Recipe>>("docs/guides/once.md", file, FOLDER))[name]!;

/** A Redlock whose only server evicts, and is 97 % full. */
async function lockOnFullCache(): Promise<Redlock> {
  const pool = await startServers(1);
  const client = new Redis(pool.servers[0]!.url);
  const redlock = new Redlock([ioredisNode(client)], { nodeTimeoutMs: 5_000, waitMs: 0 });
  onTestFinished(async () => {
    await redlock.close();
    client.disconnect();
    await pool[Symbol.asyncDispose]();
  });
  await client.setrange("filler", 50_000_000, "x");
  const usedBytes = Number(/used_memory:(\d+)/.exec(await client.info("memory"))![1]);
  await client.config("SET", "maxmemory-policy", "volatile-lru");
  await client.config("SET", "maxmemory", Math.round(usedBytes / 0.97));
  return redlock;
}

it.each([
  ["forecast.ts", "getForecast"],
  ["cache.ts", "getPrice"],
])("the recipe %s stores its value on a nearly full server that evicts", async (file, name) => {
  const [redlock, get] = [await lockOnFullCache(), await loadRecipe(file, name)];
  const load = vi.fn(async () => 7);
  expect([await get(redlock, "a", load), await get(redlock, "a", load)]).toEqual([7, 7]);
  expect(load).toHaveBeenCalledOnce();
});

it("the recipe for a token gets one on a nearly full server that evicts", async () => {
  const createClient = await loadRecipe("token.ts", "createClient");
  vi.stubGlobal("fetch", async () => ({ status: 200 }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const fetchToken = async () => ({ text: "secret", expiresIn: 60 });
  const send = createClient(await lockOnFullCache(), "ann", fetchToken) as typeof fetch;
  expect(await send("/")).toEqual({ status: 200 });
});

it("the recipe for a webhook charges nothing on a nearly full server that evicts", async () => {
  const handleOrder = await loadRecipe("webhook.ts", "handleOrder");
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const charge = vi.fn(async () => "receipt");
  const handled = handleOrder(await lockOnFullCache(), { id: "7", cents: 500 }, charge);
  await expect(handled).rejects.toThrow("the server is nearly full");
  expect(charge).not.toHaveBeenCalled();
});
