import type { RedisNode } from "@redlatch/core";
import { pollUntil, type RealServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { answering, closing, drivers, soon } from "./drivers.ts";

const nothing = (): void => {};

/** How many clients the server has, the one that asks included. */
async function countClients(server: RealServer): Promise<number> {
  return String(await server.command("CLIENT", "LIST"))
    .trim()
    .split("\n").length;
}

/** How many connections the server has accepted so far. */
async function countOpened(server: RealServer): Promise<number> {
  const stats = String(await server.command("INFO", "stats"));
  return Number(/total_connections_received:(\d+)/.exec(stats)?.[1]);
}

describe.each(drivers)("subscriptions over $driver", (driver) => {
  const { BasicClientSideCache, createClient, createClientPool } = driver;
  let pool: ServerPool;
  let server: RealServer;

  beforeAll(async () => {
    pool = await startServers(1);
    server = pool.servers[0] as RealServer;
  });
  afterAll(() => pool?.stop());

  async function connected(): Promise<Required<Pick<RedisNode, "subscribe">> & RedisNode> {
    const client = closing(createClient({ url: server.url, socket: soon }));
    const node = nodeRedisNode(client);
    await client.connect();
    await answering(node);
    return node as Required<Pick<RedisNode, "subscribe">> & RedisNode;
  }

  it("subscriptions share one connection, even if several nodes were made of the client", async () => {
    const client = closing(createClient({ url: server.url }));
    const nodes = Array.from({ length: 20 }, () => nodeRedisNode(client));
    await client.connect();
    await answering(nodes[0]!);
    const before = await countClients(server);
    const ends = await Promise.all(nodes.map((node) => node.subscribe?.("a", nothing)));
    expect(await countClients(server)).toBe(before + 1);
    for (const end of ends) await end?.();
  });

  it("subscriptions are not offered over a pool, which lends its connections for one command each", () => {
    expect(nodeRedisNode(closing(createClientPool())).subscribe).toBeUndefined();
  });

  it("subscriptions leave the client's own cache as it is", async () => {
    const clientSideCache = new BasicClientSideCache();
    const client = closing(createClient({ url: server.url, RESP: 3, clientSideCache }));
    const node = nodeRedisNode(client);
    await client.connect();
    await client.get("cached");
    const end = await node.subscribe?.("a", nothing);
    await end?.();
    await server.command("CONFIG", "RESETSTAT");
    await client.get("cached");
    expect(String(await server.command("INFO", "commandstats"))).not.toContain("cmdstat_get:");
  });

  it("subscriptions are refused while the client is not connected", async () => {
    const client = closing(createClient({ url: server.url, socket: soon }));
    const node = nodeRedisNode(client);
    await expect(node.subscribe?.("a", nothing)).rejects.toThrow("call client.connect()");
  });

  it("subscriptions are renewed after the connection was lost", async () => {
    const node = await connected();
    let heard = 0;
    const end = await node.subscribe("a", () => void heard++);
    await server.command("CLIENT", "KILL", "TYPE", "pubsub");
    await pollUntil("a message after the loss", async () => {
      await server.command("PUBLISH", "a", "");
      return heard;
    });
    await end();
  });

  it("subscriptions are renewed when the client is opened again, if their connection was lost meanwhile", async () => {
    const client = closing(createClient({ url: server.url, socket: soon }));
    const node = nodeRedisNode(client);
    await client.connect();
    await answering(node);
    let heard = 0;
    const end = await node.subscribe?.("a", () => void heard++);
    client.destroy();
    await server.command("CLIENT", "KILL", "TYPE", "pubsub");
    await pollUntil("the connection is closed", async () => (await countClients(server)) === 1);
    await client.connect();
    await pollUntil("a message", async () => {
      await server.command("PUBLISH", "a", "");
      return heard;
    });
    await end?.();
  });

  it("subscriptions are refused if an ACL denies the channel, and a second attempt opens no connection", async () => {
    await server.command(
      "ACL",
      "SETUSER",
      "quiet",
      "on",
      ">secret",
      "~*",
      "+@all",
      "resetchannels",
    );
    const url = server.url.replace("redis://", "redis://quiet:secret@");
    const client = closing(createClient({ url, socket: soon }));
    const node = nodeRedisNode(client);
    await client.connect();
    await answering(node);
    await expect(node.subscribe?.("a", nothing)).rejects.toThrow(/NOPERM/);
    const opened = await countOpened(server);
    await expect(node.subscribe?.("a", nothing)).rejects.toThrow(/NOPERM/);
    // The one that asks is new each time.
    expect(await countOpened(server)).toBe(opened + 1);
  });
});
