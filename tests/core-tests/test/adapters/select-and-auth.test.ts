import { ReadWriteLock, Redlock } from "@redlatch/core";
import { nodeRedisNode } from "@redlatch/redis";
import { outcome, requireProgram, startServers } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import * as redis from "../../../../packages/redis/test/drivers.ts";
import { adapters, asApp, collectWarnings, send, startServer } from "./clients.ts";

/** A timeout on a busy machine would add a warning. */
const PATIENT = { ttlMs: 30_000, nodeTimeoutMs: 10_000 };

describe.each(adapters)("$driver", ({ open }) => {
  /** Only the user's connection has the new password, and the server has closed the others. */
  async function rotate(...login: [string, ...string[]]) {
    const server = await startServer();
    const client = open(`${asApp(server)}/2`, login[0] === "HELLO");
    const node = client.createNode();
    await Promise.all([client.ready, send(node, ["GET", "a"])]);
    await server.command("ACL", "SETUSER", "app", ">new", "<old");
    await client.call(...login, "app", "new");
    await client.call("CLIENT", "KILL", "USER", "app");
    await outcome(send(node, ["GET", "a"]));
    return { client, node };
  }

  it.each<[string, ...string[]]>([["AUTH"], ["HELLO", "2", "AUTH"]])(
    "locks and waits go on after %s has renewed the password",
    async (...login) => {
      const warnings = collectWarnings();
      const { client, node } = await rotate(...login);
      const lease = await new Redlock([node], PATIENT).acquire("a");
      expect(await client.call("EXISTS", "lock:a")).toBe(1);
      const waiting = new Redlock([node], PATIENT).using("a", () => "next");
      await expect(node.subscribe?.("a", () => {})).rejects.toThrow("WRONGPASS");
      await lease.release();
      expect(await waiting).toBe("next");
      expect(warnings).toEqual([
        expect.stringMatching(/share your client's connection.*WRONGPASS/),
      ]);
      expect(node).toMatchObject({ ordered: false, atMostOnce: false });
    },
  );

  it("the user's connection does not stand in after it has left the database", async () => {
    const { client, node } = await rotate("AUTH");
    await client.call("SELECT", "3");
    for (const key of ["a", "b"])
      await expect(send(node, ["SET", key, "1"])).rejects.toThrow("has left database 2");
    expect(await client.call("GET", "b")).toBeNull();
  });

  it.each([
    ["may use only that database", "db=1"],
    ["may no longer select", "-select"],
  ])("the user's connection does not stand in from database 1 if its user %s", async (_, rule) => {
    await using pool = await startServers(1, { program: requireProgram("valkey") });
    const server = pool.servers[0]!;
    await server.command("ACL", "SETUSER", "app", "on", ">old", "~*", "&*", "+@all", rule);
    const client = open(server.url, true);
    await client.ready;
    await client.select(1);
    await client.call("AUTH", "app", "old");
    await server.command("ACL", "SETUSER", "default", "off");
    const redlock = new Redlock([client.createNode()], PATIENT);
    redlock.on("nodeFailed", () => {});
    await expect(redlock.acquire("a")).rejects.toThrow("it has left database 0");
    expect(await client.call("EXISTS", "lock:a")).toBe(0);
  });

  it("the user's connection does not stand in after select() if its user may neither select nor move", async () => {
    const server = await startServer();
    await server.command("ACL", "SETUSER", "app", "-select", "-move");
    const client = open(server.url, true);
    const redlock = new Redlock([client.createNode()], PATIENT);
    redlock.on("nodeFailed", () => {});
    await client.ready;
    await client.select(1);
    await client.call("AUTH", "app", "old");
    await server.command("ACL", "SETUSER", "default", "off");
    await expect(redlock.acquire("a")).rejects.toThrow("it has left database 0");
    expect(await client.call("EXISTS", "lock:a")).toBe(0);
  });

  it.each(["off", "-@all"])(
    "a client that logs in only with auth() can lock if the default user is %s",
    async (rule) => {
      const server = await startServer();

      const client = open(server.url, true);
      await client.ready;
      await client.call("AUTH", "app", "old");
      // Only now, because node-redis 5 cannot log in by auth() if its connection begins without a user.
      await server.command("ACL", "SETUSER", "default", rule);
      const held = new Redlock([client.createNode()], PATIENT).using("a", () =>
        client.call("EXISTS", "lock:a"),
      );
      expect(await held).toBe(1);
    },
  );

  it("a client without a login in its options gets a batch of locks with long commands, and few connections", async () => {
    const server = await startServer();
    const client = open(server.url, true);
    await client.ready;
    await client.call("AUTH", "app", "old");
    await server.command("ACL", "SETUSER", "default", "off");
    const countConnections = async () =>
      Number(/total_connections_received:(\d+)/.exec(`${await client.call("INFO", "stats")}`)?.[1]);
    const before = await countConnections();
    const redlock = new Redlock([client.createNode()], { ...PATIENT, fencing: true });
    for (let round = 0; round < 10; round++) {
      const names = Array.from({ length: 20 }, (_, index) => `${round}:${index}`);
      await Promise.all(names.map((name) => redlock.using(name, () => {})));
    }
    expect((await countConnections()) - before).toBeLessThan(8);
  });
});

it.each(redis.drivers)(
  "a pool of $driver leaves no read lock behind if only the check of its shared connection is rejected",
  async ({ createClientPool }) => {
    const [server, warnings] = [await startServer(), collectWarnings()];
    const pool = redis.closing(createClientPool({ url: asApp(server) }).on("error", () => {}));
    await pool.connect();
    await pool.ping();
    await server.command("ACL", "SETUSER", "app", ">new", "<old");
    const redlock = new Redlock([nodeRedisNode(pool)], PATIENT);
    redlock.on("nodeFailed", () => {});
    const { read } = new ReadWriteLock(redlock, "report");
    await read.using(() => {});
    expect(warnings).toEqual([expect.stringContaining("share your client's connection")]);

    // A full server still grants read locks.
    await server.command("CONFIG", "SET", "maxmemory", "1");
    await expect(read.tryAcquire()).rejects.toThrow("OOM");
    await expect.poll(() => server.command("EXISTS", "lock:report"), { timeout: 10_000 }).toBe(0);
  },
);
