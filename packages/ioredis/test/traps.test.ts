import { once } from "node:events";
import { outcome, type RealServer, type ServerPool, startServers } from "@redlatch/test-servers";
import type { RedisOptions } from "ioredis";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, getLockDriver, send, soon } from "./drivers.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";
const LOOK = "return redis.call('GET', KEYS[1]) or ''";
const WHO = "return KEYS[1]";

let pool: ServerPool;
let server: RealServer;

beforeAll(async () => {
  pool = await startServers(1);
  server = pool.servers[0]!;
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  await server.resume();
  await server.flush();
});

describe.each(drivers)("$driver", ({ Redis, resp3 }) => {
  async function connect(options: Omit<RedisOptions, "replyMapping"> = {}) {
    const client = closing(new Redis(server.port, { ...soon, ...options }));
    await once(client, "ready");
    return { client, lockClient: await getLockDriver(client), node: ioredisNode(client) };
  }

  /** Hangs the server, lets a command be written, cuts the connection, and lets the server go on. */
  async function cutInFlight(client: InstanceType<typeof Redis>, command: () => Promise<unknown>) {
    await server.hang();
    const sent = outcome(command());
    await new Promise((resolve) => setTimeout(resolve, 30));
    client.stream.destroy();
    // ioredis by itself would keep it until the server answers.
    const rejected = await outcome(sent, 2_000);
    await new Promise((resolve) => setTimeout(resolve, 100));
    await server.resume();
    return rejected;
  }

  it("ioredis by itself would run a command twice if the connection drops while it is in flight (the trap)", async () => {
    const { client } = await connect();
    await cutInFlight(client, () => client.incr("n"));
    await vi.waitFor(async () => expect(await client.get("n")).toBe("2"), 10_000);
  });

  it.each([
    { autoResendUnfulfilledCommands: false },
    { enableAutoPipelining: true },
    { enableAutoPipelining: true, autoResendUnfulfilledCommands: false },
  ])(
    "a command in flight rejects at once when the connection drops, and runs at most once: %o",
    async (options) => {
      const { lockClient, node } = await connect(options);
      const error = await cutInFlight(lockClient, () => send(node, ["EVAL", INCREMENT, "1", "n"]));
      expect(error).toMatchObject({ message: expect.stringContaining("not connected to") });
      expect(await send(node, ["EVAL", INCREMENT, "1", "m"])).toBe(1);
      expect(Number(await send(node, ["GET", "n"]))).toBeLessThanOrEqual(1);
    },
  );

  it("the user's own commands and pipelines are still sent again when the connection drops", async () => {
    const { client, lockClient, node } = await connect();
    await server.hang();
    const before = client.incr("a");
    const ours = outcome(send(node, ["INCR", "n"]));
    const pipeline = client.pipeline().incr("b").incr("b").exec();
    await new Promise((resolve) => setTimeout(resolve, 30));
    client.stream.destroy();
    lockClient.stream.destroy();
    expect(await ours).toBeInstanceOf(Error);
    await server.resume();
    expect(await before).toBeGreaterThan(0);
    expect(await pipeline).toHaveLength(2);
  });

  it("a command stays pending on a hung server even if the client has a commandTimeout", async () => {
    const { node } = await connect({ commandTimeout: 50 });
    await server.hang();
    const sent = send(node, ["SET", "a", "1"]);
    expect(await outcome(sent, 200)).toBe("pending");
    await server.resume();
    expect(await sent).toBe("OK");
  });

  it("every command is written to a hung server, instead of waiting behind an automatic pipeline", async () => {
    const { lockClient, node } = await connect({ enableAutoPipelining: true });
    await server.hang();
    const first = send(node, ["INCR", "n"]);
    await new Promise((resolve) => setTimeout(resolve, 30));
    const second = send(node, ["INCR", "n"]);
    await new Promise((resolve) => setTimeout(resolve, 30));
    expect(lockClient.autoPipelineQueueSize).toBe(0);
    await server.resume();
    expect(await Promise.all([first, second])).toEqual([1, 2]);
  });

  it.each([{ enableAutoPipelining: false }, { enableAutoPipelining: true }])(
    "each command gets its own reply or error: %o",
    async (options) => {
      const { node } = await connect(options);
      const results = await Promise.allSettled([
        send(node, ["EVAL", INCREMENT, "1", "n"]),
        send(node, ["EVALSHA", "0".repeat(40), "1", "n"]),
        send(node, ["GET", "n"]),
        send(node, ["EVAL", LOOK, "1", "free"]),
      ]);
      expect(results[0]).toEqual({ status: "fulfilled", value: 1 });
      expect(results[1]).toMatchObject({ reason: { message: expect.stringMatching(/^NOSCRIPT/) } });
      expect(results[2]).toEqual({ status: "fulfilled", value: "1" });
      expect(results[3]).toEqual({ status: "fulfilled", value: "" });
    },
  );

  describe("with several commands in one tick", () => {
    const several = ["a", "b", "c"];

    /** Counts how often the socket is given something to send. */
    const countWrites = (client: InstanceType<typeof Redis>) => {
      const calls = [vi.spyOn(client.stream, "_write"), vi.spyOn(client.stream, "_writev")];
      return () => calls.reduce((sum, { mock }) => sum + mock.calls.length, 0);
    };

    it("several commands in one tick are written as one from the second time on, and a single one at once", async () => {
      const { lockClient, node } = await connect();
      const count = countWrites(lockClient);
      const writes = async (keys: string[]) => {
        const before = count();
        const sent = keys.map((key) => send(node, ["INCR", key]));
        const atOnce = count() - before;
        await Promise.all(sent);
        return { atOnce, all: count() - before };
      };
      expect(await writes(["a"])).toEqual({ atOnce: 1, all: 1 });
      expect(await writes(several)).toEqual({ atOnce: 1, all: 2 });
      expect(await writes(several)).toEqual({ atOnce: 0, all: 1 });
      expect(await writes(["a"])).toEqual({ atOnce: 0, all: 1 });
      expect(await writes(["a"])).toEqual({ atOnce: 1, all: 1 });
    });

    it("several commands in one tick are written 32 at a time, so that the server begins while the others are being made", async () => {
      const { lockClient, node } = await connect();
      await Promise.all(several.map((key) => send(node, ["INCR", key])));
      const count = countWrites(lockClient);
      const sent = Array.from({ length: 70 }, () => send(node, ["INCR", "n"]));
      expect(count()).toBe(2);
      expect(await Promise.all(sent)).toEqual(sent.map((_, index) => index + 1));
      expect(count()).toBe(3);
    });

    it("the subscriptions of one tick share their writes, and so do their ends", async () => {
      const { client, node } = await connect();
      const duplicate = vi.spyOn(client, "duplicate");
      await node.subscribe!("first", () => {});
      const count = countWrites(duplicate.mock.results.at(-1)?.value);
      const channels = Array.from({ length: 30 }, (_, index) => `channel:${index}`);
      const ends = await Promise.all(channels.map((name) => node.subscribe!(name, () => {})));
      await Promise.all(ends.map((end) => end()));
      expect(count()).toBeLessThanOrEqual(4);
      expect(await server.command("PUBSUB", "CHANNELS")).toEqual(["first"]);
    });

    it("several commands in one tick are written one by one if the socket cannot hold them back", async () => {
      const { lockClient, node } = await connect();
      Object.assign(lockClient.stream, { cork: undefined, uncork: undefined });
      const count = countWrites(lockClient);
      for (const reply of [1, 2]) {
        const sent = several.map((key) => send(node, ["INCR", key]));
        expect(await Promise.all(sent)).toEqual([reply, reply, reply]);
      }
      expect(count()).toBe(2 * several.length);
    });

    it("several commands in one tick get their own replies, with the user's commands among them", async () => {
      const { client, node } = await connect();
      const answers = await Promise.all(
        several.flatMap((key) => [send(node, ["EVAL", WHO, "1", key]), client.echo(`my ${key}`)]),
      );
      expect(answers).toEqual(["a", "my a", "b", "my b", "c", "my c"]);
    });
  });

  it("the keys of every command get the client's keyPrefix, also if the command is in lower case", async () => {
    const { node } = await connect({ keyPrefix: "app:" });
    expect(await send(node, ["EVAL", WHO, "1", "a"])).toBe("app:a");
    const sha = String(await server.command("SCRIPT", "LOAD", WHO));
    expect(await send(node, ["EVALSHA", sha, "1", "a"])).toBe("app:a");
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
    expect(await server.command("GET", "app:a")).toBe("1");
    expect(await send(node, ["get", "a"])).toBe("1");
    expect(await send(node, ["DEL", "a"])).toBe(1);
    expect(await server.command("DBSIZE")).toBe(0);
  });

  it("a command is not repeated, whatever the client's reconnectOnError says", async () => {
    const { node } = await connect({ reconnectOnError: () => 2 });
    const fail = `redis.call('INCR', KEYS[1]) return redis.error_reply('READONLY for once')`;
    expect(await outcome(send(node, ["EVAL", fail, "1", "n"]))).toBeInstanceOf(Error);
    await vi.waitFor(async () => expect(await send(node, ["GET", "n"])).toBe("1"), 10_000);
  });

  it("numbers arrive as strings with stringNumbers, for the core to normalise", async () => {
    const { node } = await connect({ stringNumbers: true });
    expect(await send(node, ["EVAL", INCREMENT, "1", "n"])).toBe("1");
  });

  it("commands work without an offline queue, from the first one on", async () => {
    const client = closing(new Redis(server.port, { enableOfflineQueue: false }));
    expect(await send(ioredisNode(client), ["SET", "a", "1"])).toBe("OK");
  });

  it("commands work while the client subscribes over RESP2, waits or is in a transaction", async () => {
    const { client, node } = await connect(resp3 ? { protocol: 2 } : {});
    const blocked = client.blpop("list", 0);
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
    await server.command("RPUSH", "list", "end");
    await blocked;
    await client.multi({ pipeline: false });
    expect(await send(node, ["GET", "a"])).toBe("1");
    await client.discard();
    await client.subscribe("news");
    expect(await send(node, ["GET", "a"])).toBe("1");
  });

  it("the adapter never uses quit(), and leaves the client as open as it was", async () => {
    const { client, node } = await connect();
    const quit = vi.spyOn(client, "quit");
    await send(node, ["GET", "a"]);
    expect(quit).not.toHaveBeenCalled();
    expect(client.status).toBe("ready");
    expect(await client.incr("n")).toBe(1);
    expect(client.options.enableAutoPipelining).toBe(false);
  });
});
