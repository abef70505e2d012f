import { Redlock } from "@redlatch/core";
import { type NodeRedisClient, nodeRedisNode } from "@redlatch/redis";
import { PRE_SHARED_KEY, startForwarder, startServers } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished } from "vitest";
import { closing, drivers } from "../../../../packages/redis/test/drivers.ts";
import { asApp, collectWarnings, startServer } from "./clients.ts";

// node-redis writes the address and the database of a URL into the options that it was given.

interface Client extends NodeRedisClient {
  destroy(): void;
}

/** A timeout on a busy machine would add a warning. */
const PATIENT = { ttlMs: 30_000, nodeTimeoutMs: 10_000 };

const ZERO_IN_URL =
  /gets no lock: it has database 0 in its URL .* leaves the locks where they are.* moves the locks, so stop all/;
const OTHER_SERVER = /socket object .* leaves the locks where they are.* moves the locks, so stop/;

function createRedlock(client: NodeRedisClient): Redlock {
  const redlock = new Redlock([nodeRedisNode(client)], PATIENT);
  redlock.on("nodeFailed", () => {});
  return redlock;
}

describe.each(drivers)("$driver", ({ createClient, createClientPool }) => {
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
      // Its extensions would fail after this test, and warn during another one.
      await new Redlock(nodes, { ...PATIENT, autoExtend: false }).acquire("a");
      for (const server of pool.servers)
        await expect.poll(() => server.command("EXISTS", "lock:a")).toBe(1);
    },
  );

  it.each([
    ["the database option", false, (url: string) => createClient({ url, database: 3 })],
    ["the database option", true, (url: string) => createClient({ url, database: 3 })],
    ["duplicate()", false, (url: string) => createClient({ url }).duplicate({ database: 3 })],
  ])(
    "/0 in the URL beside %s gets no lock (connected first: %s)",
    async (_, connectsFirst, create) => {
      const server = await startServer();
      const client = closing(create(`${asApp(server)}/0`));
      if (connectsFirst) await client.connect();
      const redlock = createRedlock(client);
      if (!connectsFirst) client.connect();
      for (const _ of [1, 2]) await expect(redlock.acquire("a")).rejects.toThrow(ZERO_IN_URL);
      await expect.poll(() => server.command("EXISTS", "lock:a")).toBe(0);
    },
  );

  it("a pool with /0 in the URL beside the database option gets no lock", async () => {
    const server = await startServer();
    const pool = closing(createClientPool({ url: `${server.url}/0`, database: 3 }));
    await pool.connect();
    await expect(createRedlock(pool).acquire("a")).rejects.toThrow(ZERO_IN_URL);
  });

  it.each([
    ["its address", (port: number) => ({ socket: { host: "127.0.0.1", port } })],
    ["the port of its URL", (port: number) => ({ url: "redis://127.0.0.1", socket: { port } })],
  ])("locks stay if duplicate() later changes a socket object with %s", async (_, options) => {
    const [server, other] = [await startServer(), await startServer()];
    const client = closing(createClient(options(server.port)));
    const redlock = createRedlock(client);
    client.duplicate({ url: other.url });
    await client.connect();
    await redlock.acquire("a");
    await server.command("CLIENT", "KILL", "TYPE", "normal");
    await redlock.acquire("b");
    await createRedlock(client).acquire("c");
    expect(await server.command("EXISTS", "lock:a", "lock:b", "lock:c")).toBe(3);
    expect(nodeRedisNode(client).name).toBe(`127.0.0.1:${server.port}`);
  });

  it.each([
    ["a client", (socket: object) => createClient({ socket })],
    ["a client with a URL", (socket: object) => createClient({ url: "redis://127.0.0.1", socket })],
    ["a pool", (socket: object) => createClientPool({ socket })],
  ])(
    "%s gets no lock if its socket object has changed before its node was made",
    async (_, create) => {
      const [server, other] = [await startServer(), await startServer()];
      const socket = { host: "127.0.0.1", port: server.port };
      const client = closing<Client>(create(socket) as never);
      await client.connect();
      createClient({ url: other.url, socket });
      await expect(createRedlock(client).acquire("a")).rejects.toThrow(OTHER_SERVER);
      await expect.poll(() => other.command("EXISTS", "lock:a")).toBe(0);
    },
  );

  it("without the /0, locks are in the database of the option, and nothing warns", async () => {
    const [server, warnings] = [await startServer(), collectWarnings()];
    const client = createClient({ url: server.url, database: 3 });
    const redlock = createRedlock(closing(client));
    await client.connect();
    for (const resource of ["a", "b", "c"]) await redlock.acquire(resource);
    expect(await client.exists(["lock:a", "lock:b", "lock:c"])).toBe(3);
    expect(warnings).toEqual([]);
  });
});
