import { Redlock } from "@redlatch/core";
import {
  outcome,
  type RealServer,
  type ServerPool,
  startServers,
  type TcpProxy,
  tcpProxy,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { answering, closing, drivers, pause, send, soon } from "./drivers.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";
/** Enough on a busy machine, and less than the pool's own limit of 3 seconds for finding a client. */
const SOON_MS = 2_000;

let servers: ServerPool;
let server: RealServer;
let proxy: TcpProxy;

beforeAll(async () => {
  servers = await startServers(1);
  server = servers.servers[0]!;
  proxy = await tcpProxy(server);
});
afterAll(async () => {
  await proxy?.stop();
  await servers?.stop();
});
beforeEach(async () => {
  await proxy.heal();
  await server.resume();
  await server.flush();
});

describe.each(drivers)("a pool of $driver", ({ createClientPool }) => {
  type Options = NonNullable<Parameters<typeof createClientPool>[1]>;
  const make = (options?: Partial<Options>, reconnectStrategy = soon.reconnectStrategy) => {
    const socket = { host: proxy.host, port: proxy.port, reconnectStrategy };
    const client = closing(createClientPool({ socket }, options as Options));
    return { client, node: nodeRedisNode(client) };
  };

  it("subscriptions are not offered over a pool, which lends its connections for one command each", () => {
    expect(make().node.subscribe).toBeUndefined();
  });

  it("a pool that was never opened or was destroyed is refused at once, with what to do", async () => {
    const { client, node } = make();
    const refused = {
      message: expect.stringMatching(
        /^not connected to node-redis-\d+: closed, call client\.connect\(\) /,
      ),
    };
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toMatchObject(refused);
    await client.connect();
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
    client.destroy();
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toMatchObject(refused);
  });

  it.each([{}, { minimum: 1, maximum: 1 }])(
    "a command waits for the pool's first connection: %o",
    async (options) => {
      const { client, node } = make(options);
      const connected = client.connect();
      const sent = Array.from({ length: 10 }, () => send(node, ["EVAL", INCREMENT, "1", "n"]));
      const replies = (await Promise.all(sent)) as number[];
      expect(replies.sort((a, b) => a - b).at(-1)).toBe(10);
      await connected;
    },
  );

  it("a command rejects with the cause if the connection is refused, and adds no client to the pool", async () => {
    await proxy.refuse();
    const { client, node } = make();
    client.connect().catch(() => {});
    for (let i = 0; i < 20; i++) {
      expect(await outcome(send(node, ["SET", "a", "1"]))).toMatchObject({
        message: expect.stringContaining("not connected to"),
        cause: { code: "ECONNREFUSED" },
      });
    }
    expect(client.totalClients).toBeLessThan(5);
    await proxy.listen();
    await vi.waitFor(async () => expect(await send(node, ["GET", "a"])).toBeNull(), 10_000);
  });

  it("a command in flight rejects at once when the connection drops, and runs once", async () => {
    const { client, node } = make();
    await client.connect();
    await answering(node);
    proxy.dropReplies(1);
    expect(await outcome(send(node, ["EVAL", INCREMENT, "1", "n"]))).toMatchObject({
      message: expect.stringContaining("not connected to"),
    });
    await vi.waitFor(async () => expect(await send(node, ["GET", "n"])).toBe("1"), 10_000);
  });

  it("a command fails fast after the connection was lost, does not run later, and the pool recovers", async () => {
    const { client, node } = make({ minimum: 3 });
    await client.connect();
    for (let i = 0; i < 3; i++) await send(node, ["GET", "a"]);
    await proxy.refuse();
    await pause(30);
    for (let i = 0; i < 5; i++) {
      expect(await outcome(send(node, ["SET", "a", "1"]), SOON_MS)).toBeInstanceOf(Error);
    }
    await proxy.listen();
    await vi.waitFor(async () => expect(await send(node, ["GET", "a"])).toBeNull(), 10_000);
    await pause(200);
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("a command fails fast while a lost connection is not tried again", async () => {
    const { client, node } = make({ minimum: 2 }, () => 60_000);
    await client.connect();
    await proxy.refuse();
    await pause(30);
    for (let i = 0; i < 4; i++) {
      expect(await outcome(send(node, ["SET", "a", "1"]), SOON_MS)).toMatchObject({
        message: expect.stringContaining("not connected to"),
      });
    }
  });

  it("every command is answered while the pool closes clients that it no longer needs", async () => {
    const { client, node } = make({ minimum: 1, cleanupDelay: 10 });
    await client.connect();
    const sent: Promise<unknown>[] = [];
    for (let round = 0; round < 5; round++) {
      const busy = [1, 2, 3].map(() => client.execute(() => pause(10)));
      const isOver = () => client.totalClients === 1;
      do {
        sent.push(send(node, ["INCR", "n"]));
        await pause(1);
      } while (!isOver());
      await Promise.all(busy);
    }
    expect(await Promise.all(sent)).toContain(sent.length);
  });

  it("a command waits while the clients are busy, also after an error that is over", async () => {
    const { client, node } = make({ minimum: 1, maximum: 1 });
    await client.connect();
    client.emit("error", new Error("of long ago"));
    await send(node, ["SET", "a", "1"]);
    const busy = client.execute(() => pause(100));
    expect(await send(node, ["GET", "a"])).toBe("1");
    await busy;
  });

  it("a command rejects with the driver's error if no client is free in time, and is not sent later", async () => {
    const { client, node } = make({ minimum: 1, maximum: 1, acquireTimeout: 50 });
    await client.connect();
    const busy = client.execute(() => pause(200));
    expect(await outcome(send(node, ["SET", "a", "1"]))).toMatchObject({
      message: expect.stringContaining("Timeout waiting for a client"),
    });
    await busy;
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("a command that was waiting for a client when its signal aborted is never sent", async () => {
    const { client, node } = make({ minimum: 1, maximum: 1 });
    await client.connect();
    const busy = client.execute(() => pause(100));
    const controller = new AbortController();
    const sent = outcome(send(node, ["SET", "a", "1"], controller.signal));
    const reason = new Error("no more");
    controller.abort(reason);
    await busy;
    expect(await sent).toBe(reason);
    expect(await send(node, ["GET", "a"])).toBeNull();
    await vi.waitUntil(() => client.idleClients === 1, { timeout: 10_000 });
  });

  it("a command stays pending on a hung server, as the core sets the timeout", async () => {
    const { client, node } = make();
    await client.connect();
    await server.hang();
    const sent = send(node, ["SET", "a", "1"]);
    expect(await outcome(sent, 100)).toBe("pending");
    await server.resume();
    expect(await sent).toBe("OK");
  });
});

it.each(drivers)(
  "pools of $driver migrate a list of placeholders, and pools on other servers are refused",
  async (driver) => {
    await using pool = await startServers(5);
    const [ours, theirs] = [pool.servers.slice(0, 3), pool.servers.slice(2)];
    // As the release added-semaphores stores it.
    for (const server of ours)
      await server.command("SET", "node-list:lock:", "node-redis-1\nnode-redis-2\nnode-redis-3");
    const acquire = async (servers: typeof ours) => {
      const clients = servers.map(({ url }) => closing(driver.createClientPool({ url })));
      const nodes = clients.map((client) => nodeRedisNode(client));
      await Promise.all(clients.map((client) => client.connect()));
      return new Redlock(nodes, { onNodeListMismatch: "refuse", nodeTimeoutMs: 5_000 }).acquire(
        "a",
      );
    };
    await acquire(ours);
    const names = ours.map(({ host, port }) => `${host}:${port}`).sort();
    await expect.poll(() => ours[2]?.command("GET", "node-list:lock:")).toBe(names.join("\n"));
    await expect(acquire(theirs)).rejects.toThrow(`other clients use ${names.join(", ")}`);
  },
);
