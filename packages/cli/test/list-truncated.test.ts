import { startServers } from "@redlatch/test-servers";
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { SEARCH_MS } from "../src/lock-status/list-locks.ts";
import * as scanning from "../src/lock-status/scan-keys.ts";
import { callRedlatch } from "./call-redlatch.ts";

const INVOICES = 100;

let url: string;
beforeAll(async () => {
  const pool = await startServers(1);
  const server = pool.servers[0]!;
  url = server.url;
  const fill = "for i = 1, tonumber(ARGV[2]) do redis.call('SET', ARGV[1] .. i, 'token') end";
  await server.command("EVAL", fill, "0", "lock:invoice:", `${INVOICES}`);
  await server.command("EVAL", fill, "0", "lock:scheduled:cleanup:", "2");
  // With these keys, a search needs several steps.
  await server.command("EVAL", fill, "0", "cache:", "15000");
  return () => pool.stop();
});
afterEach(() => vi.restoreAllMocks());

async function listJson(args: string) {
  const { ended, stdout } = callRedlatch(`list --json ${args}`, { REDLATCH_NODES: url });
  const { text } = await ended;
  return { json: JSON.parse(stdout()), text };
}

/** Moves the clock forward by `stepMs` during each step of a search. */
function slowDownSearch(stepMs: number): void {
  const { scanKeys } = scanning;
  const now = performance.now.bind(performance);
  let skippedMs = 0;
  vi.spyOn(performance, "now").mockImplementation(() => now() + skippedMs);
  vi.spyOn(scanning, "scanKeys").mockImplementation(async function* (...args) {
    for await (const keys of scanKeys(...args)) {
      skippedMs += stepMs;
      yield keys;
    }
  });
}

it("list --json says that its result is truncated if the search ran out of time", async () => {
  slowDownSearch(SEARCH_MS);
  const { json, text } = await listJson("invoice:*");
  expect(text).toContain("the search stopped after 30 seconds");
  expect(json.locks.length).toBeLessThan(INVOICES);
  expect(json).toMatchObject({ truncated: true, failures: [] });
});

it.each([
  ["invoice:*", INVOICES, false],
  ["invoice:*", INVOICES - 1, true],
  ["scheduled:*", 2, false],
  ["scheduled:*", 1, true],
])(
  "list --json says whether its limit left out a lock (pattern %s, limit %i, truncated: %s)",
  async (pattern, limit, truncated) => {
    const { json } = await listJson(`${pattern} --limit ${limit}`);
    expect(json).toMatchObject({ locks: { length: limit }, truncated });
  },
);
