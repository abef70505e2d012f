import { getEventListeners, once } from "node:events";
import {
  freePort,
  lazy,
  outcome,
  PRE_SHARED_KEY,
  type RealServer,
  type ServerPool,
  startForwarder,
  startServers,
} from "@redlatch/test-servers";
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
  it("a command waits for the connection of a new client", async () => {
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    expect(client.status).toBe("connecting");
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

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

  it("commands are sent in the order of their calls, even if a listener to ready sends one", async () => {
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    const append = (letter: string) => send(node, ["APPEND", "a", letter]);
    const sent = [append("1"), append("2")];
    client.once("ready", () => sent.push(append("3")));
    await once(client, "ready");
    await Promise.all(sent);
    expect(await send(node, ["GET", "a"])).toBe("123");
  });

  it("a lazy client is not connected before there is a command", async () => {
    const client = closing(new Redis(server.port, { lazyConnect: true }));
    ioredisNode(client);
    await new Promise((resolve) => setImmediate(resolve));
    expect(client.status).toBe("wait");
  });

  it.each([{ lazyConnect: true }, { lazyConnect: false }])(
    "a command rejects with the cause at the first refused connection: %o",
    async (options) => {
      stopClock();
      const port = await freePort();
      const client = closing(new Redis(port, "127.0.0.1", options));
      const node = ioredisNode(client);
      const error = await outcome(send(node, ["SET", "a", "1"]));
      expect(error).toMatchObject({
        message: expect.stringContaining(`not connected to 127.0.0.1:${port}: `),
        cause: { code: "ECONNREFUSED" },
      });
      // Later ones do not wait for the attempts that follow.
      const again = await outcome(send(node, ["SET", "a", "1"]), 20);
      expect(again).toMatchObject({ cause: { code: "ECONNREFUSED" } });
    },
  );

  it("a command succeeds once a server is there that refused at first", async () => {
    await server.kill();
    const client = closing(new Redis(server.port, soon));
    const node = ioredisNode(client);
    expect(await outcome(send(node, ["GET", "a"]))).toBeInstanceOf(Error);
    await server.restart();
    await vi.waitUntil(() => client.status === "ready", { timeout: 10_000 });
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

  it("a command stops waiting when the client is disconnected", async () => {
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    const sent = outcome(send(node, ["SET", "a", "1"]));
    client.disconnect();
    expect(await sent).toMatchObject({ message: expect.stringContaining(": ") });
  });

  it("a command whose signal aborted during the wait is never sent", async () => {
    await server.hang();
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    const controller = new AbortController();
    const sent = send(node, ["SET", "a", "1"], controller.signal);
    expect(await outcome(sent, 100)).toBe("pending");
    const reason = new Error("no more");
    controller.abort(reason);
    await server.resume();
    await expect(sent).rejects.toBe(reason);
    await vi.waitUntil(() => client.status === "ready", { timeout: 10_000 });
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("waiting commands put no listener on the signal, however many they are", async () => {
    const client = closing(new Redis(server.port));
    const { signal } = new AbortController();
    const node = ioredisNode(client);
    const sent = [send(node, ["GET", "a"], signal), send(node, ["GET", "b"], signal)];
    expect(getEventListeners(signal, "abort")).toHaveLength(0);
    await Promise.all(sent);
  });

  it("a command waits at most ten seconds for a server that accepts and never greets", async () => {
    await server.hang();
    const client = closing(new Redis(server.port));
    // The attempt to connect begins with the node.
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    const node = ioredisNode(client);
    try {
      const sent = send(node, ["GET", "a"]);
      const refused = expect(sent).rejects.toMatchObject({ code: "NOT_SENT" });
      await vi.advanceTimersByTimeAsync(10_000);
      await refused;
    } finally {
      vi.useRealTimers();
      await server.resume();
    }
    expect(await outcome(send(node, ["GET", "a"]))).not.toBe("pending");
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

  it("a command does not read the signal while the client is connected, as creating it costs more than the command", async () => {
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    await send(node, ["PING"]);
    const options = {
      key: "a",
      get signal(): AbortSignal {
        throw new Error("asked for");
      },
    };
    expect(await node.send(["GET", "a"], options)).toBeNull();
  });
});

describe.each(drivers)("a lost connection of $driver", ({ Redis }) => {
  it("a command fails fast with status and cause after the connection was lost, and succeeds after a restart", async () => {
    const client = closing(new Redis(server.port, soon));
    const node = ioredisNode(client);
    await send(node, ["SET", "a", "1"]);
    await server.kill();
    await vi.waitUntil(() => client.status !== "ready", { timeout: 10_000 });
    await vi.waitFor(async () => {
      const error = await outcome(send(node, ["GET", "a"]), 20);
      expect(error).toMatchObject({
        message: expect.stringMatching(/^not connected to localhost:\d+: /),
        cause: { code: "ECONNREFUSED" },
      });
    }, 10_000);
    await server.restart();
    await vi.waitUntil(() => client.status === "ready", { timeout: 10_000 });
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("a rejected command is not executed later", async () => {
    const client = closing(new Redis(server.port, soon));
    const node = ioredisNode(client);
    await send(node, ["GET", "a"]);
    await server.kill();
    await vi.waitUntil(() => client.status === "reconnecting", { timeout: 10_000 });
    expect(await outcome(send(node, ["SET", "a", "1"]))).toBeInstanceOf(Error);
    await server.restart();
    await vi.waitUntil(() => client.status === "ready", { timeout: 10_000 });
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("is made again at once when the server has closed it, and the command waits for it", async () => {
    const client = closing(new Redis(server.port, { retryStrategy: () => 60_000 }));
    const node = ioredisNode(client);
    await send(node, ["GET", "a"]);
    await server.command("CLIENT", "KILL", "TYPE", "normal");
    await vi.waitUntil(() => client.status === "reconnecting", { timeout: 10_000 });
    // The first command may still leave over the old connection.
    expect(await outcome(send(node, ["SET", "a", "1"]))).not.toMatchObject({ code: "NOT_SENT" });
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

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

  it("a command fails fast after the client was ended, and succeeds again after connect()", async () => {
    const client = closing(new Redis(server.port));
    const node = ioredisNode(client);
    await send(node, ["GET", "a"]);
    client.disconnect();
    await vi.waitUntil(() => client.status === "end", { timeout: 10_000 });
    expect(await outcome(send(node, ["GET", "a"]), 20)).toMatchObject({
      message: expect.stringContaining(": "),
    });
    await client.connect();
    expect(await send(node, ["GET", "a"])).toBeNull();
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

  it("refused commands leave no timers behind", async () => {
    stopClock();
    const port = await freePort();
    const client = closing(new Redis(port, "127.0.0.1", { retryStrategy: () => 60_000 }));
    const node = ioredisNode(client);
    await outcome(send(node, ["GET", "a"]));
    const timers = vi.spyOn(globalThis, "setTimeout");
    const sent = Array.from({ length: 50 }, () => send(node, ["GET", "a"]));
    await Promise.allSettled(sent);
    expect(timers).not.toHaveBeenCalled();
    timers.mockRestore();
  });

  it("a client that was already ready when the node was made is used at once", async () => {
    const client = closing(new Redis(server.port));
    await once(client, "ready");
    expect(await send(ioredisNode(client), ["SET", "a", "1"])).toBe("OK");
  });
});

describe.each(drivers)("a connection of $driver for locks", ({ Redis }) => {
  it("the connection for locks uses TLS if the client does", async () => {
    await using path = await startForwarder(server, { tls: true });
    const client = closing(new Redis({ port: path.port, tls: PRE_SHARED_KEY }));
    const node = ioredisNode(client);
    const keys = Array.from({ length: 50 }, (_, index) => `key ${index}`);
    // Twice, as those of the second time leave together.
    for (const count of [1, 2]) {
      const sent = keys.map((key) => send(node, ["INCR", key]));
      expect(new Set(await Promise.all(sent))).toEqual(new Set([count]));
    }
  });

  it("the connection for locks leaves no timer behind once it is open", async () => {
    const setTimer = vi.spyOn(globalThis, "setTimeout");
    const clearTimer = vi.spyOn(globalThis, "clearTimeout");
    try {
      const node = ioredisNode(closing(new Redis(server.port)));
      await send(node, ["PING"]);
      const started = setTimer.mock.results.map(({ value }) => value);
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
  it("a client has one set of listeners, however many nodes and commands there are", async () => {
    const client = closing(new Redis(server.port));
    await once(client, "ready");
    const counts = () => ["ready", "error", "end"].map((event) => client.listenerCount(event));
    const before = counts();
    for (let i = 0; i < 50; i++) await send(ioredisNode(client), ["GET", "a"]);
    const added = counts().map((count, i) => count - before[i]!);
    expect(added).toEqual([1, 1, 1]);
  });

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
