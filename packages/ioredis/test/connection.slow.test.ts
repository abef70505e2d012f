import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import { Redlock } from "@redlatch/core";
import {
  type Forwarder,
  freePort,
  lazy,
  outcome,
  pollUntil,
  type RealServer,
  type ServerPool,
  startForwarder,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, send, soon, stopClock } from "./drivers.ts";

let pool: ServerPool;
let server: RealServer;
const printed = vi.spyOn(console, "error").mockImplementation(() => {});

beforeAll(async () => {
  pool = await startServers(1);
  server = pool.servers[0]!;
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  printed.mockClear();
  if (server.alive) await server.resume();
  else await server.restart();
  await server.flush();
});
afterEach(() => expect(printed).not.toHaveBeenCalled());

describe.each(drivers)("$driver before its first ready", ({ Redis }) => {
  it("a lazy client is connected once for many commands", async () => {
    const client = closing(new Redis(server.port, { lazyConnect: true }));
    const connect = vi.spyOn(client, "connect");
    const node = ioredisNode(client);
    expect(client.status).toBe("wait");
    const replies = await Promise.all(["a", "b", "c"].map((key) => send(node, ["INCR", key])));
    expect(replies).toEqual([1, 1, 1]);
    expect(connect).toHaveBeenCalledTimes(1);
  });

  it("a Proxy that does not bind methods leaves a lazy client able to connect, and its listeners in place", async () => {
    const client = closing(new Redis(server.port, { lazyConnect: true }));
    const node = ioredisNode(lazy(() => client, false));
    const onEnd = vi.fn();
    client.on("end", onEnd);
    expect(await send(node, ["INCR", "n"])).toBe(1);
    expect(await client.get("n")).toBe("1");
    client.disconnect();
    await expect.poll(() => onEnd).toHaveBeenCalled();
  });

  it("a lazy client is not connected before there is a command", async () => {
    const client = closing(new Redis(server.port, { lazyConnect: true }));
    ioredisNode(client);
    await new Promise((resolve) => setImmediate(resolve));
    expect(client.status).toBe("wait");
  });

  it("a command of a lazy client rejects with the cause at the first refused connection", async () => {
    stopClock();
    const port = await freePort();
    const client = closing(new Redis(port, "127.0.0.1", { lazyConnect: true }));
    const node = ioredisNode(client);
    const error = await outcome(send(node, ["SET", "a", "1"]));
    expect(error).toMatchObject({
      message: expect.stringContaining(`not connected to 127.0.0.1:${port}: `),
      cause: { code: "ECONNREFUSED" },
    });
    // Later ones do not wait for the attempts that follow.
    const again = await outcome(send(node, ["SET", "a", "1"]), 20);
    expect(again).toMatchObject({ cause: { code: "ECONNREFUSED" } });
  });

  it("a command that waits after a TLS handshake has timed out is reported with a question about TLS", async () => {
    await server.hang();
    const node = ioredisNode(closing(new Redis(server.port, { tls: {}, connectTimeout: 100 })));
    const readReason = () => {
      send(node, ["GET", "a"]).catch(() => {});
      return node.notReady;
    };
    await expect.poll(readReason).toMatch(/ETIMEDOUT.*TLS/);
  });

  it.each([{ enableReadyCheck: true }, { enableReadyCheck: false, disableClientInfo: true }])(
    "a refused SELECT, which ioredis itself would ignore, fails the connection with advice: %o",
    async (options) => {
      await server.command("ACL", "SETUSER", "app", "on", ">pw", "~*", "+@all", "-select");
      for (const [url, reason] of [
        [`redis://app:pw@127.0.0.1:${server.port}/1`, "/1: NOPERM.*select"],
        [`${server.url}/99`, "/99: ERR DB index is out of range"],
      ] as const) {
        const sent = send(ioredisNode(closing(new Redis(url, options))), ["SET", "a", "1"]);
        await expect(sent).rejects.toThrow(RegExp(`${reason}.*: locks would be in database 0`));
      }
      expect(await server.command("DBSIZE")).toBe(0);
    },
  );

  it("a command stops waiting when the client is disconnected", async () => {
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    const sent = outcome(send(node, ["SET", "a", "1"]));
    client.disconnect();
    expect(await sent).toMatchObject({ message: expect.stringContaining(": ") });
  });

  it("a command whose signal has aborted before rejects at once with the reason, and does not connect", async () => {
    const client = closing(new Redis(server.port, { lazyConnect: true }));
    const node = ioredisNode(client);
    const reason = new Error("too late");
    expect(await outcome(send(node, ["SET", "a", "1"], AbortSignal.abort(reason)), 20)).toBe(
      reason,
    );
    expect(client.status).toBe("wait");
    expect(await send(node, ["GET", "a"])).toBeNull();
  });
});

describe.each(drivers)("a lost connection of $driver", ({ Redis }) => {
  it("locks go on working while only the user's own connection is renewed", async () => {
    const client = closing(new Redis(server.port, { retryStrategy: () => 60_000 }));
    const node = ioredisNode(client);
    await send(node, ["GET", "a"]);
    const reconnecting = once(client, "reconnecting");
    client.disconnect(true);
    await reconnecting;
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

  it("a connection ends soon after the client is disconnected from a server that hangs", async () => {
    const client = closing(new Redis(server.port, soon));
    const node = ioredisNode(client);
    await send(node, ["GET", "a"]);
    await server.hang();
    const sent = outcome(send(node, ["SET", "a", "1"]), 5_000);
    client.disconnect();
    expect(await sent).toBeInstanceOf(Error);
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toMatchObject({ code: "NOT_SENT" });
  });

  it("a command fails fast if the client was already reconnecting when the node was made", async () => {
    stopClock();
    const port = await freePort();
    const client = closing(new Redis(port, { retryStrategy: () => 60_000 }));
    client.on("error", () => {});
    await vi.waitUntil(() => client.status === "reconnecting", { timeout: 10_000 });
    const node = ioredisNode(client);
    const refused = { cause: { code: "ECONNREFUSED" } };
    expect(await outcome(send(node, ["GET", "a"]))).toMatchObject(refused);
    // Only the first one waits for an attempt.
    expect(await outcome(send(node, ["GET", "a"]), 20)).toMatchObject(refused);
  });
});

describe.each(drivers)("a connection of $driver for locks", ({ Redis }) => {
  it("the connection for locks leaves no timer behind once it is open", async () => {
    // The clients of earlier tests may still start timers while they disconnect.
    const isOwn = new AsyncLocalStorage<boolean>();
    const started: unknown[] = [];
    const setTimer = setTimeout;
    vi.spyOn(globalThis, "setTimeout").mockImplementation((...args) => {
      const timer = setTimer(...args);
      if (isOwn.getStore()) started.push(timer);
      return timer;
    });
    const clearTimer = vi.spyOn(globalThis, "clearTimeout");
    try {
      await isOwn.run(true, () => send(ioredisNode(closing(new Redis(server.port))), ["PING"]));
      expect(started.length).toBeGreaterThan(0);
      expect(clearTimer.mock.calls.map(([timer]) => timer)).toEqual(
        expect.arrayContaining(started),
      );
    } finally {
      vi.restoreAllMocks();
    }
  });
});

describe.each(drivers)("the listeners on $driver", ({ Redis }) => {
  it("the listeners keep ioredis from flooding the console, and leave the user's listeners alone", async () => {
    const port = await freePort();
    const client = closing(new Redis(port, "127.0.0.1", { retryStrategy: () => 5 }));
    ioredisNode(client);
    const errors: unknown[] = [];
    client.on("error", (error) => errors.push(error));
    await vi.waitUntil(() => errors.length >= 5, { timeout: 10_000 });
    expect(errors[0]).toMatchObject({ code: "ECONNREFUSED" });
    expect(printed).not.toHaveBeenCalled();
  });
});

describe.each(drivers)("subscriptions over $driver", ({ Redis }) => {
  it.each([
    { keyPrefix: "app:" },
    { enableOfflineQueue: false },
    { autoResubscribe: false },
    { retryStrategy: () => null },
  ])(
    "a subscription hears the plain name of its channel, also after a loss, whatever the client's options say: %o",
    async (options) => {
      const node = ioredisNode(closing(new Redis(server.url, options)));
      const heard = vi.fn();
      const end = await node.subscribe?.("lock:a", heard);
      const publish = () => server.command("PUBLISH", "lock:a", "").then(() => heard);
      await publish();
      await expect.poll(() => heard).toHaveBeenCalledOnce();
      await server.command("CLIENT", "KILL", "TYPE", "pubsub");
      heard.mockClear();
      await expect.poll(publish).toHaveBeenCalled();
      await end?.();
    },
  );
});

const MOVES = 6;
const ROUNDS_BETWEEN = 200;
const RESOURCES = Array.from({ length: 10 }, (_, index) => `resource ${index}`);

it("a planned move of the endpoint lets in no second holder and mixes up no replies", async () => {
  const endpoints: Forwarder[] = [await startForwarder(server), await startForwarder(server)];
  const clients = [0, 1].map(() => closing(new Redis(endpoints[0]!.port, "127.0.0.1")));
  const redlocks = clients.map(
    (client) => new Redlock([ioredisNode(client)], { ttlMs: 60_000, nodeTimeoutMs: 10_000 }),
  );
  // A connection that is not ready yet does not move.
  for (const redlock of redlocks) await redlock.using("ready", () => {});

  const wrong: unknown[] = [];
  const inside = new Set<string>();
  let rounds = 0;
  let isStopped = false;
  const work = clients.flatMap((client, index) =>
    RESOURCES.map(async (resource) => {
      const key = `${resource} of ${index}`;
      while (!isStopped) {
        const value = String(rounds++);
        await redlocks[index]!.tryUsing(resource, async () => {
          if (inside.has(resource)) wrong.push(`a second holder of ${resource}`);
          inside.add(resource);
          await client.set(key, value);
          inside.delete(resource);
          const read = await client.get(key);
          if (read !== value) wrong.push({ key, value, read });
        });
      }
    }),
  );
  // Before 6.1 ioredis stays where it is.
  const follows = "maintNotifications" in clients[0]!.options;
  for (let move = 0; move < (follows ? MOVES : 1); move++) {
    const [from, to] = [endpoints[move % 2]!, endpoints[(move + 1) % 2]!];
    const before = rounds;
    await pollUntil("some rounds", () => rounds - before > ROUNDS_BETWEEN, { timeoutMs: 30_000 });
    from.announceMove(to.port);
    const isOver = () => (follows ? from.connections === 0 : rounds > before + 2 * ROUNDS_BETWEEN);
    await pollUntil("all have moved", isOver, { timeoutMs: 30_000 });
  }
  isStopped = true;
  await Promise.all(work);
  expect(wrong).toEqual([]);
  for (const client of clients) client.disconnect();
  await Promise.all(endpoints.map((endpoint) => endpoint.stop()));
});
