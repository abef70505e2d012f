import { Redlock } from "@redlatch/core";
import { type RestServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { upstashNode } from "../src/index.ts";
import { drivers, send, serving, TOKEN } from "./drivers.ts";

const [{ make }] = drivers;
let pool: ServerPool;
let rest: RestServer;

beforeAll(async () => {
  pool = await startServers(1);
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  await pool.servers[0]!.flush();
  rest = await serving(pool.servers[0]!);
});
afterEach(() => void vi.restoreAllMocks());

/**
 * Does what Next.js does to fetch in a route with `fetchCache = "force-cache"`: a request that equals an earlier one
 * gets the response to that one, whatever its method and cache mode are. Unlike Next.js, ignores headers, as many
 * proxies do. Gives the keys of all requests so far.
 */
function cacheByUrlAndBody(): readonly string[] {
  const { fetch: send } = globalThis;
  const stored = new Map<string, Response>();
  const keys: string[] = [];
  vi.spyOn(globalThis, "fetch").mockImplementation(async (url, init = {}) => {
    const key = JSON.stringify([url, init.method, init.body]);
    keys.push(key);
    const response = stored.get(key) ?? (await send(url, init));
    if (response.ok) stored.set(key, response.clone());
    return response;
  });
  return keys;
}

describe.each(drivers)("behind a cache of POST requests, $driver", ({ make }) => {
  it("every extension of a lease reaches the database behind a cache", async () => {
    cacheByUrlAndBody();
    const redlock = new Redlock([upstashNode(make({ url: rest.url, token: TOKEN }))], {
      ttlMs: 60_000,
      nodeTimeoutMs: 20_000,
    });
    const lease = await redlock.acquire("a");
    const [server] = pool.servers;
    for (let extensions = 0; extensions < 3; extensions++) {
      await server!.command("PEXPIRE", "lock:a", "30000");
      await lease.extend();
      expect(await server!.command("PTTL", "lock:a")).toBeGreaterThan(30_000);
    }
    expect(await lease.release()).toBe("released");
    expect(await server!.command("EXISTS", "lock:a")).toBe(0);
  });

  it("sends no two equal requests, alone or together", async () => {
    const keys = cacheByUrlAndBody();
    const node = upstashNode(make({ url: rest.url, token: TOKEN }));
    for (let count = 1; count <= 3; count++) expect(await send(node, ["INCR", "n"])).toBe(count);
    const pair = () => Promise.all([send(node, ["INCR", "n"]), send(node, ["INCR", "n"])]);
    expect([await pair(), await pair()]).toEqual([
      [4, 5],
      [6, 7],
    ]);
    expect(keys).toHaveLength(5);
    expect(new Set(keys).size).toBe(5);
  });
});

it("sends no header that the client does not send, as browsers ask the database for each", async () => {
  const fetch = vi.spyOn(globalThis, "fetch");
  const client = make({ url: rest.url, token: TOKEN });
  await client.ping();
  await send(upstashNode(client), ["PING"]);
  const [theirs, ours] = fetch.mock.calls.map(([, init]) => {
    const names: string[] = [];
    new Headers(init?.headers).forEach((_, name) => void names.push(name));
    return names;
  });
  expect(theirs).toEqual(expect.arrayContaining(ours!));
});

describe("a response with an Age, which only caches send", () => {
  const answerWithAge = (age: string, body: string) =>
    vi
      .spyOn(globalThis, "fetch")
      .mockImplementation(async () => new Response(body, { headers: { age } }));

  it("a response with an Age, which only caches send, is not a reply to any of the commands", async () => {
    const node = upstashNode(make({ url: rest.url, token: TOKEN }));
    answerWithAge("12", '{"result":1}');
    await expect(send(node, ["INCR", "n"])).rejects.toThrow("HTTP 200: from a cache, 12 s old");
    answerWithAge("12", '[{"result":1},{"result":2}]');
    const sent = [send(node, ["INCR", "n"]), send(node, ["INCR", "n"])];
    for (const reply of sent) await expect(reply).rejects.toThrow("from a cache, 12 s old");
  });

  it("a response with an Age is a reply if a proxy says that it is new", async () => {
    answerWithAge("0", '{"result":1}');
    expect(await send(upstashNode(make({ url: rest.url, token: TOKEN })), ["INCR", "n"])).toBe(1);
  });
});
