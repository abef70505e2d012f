import { Redlock } from "@redlatch/core";
import { type NodeRedisClient, nodeRedisNode } from "@redlatch/redis";
import {
  PRE_SHARED_KEY,
  type RealServer,
  startForwarder,
  startServers,
} from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished } from "vitest";
import { closing, drivers } from "../../../../packages/redis/test/drivers.ts";
import { asApp, collectWarnings, startServer } from "./clients.ts";

// node-redis writes the address and the database of a URL into the options that it was given.

interface Client extends NodeRedisClient {
  destroy(): void;
  ping(): Promise<unknown>;
  subscribe(channel: string, listener: () => void): Promise<unknown>;
}

/** A timeout on a busy machine would add a warning. */
const PATIENT = { ttlMs: 30_000, nodeTimeoutMs: 10_000 };

const ZERO_IN_URL =
  /in its URL \(\/0\).* locks stay in database 0 .* moves the locks, so stop all processes/;

/** Takes three locks, and keeps them. Returns when the client has the answers to all checks of its database. */
async function lockThrice(client: Client, { connectsFirst = false, subscribes = false } = {}) {
  closing(client);
  if (connectsFirst) await client.connect();
  const redlock = new Redlock([nodeRedisNode(client)], PATIENT);
  if (!connectsFirst) await client.connect();
  if (subscribes) await client.subscribe("news", () => {});
  for (const resource of ["a", "b", "c"]) await redlock.acquire(resource);
  await client.ping();
}

/** Counts the EVAL commands that the server has run or rejected. */
async function countEvals(server: RealServer): Promise<number> {
  const stats = `${await server.command("INFO", "commandstats")}`;
  const [, run = 0, rejected = 0] =
    /cmdstat_eval:calls=(\d+).*rejected_calls=(\d+)/.exec(stats) ?? [];
  return Number(run) + Number(rejected);
}

describe.each(drivers)("$driver", ({ createClient }) => {
  it.each(["redis", "rediss"])(
    "a lock is on all three servers if their clients have %s: URLs and share a socket object",
    async (scheme) => {
      await using pool = await startServers(3);
      const tls = scheme === "rediss";
      const forwarders = await Promise.all(
        pool.servers.map(({ host, port }) => startForwarder({ host, port }, { tls })),
      );
      for (const forwarder of forwarders) onTestFinished(() => forwarder.stop());
      const socket: object = { connectTimeout: 10_000, ...(tls && PRE_SHARED_KEY) };
      const clients = forwarders.map(({ host, port }) =>
        closing(createClient({ url: `${scheme}://${host}:${port}`, socket })),
      );
      const nodes = clients.map((client) => nodeRedisNode(client));
      await Promise.all(clients.map((client) => client.connect()));
      await new Redlock(nodes, PATIENT).acquire("a");
      for (const server of pool.servers)
        await expect.poll(() => server.command("EXISTS", "lock:a")).toBe(1);
    },
  );

  it.each([
    ["the database option", false, (url: string) => createClient({ url, database: 3 })],
    ["the database option", true, (url: string) => createClient({ url, database: 3 })],
    ["duplicate()", false, (url: string) => createClient({ url }).duplicate({ database: 3 })],
  ])(
    "/0 in the URL beside %s moves no lock, and warns once (connected first: %s)",
    async (_, connectsFirst, create) => {
      const [server, warnings] = [await startServer(), collectWarnings()];
      const client = create(`${asApp(server)}/0`);
      await lockThrice(client, { connectsFirst });
      expect(await client.clientInfo()).toMatchObject({ db: 3 });
      expect(await server.command("EXISTS", "lock:a", "lock:b", "lock:c")).toBe(3);
      expect(warnings).toEqual([expect.stringMatching(ZERO_IN_URL)]);
      expect(warnings[0]).toContain(`the client of ${server.host}:${server.port} has`);
    },
  );

  it("the warning about /0 in the URL also names select(), and is not repeated after it", async () => {
    const [server, warnings] = [await startServer(), collectWarnings()];
    const client = createClient({ url: `${server.url}/0`, database: 3 });
    await lockThrice(client);
    expect(warnings).toEqual([expect.stringMatching(ZERO_IN_URL)]);
    await client.select(4);
    await new Redlock([nodeRedisNode(client)], PATIENT).acquire("d");
    await client.ping();
    expect(warnings).toEqual([expect.stringContaining("select()")]);
  });

  it("without the /0, locks are in the database of the option, and nothing warns", async () => {
    const [server, warnings] = [await startServer(), collectWarnings()];
    const client = createClient({ url: server.url, database: 3 });
    await lockThrice(client);
    expect(await client.exists(["lock:a", "lock:b", "lock:c"])).toBe(3);
    expect(warnings).toEqual([]);
  });

  it.each([
    ["may use every command", [], false],
    ["lacks +select", ["-select"], false],
    ["has subscriptions", [], true],
  ])(
    "/0 in the URL of a client that %s costs one check, and causes no warning",
    async (_, rules, subscribes) => {
      const [server, warnings] = [await startServer(), collectWarnings()];
      await server.command("ACL", "SETUSER", "app", ...rules);
      async function countEvalsWith(path: string): Promise<number> {
        await server.command("FLUSHALL");
        await server.command("SCRIPT", "FLUSH");
        await server.command("CONFIG", "RESETSTAT");
        const client = createClient({ url: asApp(server) + path, RESP: 2 });
        await lockThrice(client, { subscribes });
        return countEvals(server);
      }
      expect((await countEvalsWith("/0")) - (await countEvalsWith(""))).toBe(1);
      expect(warnings).toEqual([]);
    },
  );
});
