import { getEventListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { type Command, type RedisNode, Redlock } from "@redlatch/core";
import {
  freePort,
  outcome,
  type RealServer,
  restServer,
  startForwarder,
  startServers,
  type TcpProxy,
  tcpProxy,
} from "@redlatch/test-servers";
import { upstashNode } from "@redlatch/upstash";
import { Redis as Upstash } from "@upstash/redis";
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import {
  adapters,
  answering,
  asApp,
  clients,
  clientsAndPools,
  collectWarnings,
  newestClients,
  passIdleMinute,
  send,
  startServer,
  stopClock,
} from "./clients.ts";
import { lockOver } from "./masters.ts";
import { countRoundTrips } from "./round-trips.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";
const REFUSED = { code: "NOT_SENT", cause: { code: "ECONNREFUSED" } };
const RAN = { ran: true, value: "done" };
const QUICKLY = { interval: 5 };

let server: RealServer;
let withoutAuth: RealServer;
let withoutSelect: RealServer;
/** Each test has its own, so it counts only that test's connections. */
let proxy: TcpProxy;

async function startWithout(...commands: string[]): Promise<RealServer> {
  const args = commands.flatMap((name) => ["--rename-command", name, `NOT-${name}`]);
  return (await startServers(1, { args })).servers[0] as RealServer;
}

beforeAll(async () => {
  [server, withoutAuth, withoutSelect] = await Promise.all([
    startWithout(),
    startWithout("AUTH", "HELLO"),
    startWithout("SELECT"),
  ]);
  return () => Promise.all([server.stop(), withoutAuth.stop(), withoutSelect.stop()]);
});
beforeEach(async () => {
  await server.resume();
  await server.flush();
  await server.command("ACL", "SETUSER", "app", "reset", "on", ">old", "~*", "&*", "+@all");
  proxy = await tcpProxy(server);
  // Without a listener, ioredis prints its errors.
  const printed = vi.spyOn(console, "error");
  return async () => {
    await proxy.stop();
    const calls = [...printed.mock.calls];
    printed.mockRestore();
    expect(calls).toEqual([]);
  };
});
afterEach(() => void vi.useRealTimers());

const acquireOnce = (node: RedisNode) =>
  outcome(lockOver(node, { waitMs: 0 }).acquire("a"), 30_000);

/** Publishes until the listener has heard something. */
async function expectMessage(channel: string, listener: () => void): Promise<void> {
  const publish = () => server.command("PUBLISH", channel, "").then(() => listener);
  await expect.poll(publish, QUICKLY).toHaveBeenCalled();
}

describe.each(clients)("while $driver connects", ({ connect }) => {
  it("commands wait for the first connection, and keep their order", async () => {
    const node = connect(server.url);
    const replies = await Promise.all([1, 2, 3].map(() => send(node, ["INCR", "n"])));
    expect(replies).toEqual([1, 2, 3]);
  });

  it("a command rejects with the cause at the first refused connection, and later ones start no attempt", async () => {
    stopClock();
    const port = await freePort();
    const node = connect(`redis://127.0.0.1:${port}`);
    expect(await outcome(send(node, ["SET", "a", "1"]))).toMatchObject({
      ...REFUSED,
      message: expect.stringContaining(`not connected to 127.0.0.1:${port}: `),
    });
    using timers = vi.spyOn(globalThis, "setTimeout");
    const later = Array.from({ length: 50 }, () =>
      send(node, ["GET", "a"]).catch((error) => error),
    );
    expect(await Promise.all(later)).toMatchObject(later.map(() => REFUSED));
    expect(timers).not.toHaveBeenCalled();
  });

  it("a command succeeds once a server is there that refused at first, and the rejected ones do not run", async () => {
    await proxy.refuse();
    const node = connect(proxy.url);
    for (const _ of [1, 2]) expect(await outcome(send(node, ["INCR", "n"]))).toMatchObject(REFUSED);
    await Promise.all([proxy.listen(), sleep(150)]);
    expect(await send(node, ["INCR", "n"])).toBe(1);
  });

  it("a server that never greets is reported as still connecting, with advice on nodeTimeoutMs and TLS", async () => {
    proxy.halfOpen();
    // Without a database to select, ioredis 5.0 sends no greeting, and counts as connected.
    const redlock = new Redlock([connect(`${proxy.url}/1`, { timeoutMs: 50 })]);
    expect(await outcome(redlock.acquire("a", { waitMs: 0 }))).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      message: expect.stringMatching(
        /no answer within 50 ms .*raise nodeTimeoutMs\): still connecting\. If it never connects, .*TLS/,
      ),
    });
  });

  it("a server that hangs up because it expects TLS is reported with a question about TLS", async () => {
    await using forwarder = await startForwarder(server, { tls: true });
    expect(await acquireOnce(connect(`redis://127.0.0.1:${forwarder.port}/1`))).toMatchObject({
      message: expect.stringMatching(/not connected to .*\. Do both ends use TLS, or neither\?$/),
    });
  });

  it("a command waits at most ten seconds for a server that never greets, and does not run later", async () => {
    proxy.halfOpen();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const node = connect(proxy.url);
    const sent = send(node, ["INCR", "n"]).catch((error) => error);
    vi.advanceTimersByTime(10_000);
    vi.useRealTimers();
    expect(await outcome(sent)).toMatchObject({
      code: "NOT_SENT",
      message: expect.stringMatching(/^not connected to .*: still connecting.*TLS/),
    });
    await proxy.heal();
    await answering(node);
    expect(await send(node, ["GET", "n"])).toBeNull();
  });

  it("login and database cost one round trip before the first command", async () => {
    // Everything that does not wait for a reply is sent before the first one arrives.
    proxy.delay(300);
    const counter = await countRoundTrips(proxy);
    await send(connect(`${asApp(counter)}/2`), ["SET", "first-key", "1"]);
    expect(counter.before("first-key")).toBe(1);
  });

  it("an error does not contain the password that a server without AUTH repeats", async () => {
    const node = connect(withoutAuth.url.replace("//", "//app:pa55word@"));
    const error = inspect(await outcome(send(node, ["GET", "a"]), 30_000), { depth: 9 });
    expect(error).toContain("unknown command");
    expect(error).not.toContain("pa55word");
  });

  it("commands use the database of the URL", async () => {
    await send(connect(`${server.url}/1`), ["SET", "a", "1"]);
    expect(await server.command("INFO", "keyspace")).toMatch(/^# Keyspace\s+db1:keys=1,\S+\s*$/);
  });

  it("a node gives no vote while its user may not select the database, and one as soon as it may", async () => {
    await server.command("ACL", "SETUSER", "app", "-select");
    const node = connect(`${asApp(server)}/1`);
    expect(await acquireOnce(node)).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      message: expect.stringMatching(/not connected to .*: NOPERM.*select/),
    });
    expect(await server.command("DBSIZE")).toBe(0);
    await server.command("ACL", "SETUSER", "app", "+select");
    expect(await lockOver(node).using("b", { waitMs: 30_000 }, () => "done")).toBe("done");
  });

  it("a node gives no vote if the server does not have the database, or has renamed SELECT", async () => {
    for (const [target, database, reason] of [
      [server, 99, "ERR DB index is out of range"],
      [withoutSelect, 1, "ERR unknown command"],
    ] as const) {
      expect(await acquireOnce(connect(`${target.url}/${database}`))).toMatchObject({
        code: "QUORUM_UNREACHABLE",
        message: expect.stringContaining(reason),
      });
      expect(await target.command("DBSIZE")).toBe(0);
    }
  });
});

describe.each(newestClients)("while commands wait for $driver", ({ connect }) => {
  it("a command whose signal aborts during the wait is never sent", async () => {
    proxy.halfOpen();
    const node = connect(proxy.url);
    const controller = new AbortController();
    const sent = send(node, ["SET", "a", "1"], controller.signal);
    expect(await outcome(sent, 50)).toBe("pending");
    const reason = new Error("no more");
    controller.abort(reason);
    await proxy.heal();
    await expect(sent).rejects.toBe(reason);
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("waiting commands put no listener on the signal, however many they are", async () => {
    const node = connect(server.url);
    const { signal } = new AbortController();
    const sent = [send(node, ["GET", "a"], signal), send(node, ["GET", "b"], signal)];
    expect(getEventListeners(signal, "abort")).toHaveLength(0);
    await Promise.all(sent);
  });

  it("a command does not read the signal once there is a connection, as creating it costs more than the command", async () => {
    const node = connect(server.url);
    await answering(node);
    const options = {
      key: "a",
      get signal(): AbortSignal {
        throw new Error("asked for");
      },
    };
    expect(await node.send(["GET", "a"], options)).toBeNull();
  });

  it("a node is not ready exactly while commands wait for a connection to be opened or checked", async () => {
    const node = connect(server.url);
    const increment = async () => {
      const answers = [send(node, ["INCR", "n"]), send(node, ["INCR", "n"])];
      return [node.notReady, ...(await Promise.all(answers))];
    };
    expect(await increment()).toEqual([expect.stringContaining("connecting"), 1, 2]);
    expect(await increment()).toEqual([undefined, 3, 4]);
    passIdleMinute();
    expect(await increment()).toEqual([expect.stringContaining("idle"), 5, 6]);
  });
});

describe.each(clients)("when a connection of $driver breaks", ({ open }) => {
  /** Also waits for the user's client, so that a fault hits our command and none of its own. */
  async function connected(url = proxy.url): Promise<RedisNode> {
    const { ready, createNode, call } = open(url);
    const node = createNode();
    await ready;
    await answering(node);
    // At its first command, the adapter for node-redis asks the user's connection for its database.
    await call?.("PING");
    return node;
  }

  it("commands fail fast with the cause, do not run later, and succeed after a restart, whatever the client's reconnect delay is", async () => {
    const own = await startServer();
    const node = await connected(own.url);
    await own.kill();
    await expect
      .poll(() => outcome(send(node, ["INCR", "n"]), 20), QUICKLY)
      .toMatchObject({ ...REFUSED, message: expect.stringMatching(/^not connected to .*:\d+: /) });
    await Promise.all([own.restart(), sleep(150)]);
    expect(await send(node, ["INCR", "n"])).toBe(1);
  });

  it("a connection that the server has closed is opened again at once, and commands wait for it", async () => {
    const node = await connected(server.url);
    await server.command("CLIENT", "KILL", "TYPE", "normal");
    // The first command may still leave over the old connection.
    expect(await outcome(send(node, ["SET", "a", "1"]))).not.toMatchObject({ code: "NOT_SENT" });
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

  it("a command in flight rejects at once when the connection drops, and runs at most once", async () => {
    const node = await connected();
    await server.hang();
    const command: Command = ["EVAL", INCREMENT, "1", "n"];
    const sent = outcome(send(node, command));
    await sleep(30);
    proxy.cut();
    const error = await sent;
    expect(error).toMatchObject({
      message: expect.stringContaining("not connected to"),
      cause: expect.any(Error),
    });
    // With the code NOT_SENT, the core would not undo it.
    expect(error).not.toHaveProperty("code");
    // The caller may want to send it again.
    expect(command).toEqual(["EVAL", INCREMENT, "1", "n"]);
    await server.resume();
    await answering(node);
    expect(Number(await send(node, ["GET", "n"]))).toBeLessThanOrEqual(1);
  });

  it("a command that was not written yet when the connection drops rejects, too, and is not written later", async () => {
    const node = await connected();
    proxy.halfOpen();
    // More than fits into the buffers between here and the server.
    const bulk = "x".repeat(1 << 20);
    const filling = Array.from({ length: 30 }, () => outcome(send(node, ["SET", "bulk", bulk])));
    const unwritten = outcome(send(node, ["INCR", "n"]));
    await sleep(50);
    proxy.cut();
    await proxy.heal();
    expect(await unwritten).toMatchObject({ message: expect.stringContaining("not connected") });
    await Promise.all(filling);
    await answering(node);
    expect(await send(node, ["GET", "n"])).toBeNull();
  });

  it("a command whose reply was lost rejects, and has run once", async () => {
    const node = await connected();
    proxy.dropReplies(1);
    expect(await outcome(send(node, ["EVAL", INCREMENT, "1", "n"]))).toBeInstanceOf(Error);
    await answering(node);
    expect(await send(node, ["GET", "n"])).toBe("1");
  });

  it("a command stays pending on a hung server even if its signal aborts, as the core sets the timeout", async () => {
    const node = await connected();
    await server.hang();
    const controller = new AbortController();
    const sent = send(node, ["SET", "a", "1"], controller.signal);
    expect(await outcome(sent, 100)).toBe("pending");
    controller.abort(new Error("no more"));
    expect(await outcome(sent, 100)).toBe("pending");
    await server.resume();
    expect(await sent).toBe("OK");
  });

  it("after a long pause, a silent connection is noticed before the next command is sent", async () => {
    await using forwarder = await startForwarder(server);
    const node = await connected(`redis://127.0.0.1:${forwarder.port}`);
    forwarder.silence();
    passIdleMinute();
    const sent = [send(node, ["INCR", "n"]), send(node, ["INCR", "n"])];
    expect(await outcome(Promise.all(sent))).toEqual([1, 2]);
  });

  it("after a long pause, a connection that the server closes at its next use costs no command", async () => {
    const node = await connected();
    proxy.dropReplies(1);
    passIdleMinute();
    expect(await outcome(send(node, ["INCR", "n"]))).toBe(1);
  });

  it("a subscription is renewed after its connection was lost", async () => {
    const listener = vi.fn();
    await (await connected()).subscribe?.("a", listener);
    await server.command("CLIENT", "KILL", "TYPE", "pubsub");
    await expectMessage("a", listener);
  });
});

it.each([
  ...newestClients.map(({ driver, connect }) => ({ driver, connect, scheme: "redis" })),
  {
    driver: "Upstash",
    connect: (url: string) => upstashNode(new Upstash({ url, token: "token" })),
    scheme: "http",
  },
])(
  "no undo follows an attempt that $driver could not send to a closed port",
  async ({ connect, scheme }) => {
    const node = connect(`${scheme}://127.0.0.1:${await freePort()}`);
    using sent = vi.spyOn(node, "send");
    const redlock = lockOver(node);
    await expect(redlock.tryAcquire("a")).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
    await redlock.close();
    expect(sent.mock.calls.filter(([[name]]) => name.startsWith("EVAL"))).toHaveLength(1);
  },
);

describe.each(clientsAndPools)("when $driver loses its connection unnoticed", ({ connect }) => {
  it("tryUsing runs if its connection was closed and the process has not noticed yet", async () => {
    const redlock = lockOver(connect(proxy.url), { onNodeListMismatch: "ignore" });
    await redlock.using("a", () => {});
    for (let thaw = 0; thaw < 3; thaw++) {
      proxy.cut();
      expect(await redlock.tryUsing("a", () => "done")).toEqual(RAN);
    }
  });

  it("tryUsing runs if the server has set its key and then closed the connection", async () => {
    await server.command("SCRIPT", "FLUSH");
    const redlock = lockOver(connect(proxy.url), { onNodeListMismatch: "ignore" });
    // Nothing is released, so the server has to be sent the script of the undo.
    await redlock.tryAcquire("other");
    proxy.dropReplies(1);
    expect(await redlock.tryUsing("a", () => "done")).toEqual(RAN);
  });
});

it("tryUsing runs over HTTP if the connection was closed before the answer", async () => {
  const rest = await restServer(await startServer());
  onTestFinished(() => rest.stop());
  const node = upstashNode(new Upstash({ url: rest.url, token: rest.token }));
  const redlock = lockOver(node, { onNodeListMismatch: "ignore" });
  await redlock.tryAcquire("other");
  rest.dropReplies(1);
  expect(await redlock.tryUsing("a", () => "done")).toEqual(RAN);
});

describe.each(clients)("under an ACL with $driver", ({ connect }) => {
  it("subscriptions are refused if an ACL denies the channel, and a second attempt opens no connection", async () => {
    await server.command("ACL", "SETUSER", "app", "resetchannels");
    const node = connect(asApp(server));
    const countOpened = async () =>
      Number(/total_connections_received:(\d+)/.exec(String(await server.command("INFO")))?.[1]);
    await expect(node.subscribe?.("a", () => {})).rejects.toThrow("NOPERM");
    const opened = await countOpened();
    await expect(node.subscribe?.("a", () => {})).rejects.toThrow("NOPERM");
    // Each question opens one.
    expect(await countOpened()).toBe(opened + 1);
  });

  it("a subscription ends even if the ACL denies UNSUBSCRIBE, and the others stay until they end", async () => {
    await server.command("ACL", "SETUSER", "app", "-unsubscribe");
    const node = connect(asApp(server));
    const endLast = await node.subscribe?.("stays", () => {});
    const end = await node.subscribe?.("ends", () => {});
    await expect(end?.()).rejects.toThrow("NOPERM");
    await expect.poll(() => server.command("PUBSUB", "CHANNELS")).toEqual(["stays"]);
    await endLast?.();
    await expect.poll(() => server.command("PUBSUB", "CHANNELS")).toEqual([]);
  });
});

describe.each(adapters)("beside the user's client of $driver", ({ driver, open }) => {
  it("commands are sent in the order of their calls, even if a listener to ready sends one", async () => {
    const client = open(server.url);
    const node = client.createNode();
    const append = (letter: string) => send(node, ["APPEND", "a", letter]);
    const sent = [append("1"), append("2")];
    client.events.once("ready", () => sent.push(append("3")));
    await client.ready;
    await Promise.all(sent);
    expect(await send(node, ["GET", "a"])).toBe("123");
  });

  it("a client that was already ready when the node was made is used at once", async () => {
    const client = open(server.url);
    await client.ready;
    expect(await send(client.createNode(), ["SET", "a", "1"])).toBe("OK");
  });

  it("a command does not fail by an attempt to connect that began long before it", async () => {
    proxy.halfOpen();
    const node = open(proxy.url).createNode();
    await expect.poll(() => proxy.connections).toBe(2);
    passIdleMinute();
    const sent = outcome(send(node, ["INCR", "n"]), 10_000);
    proxy.cut();
    await proxy.heal();
    expect(await sent).toBe(1);
  });

  it("a client has one set of listeners, however many nodes and commands there are", async () => {
    const { ready, events, createNode } = open(server.url);
    await ready;
    const count = () => ["ready", "error", "end"].map((event) => events.listenerCount(event));
    const before = count();
    for (let i = 0; i < 50; i++) await send(createNode(), ["GET", "a"]);
    // With node-redis, the check of the database also listens for "ready".
    const added = [driver.startsWith("node-redis") ? 2 : 1, 1, 1];
    expect(count().map((listeners, index) => listeners - before[index]!)).toEqual(added);
  });

  it("subscriptions share one connection, even if several nodes were made of the client", async () => {
    const client = open(proxy.url);
    const nodes = Array.from({ length: 20 }, () => client.createNode());
    await Promise.all([client.ready, answering(nodes[0]!)]);
    const before = proxy.connections;
    await Promise.all(nodes.map((node) => node.subscribe?.("a", () => {})));
    expect(proxy.connections).toBe(before + 1);
  });

  it("a closed client has no connections and refuses at once, and connect() brings back commands and subscriptions", async () => {
    const client = open(proxy.url);
    const node = client.createNode();
    const listener = vi.fn();
    await Promise.all([client.ready, answering(node), node.subscribe?.("a", listener)]);
    await client.close();
    const refused = { code: "NOT_SENT", message: expect.stringContaining("call client.connect()") };
    expect(await outcome(send(node, ["GET", "a"]), 20)).toMatchObject(refused);
    await expect(node.subscribe?.("b", () => {})).rejects.toMatchObject(refused);
    await expect.poll(() => proxy.connections, QUICKLY).toBe(0);
    await client.reopen();
    expect(await send(node, ["GET", "a"])).toBeNull();
    await expectMessage("a", listener);
  });

  it("a hot reload goes on with the connection that is open", async () => {
    const client = open(server.url);
    const id = await send(client.createNode(), ["CLIENT", "ID"]);
    vi.resetModules();
    expect(await send(await client.importNode(), ["CLIENT", "ID"])).toBe(id);
  });
});

it("two copies of the package print a warning once", async () => {
  const warnings = collectWarnings();
  for (let copy = 0; copy < 2; copy++) {
    vi.resetModules();
    const { supervisedNode } = await import("@redlatch/driver");
    supervisedNode("cache", vi.fn(), { client: {} } as never);
  }
  expect(warnings).toEqual([expect.stringContaining("ignores the option client")]);
});
