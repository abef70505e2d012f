import type { RedisNode } from "@redlatch/core";
import { pollUntil, type RealServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, send, soon } from "./drivers.ts";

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

describe.each(drivers)("subscriptions over $driver", ({ Redis }) => {
  let pool: ServerPool;
  let server: RealServer;

  beforeAll(async () => {
    pool = await startServers(1);
    server = pool.servers[0] as RealServer;
  });
  afterAll(() => pool?.stop());

  async function connected(
    options: { autoResubscribe?: boolean; retryStrategy?: () => null } = {},
  ): Promise<Required<Pick<RedisNode, "subscribe">> & RedisNode> {
    const client = new Redis(server.url, { ...soon, keyPrefix: "app:", ...options });
    const node = ioredisNode(closing(client));
    await send(node, ["PING"]);
    return node as Required<Pick<RedisNode, "subscribe">> & RedisNode;
  }

  it("subscriptions share one connection, even if several nodes were made of the client", async () => {
    const client = closing(new Redis(server.url));
    const nodes = Array.from({ length: 20 }, () => ioredisNode(client));
    await send(nodes[0]!, ["PING"]);
    const before = await countClients(server);
    const ends = await Promise.all(nodes.map((node) => node.subscribe?.("a", nothing)));
    expect(await countClients(server)).toBe(before + 1);
    for (const end of ends) await end?.();
  });

  it("subscriptions use the plain names of channels, whatever the client puts before keys", async () => {
    const node = await connected();
    let heard = 0;
    const end = await node.subscribe("lock:a", () => void heard++);
    await server.command("PUBLISH", "lock:a", "");
    await pollUntil("the message", () => heard === 1);
    await end();
  });

  it("subscriptions wait for their connection, even if the client queues nothing", async () => {
    const client = closing(new Redis(server.url, { ...soon, enableOfflineQueue: false }));
    const node = ioredisNode(client);
    await send(node, ["PING"]);
    const end = await node.subscribe?.("a", nothing);
    await end?.();
  });

  it("subscriptions are refused while the client is not connected, and do not connect it", async () => {
    const client = closing(new Redis(server.url, { ...soon, maxRetriesPerRequest: null }));
    const node = ioredisNode(client);
    await send(node, ["PING"]);
    const before = await countClients(server);
    client.disconnect();
    await pollUntil("the client is disconnected", () => client.status === "end");
    await expect(node.subscribe?.("a", nothing)).rejects.toThrow("not connected");
    expect(await countClients(server)).toBeLessThan(before);
  });

  it.each([{ autoResubscribe: true }, { autoResubscribe: false }, { retryStrategy: () => null }])(
    "are made again after a loss, whatever the client's options say: %o",
    async (options) => {
      const node = await connected(options);
      let heard = 0;
      const end = await node.subscribe("a", () => void heard++);
      await server.command("CLIENT", "KILL", "TYPE", "pubsub");
      await pollUntil("a message after the loss", async () => {
        await server.command("PUBLISH", "a", "");
        return heard;
      });
      await end();
    },
  );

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
    const node = ioredisNode(closing(new Redis(url, soon)));
    await send(node, ["PING"]);
    await expect(node.subscribe?.("a", nothing)).rejects.toThrow(/NOPERM/);
    const opened = await countOpened(server);
    await expect(node.subscribe?.("a", nothing)).rejects.toThrow(/NOPERM/);
    // The one that asks is new each time.
    expect(await countOpened(server)).toBe(opened + 1);
  });
});
