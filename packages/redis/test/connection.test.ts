import { once } from "node:events";
import { notSent } from "@redlatch/connection";
import { Redlock } from "@redlatch/core";
import {
  freePort,
  outcome,
  pollUntil,
  type RealServer,
  type ServerPool,
  startForwarder,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { answering, closing, drivers, pause, send, soon } from "./drivers.ts";

let pool: ServerPool;
let server: RealServer;

beforeAll(async () => {
  pool = await startServers(1);
  server = pool.servers[0]!;
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  if (server.alive) await server.resume();
  else await server.restart();
  await server.flush();
});

describe.each(drivers)("a client of $driver", ({ createClient }) => {
  type Options = NonNullable<Parameters<typeof createClient>[0]>;
  const make = (port = server.port, options: Options = {}) => {
    const socket = { host: "127.0.0.1", port, ...soon };
    const client = closing(createClient({ ...options, socket }));
    return { client, node: nodeRedisNode(client) };
  };
  /** Connected, the node as well; the promise of connect() is the user's. */
  const makeReady = async (...args: Parameters<typeof make>) => {
    const made = make(...args);
    await made.client.connect();
    await answering(made.node);
    return made;
  };

  it("a client that was never opened is refused at once, with what to do", async () => {
    const { client, node } = make();
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toMatchObject({
      message: `not connected to 127.0.0.1:${server.port}: closed, call client.connect() first`,
      code: "NOT_SENT",
    });
    await expect(node.subscribe?.("a", () => {})).rejects.toThrow("call client.connect()");
    expect(client.isOpen).toBe(false);
  });

  it("a command waits for the connection after connect(), even without an offline queue", async () => {
    const { client, node } = make(server.port, { disableOfflineQueue: true });
    const connected = client.connect();
    expect(client.isReady).toBe(false);
    const replies = await Promise.all(["a", "b", "c"].map((key) => send(node, ["INCR", key])));
    expect(replies).toEqual([1, 1, 1]);
    await connected;
  });

  it("a command rejects with the cause if reconnectStrategy gives up", async () => {
    const port = await freePort();
    const socket = { host: "127.0.0.1", port, reconnectStrategy: false as const };
    const client = closing(createClient({ socket }));
    const node = nodeRedisNode(client);
    client.connect().catch(() => {});
    for (let i = 0; i < 2; i++) {
      expect(await outcome(send(node, ["SET", "a", "1"]))).toMatchObject({
        message: expect.stringMatching(/: .*ECONNREFUSED.*, call client\.connect\(\) first$/),
        cause: { code: "ECONNREFUSED" },
      });
    }
  });

  it("a command stops waiting when the client is destroyed", async () => {
    await server.hang();
    const { client, node } = make();
    const hasSocket = once(client, "connect");
    client.connect().catch(() => {});
    const sent = outcome(send(node, ["SET", "a", "1"]));
    await hasSocket;
    client.destroy();
    expect(await sent).toMatchObject({ message: expect.stringContaining("call client.connect") });
  });

  it("node-redis by itself would queue a command after the connection was lost, and run it later (the trap)", async () => {
    const { client } = await makeReady();
    await server.kill();
    await vi.waitUntil(() => !client.isReady, { timeout: 10_000 });
    const queued = client.set("a", "1");
    expect(await outcome(queued, 100)).toBe("pending");
    await server.restart();
    await queued;
  });

  it("the adapter never opens or closes the client, which may be closed while a server hangs", async () => {
    const { client, node } = await makeReady();
    const used = (["connect", "close", "quit", "destroy"] as const).map((name) =>
      vi.spyOn(client, name),
    );
    await server.hang();
    const sent = outcome(send(node, ["GET", "a"]));
    await pause(30);
    for (const spy of used) expect(spy).not.toHaveBeenCalled();
    // close() would wait if the command were on the client's own connection.
    expect(await outcome(client.close(), 200)).toBeUndefined();
    expect(await sent).toMatchObject({ message: expect.stringContaining("not connected") });
    expect(await outcome(send(node, ["GET", "a"]), 20)).toMatchObject({
      message: expect.stringContaining("call client.connect() first"),
    });
  });

  it("the listeners keep a lost connection from ending the process, and leave the user's listeners alone", async () => {
    const { client } = await makeReady();
    const errors: unknown[] = [];
    client.on("error", (error) => errors.push(error));
    await server.kill();
    await vi.waitUntil(() => errors.length >= 3, { timeout: 10_000 });
    client.removeAllListeners("error");
    // The trap: without a listener the same event throws.
    expect(() => client.emit("error", new Error("lost"))).toThrow("lost");
    client.on("error", () => {});
  });
});

const POLLING = { timeoutMs: 30_000 };
const RESOURCES = ["a", "b", "c", "d", "e"];

describe.each(drivers)("when an endpoint of $driver moves", ({ createClient }) => {
  async function connect(port: number) {
    const client = closing(createClient({ RESP: 3, socket: { port } }));
    const node = nodeRedisNode(client);
    await client.connect();
    await answering(node);
    return { client, node };
  }

  it("no lock gets a second holder when the endpoint moves, and every command gets its own reply", async () => {
    await using east = await startForwarder(server);
    await using west = await startForwarder(server);
    const peers = await Promise.all([connect(east.port), connect(east.port)]);
    const held = new Set<string>();
    const wrong: unknown[] = [];
    let rounds = 0;
    let isOver = false;
    const work = peers.flatMap(({ client, node }, peer) => {
      const redlock = new Redlock([node], { ttlMs: 60_000, nodeTimeoutMs: 10_000 });
      return RESOURCES.map(async (resource) => {
        while (!isOver) {
          const value = `${peer} ${rounds++}`;
          await redlock.tryUsing(resource, async () => {
            if (held.has(resource)) wrong.push(`second holder of ${resource}`);
            held.add(resource);
            await client.set(`value of ${resource}`, value);
            const read = await client.get(`value of ${resource}`);
            if (read !== value) wrong.push({ value, read });
            held.delete(resource);
          });
        }
      });
    });
    for (const [from, to] of [
      [east, west],
      [west, east],
      [east, west],
    ] as const) {
      const before = rounds;
      await pollUntil("some rounds", () => rounds > before + 100, POLLING);
      from.announceMove(to.port);
      await pollUntil("all have moved", () => from.connections === 0, POLLING);
    }
    isOver = true;
    await Promise.all(work);
    expect(wrong).toEqual([]);
  });

  it("locks wait for a new endpoint that is not there yet", async () => {
    await using old = await startForwarder(server);
    await using next = await tcpProxy(server);
    const { node } = await connect(old.port);
    await next.refuse();
    old.announceMove(next.port);
    await pause(100);
    await next.listen();
    await pollUntil("it has moved", () => old.connections === 0, POLLING);
    await answering(node);
  });
});

it("an error of a host with several addresses, which has no message, is named by its code", () => {
  const cause = Object.assign(new AggregateError([]), { code: "ECONNREFUSED" });
  const error = notSent("localhost:6379", { isOpen: true }, cause);
  expect(error).toMatchObject({ message: "not connected to localhost:6379: ECONNREFUSED", cause });
});
