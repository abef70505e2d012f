import { Redlock } from "@redlatch/core";
import { pollUntil, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { answering, closing, drivers } from "./drivers.ts";

it.each(drivers)(
  "locks that a full server rejects add no listeners to a client of $driver that waits to reconnect",
  async ({ createClient }) => {
    const pool = await startServers(1);
    onTestFinished(() => pool.stop());
    const server = pool.servers[0]!;
    const reconnectStrategy = vi.fn(() => 60_000);
    const client = closing(createClient({ url: server.url, socket: { reconnectStrategy } }));
    await client.connect();
    const node = nodeRedisNode(client);
    const redlock = new Redlock([node], { nodeTimeoutMs: 10_000, restartGuard: false });
    redlock.on("nodeFailed", () => {});
    onTestFinished(() => redlock.close());

    await server.kill();
    // The client calls its strategy when it loses its connection, and again when its immediate reconnection fails.
    // The error of that attempt varies, because a server that is still dying resets the connection.
    await pollUntil("the client has failed to reconnect", () => reconnectStrategy.mock.calls[1]);
    await server.restart();
    await server.command("CONFIG", "SET", "maxmemory", "1");
    await answering(node);

    const listeners = client.listenerCount("ready");
    for (let index = 0; index < 20; index++)
      await expect(redlock.tryUsing(`job:${index}`, () => {})).rejects.toThrow(/OOM/);
    expect(client.isReady).toBe(false);
    expect(client.listenerCount("ready")).toBe(listeners);
  },
);
