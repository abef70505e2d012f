import { type RestServer, restServer, type ServerPool, startServers } from "@redlatch/test-servers";
import type { Miniflare } from "miniflare";
import { afterAll, beforeAll, expect, it } from "vitest";
import { bundle, startMiniflare, worker } from "./workerd.ts";

// What docs/serverless/README.md says about Workers.

let pool: ServerPool;
let databases: RestServer[];
let miniflare: Miniflare;
let log = "";

beforeAll(async () => {
  pool = await startServers(3);
  databases = await Promise.all(pool.servers.map((server) => restServer(server)));
  miniflare = startMiniflare({
    handleStructuredLogs: ({ message }) => (log += `${message}\n`),
    ...worker(await bundle("platform.ts")),
    bindings: {
      UPSTASH_URLS: databases.map(({ url }) => url).join(","),
      UPSTASH_TOKENS: databases.map(({ token }) => token).join(","),
    },
  });
});

afterAll(async () => {
  await miniflare?.dispose();
  await Promise.all((databases ?? []).map((database) => database.stop()));
  await pool?.stop();
});

const ask = async (path: string) => {
  return (await (await miniflare.dispatchFetch(`http://platform.test${path}`)).json()) as never;
};

it("requests in one isolate can share a Redlock", async () => {
  const turns = Array.from({ length: 5 }, () => ask("/turn"));
  expect(await Promise.all(turns)).toEqual(Array(5).fill("done"));
});

it("a detached ctx.waitUntil causes one warning, and the fix that it names causes none", async () => {
  expect(await ask("/wait-until")).toEqual({
    results: ["wrapped", "detached", "detached"],
    isHandedOver: true,
  });
  await expect.poll(() => log, { timeout: 10_000 }).toContain("after the detached calls");
  const lines = log.split("\n").filter((line) => /after the|waitUntil/.test(line));
  expect(lines).toEqual([
    expect.stringContaining("after the wrapped call"),
    expect.stringMatching(/pass \(promise\) => ctx\.waitUntil\(promise\).*Illegal invocation/),
    expect.stringContaining("after the detached calls"),
  ]);
});

it("a Worker can create an Election inside a request, but not at module level", async () => {
  expect(await ask("/election")).toEqual({
    atModuleLevel: expect.stringContaining("global scope"),
    inRequest: "created",
  });
});
