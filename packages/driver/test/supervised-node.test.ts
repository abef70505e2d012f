import { type Command, defineNode, type RedisNode, Redlock } from "@redlatch/core";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { supervisedNode } from "../src/index.ts";
import {
  type Attempt,
  createConnection,
  createFailingNode,
  createNode,
  never,
  pass,
  send,
} from "./fake-node.ts";

// The tests with real servers are in tests/core-tests/test/adapters.

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Tries to get a lock, and returns the message of the failure. */
async function readFailure(node: RedisNode): Promise<string> {
  const redlock = new Redlock([node], { waitMs: 0, onNodeListMismatch: "ignore" });
  const result = redlock.acquire("a").catch((error) => error);
  await pass(5_000);
  expect(await result).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  return (await result).message;
}

it("the first command opens a connection, whose send gets the command and only its key", async () => {
  const { node, attempts } = createNode();
  await pass(60_000);
  expect(attempts).toEqual([]);
  expect(await Promise.all([send(node), send(node, ["PTTL", "a"])])).toEqual([1, 1]);
  expect(attempts.map(({ connection }) => connection.send.mock.calls)).toEqual([
    [
      [["GET", "a"], { key: "a" }],
      [["PTTL", "a"], { key: "a" }],
    ],
  ]);
});

it("a node passes its name and options to the core, and is ordered by default", () => {
  const { node } = createNode(undefined, { timeoutMs: 250, minReplicas: 2 });
  expect(node).toMatchObject({ name: "cache", timeoutMs: 250, minReplicas: 2 });
  expect(node).toMatchObject({ ordered: true, atMostOnce: true });
});

it.each([
  ["keyPrefix", { keyPrefix: "shop:" }, "lock:a:line{shop:lock:a}"],
  ["colocate", { colocate: (key: string) => `${key}{7}` }, "lock:a:line{lock:a}{7}"],
])(
  "with %s, a node uses the same line of waiters as one of defineNode",
  async (_, options, line) => {
    const [supervised, defined] = [createConnection(), createConnection()];
    const nodes = [
      supervisedNode("one", () => supervised, options),
      defineNode("two", defined.send, options),
    ];
    await new Redlock(nodes, { onNodeListMismatch: "ignore" }).using("a", () => {});
    for (const { send } of [supervised, defined]) expect(send.mock.calls.flat(2)).toContain(line);
  },
);

it.each(["atMostOnce", "client", "subscribe"])(
  "a node warns that it ignores %s, an option of defineNode",
  (option) => {
    using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    createNode(undefined, { [option]: false });
    expect(warn.mock.calls).toEqual([[expect.stringContaining(`ignores the option ${option}`)]]);
  },
);

it.each(["fencing", "minReplica"])(
  "a node refuses %s, but keyPrefix is one of its own options",
  (name) => {
    expect(() => createNode(undefined, { keyPrefix: "shop:", [name]: 1 })).toThrow(
      `${name} is not an option of an adapter`,
    );
  },
);

it("a node with `ordered: false` is neither ordered nor atMostOnce, and refuses minReplicas", () => {
  const { node } = createNode(undefined, { ordered: false, minReplicas: 0 });
  expect(node).toMatchObject({ ordered: false, atMostOnce: false });
  expect(() => createNode(undefined, { ordered: false, minReplicas: 1 })).toThrow(
    /^minReplicas does not work with `ordered: false`/,
  );
});

it("the signal aborts after ten seconds, and a connection that arrives later is closed unused", async () => {
  const { node, attempts } = createNode(
    ({ connection }) => new Promise((resolve) => setTimeout(resolve, 11_000, connection)),
  );
  send(node);
  await pass(9_999);
  const { signal, connection } = attempts[0] as Attempt;
  expect(signal.aborted).toBe(false);
  await pass(1);
  expect(signal.aborted).toBe(true);
  await pass(1_000);
  expect(connection.close).toHaveBeenCalledOnce();
  expect(connection.send).not.toHaveBeenCalled();
});

it("an attempt that hangs is aborted as soon as a later one has succeeded", async () => {
  const { node, attempts } = createNode(({ connection }) =>
    attempts.length === 1 ? never() : connection,
  );
  const reply = send(node);
  await pass(2_000);
  expect(await reply).toBe(1);
  expect(attempts.map(({ signal }) => signal.aborted)).toEqual([true, false]);
});

it("the signal of an attempt that has succeeded never aborts", async () => {
  const { node, attempts } = createNode();
  await send(node);
  await pass(60_000);
  node.close();
  expect(attempts.map(({ signal }) => signal.aborted)).toEqual([false]);
});

const NO_CONNECTION = "has to return an object with the methods send and close, got";

it.each<[string, (attempt: Attempt) => unknown, string]>([
  ["rejects", () => Promise.reject(new Error("no route")), "no route"],
  ["throws at once", () => JSON.parse("{"), "JSON"],
  ["rejects with a string", () => Promise.reject("no route"), "no route"],
  ["rejects with a plain object", () => Promise.reject({ message: "no route" }), "no route"],
  ["rejects with only a code", () => Promise.reject({ code: "ENOROUTE" }), "ENOROUTE"],
  ["rejects with nothing", () => Promise.reject(), "failed with undefined"],
  ["rejects with a symbol", () => Promise.reject(Symbol("no route")), "no route"],
  ["rejects with a bare object", () => Promise.reject(Object.create(null)), "failed with an"],
  [
    "rejects with a frozen error",
    () => Promise.reject(Object.freeze(Object.assign(new Error("no route"), { command: {} }))),
    "no route",
  ],
  ["hangs", never, "still connecting"],
  ["returns nothing", () => {}, `${NO_CONNECTION} undefined`],
  ["returns null", () => null, `${NO_CONNECTION} null`],
  ["returns a URL", () => "redis://:secret@a", `${NO_CONNECTION} string`],
  ["returns an empty object", () => ({}), `${NO_CONNECTION} one without send and close`],
  ["forgets close", () => ({ send: never }), `${NO_CONNECTION} one without close`],
])("a function that %s causes a failed vote that says so", async (_, open, reason) => {
  const message = await readFailure(createNode(open).node);
  expect(message).toContain(reason);
  expect(message).toContain("cache");
  expect(message).not.toContain("secret");
});

it("a result without send is closed", async () => {
  const { node, attempts } = createNode(({ connection: { close } }) => ({ close }));
  await send(node);
  expect(attempts[0]?.connection.close).toHaveBeenCalledOnce();
});

it("a node recovers from a function that has failed", async () => {
  const { node, attempts } = createNode(({ connection }) => attempts.length > 1 && connection);
  expect(await send(node)).toMatchObject({ code: "NOT_SENT" });
  await pass(100);
  expect(await send(node)).toBe(1);
});

it.each<[string, () => Promise<unknown>, string]>([
  ["throws at once", () => JSON.parse("{"), "JSON"],
  ["rejects with a string", () => Promise.reject("ERR no"), "ERR no"],
  ["rejects with a plain object", () => Promise.reject({ message: "ERR no" }), "ERR no"],
  ["rejects with nothing", () => Promise.reject(), "failed with undefined"],
  ["rejects with a symbol", () => Promise.reject(Symbol("ERR no")), "ERR no"],
  ["rejects with a bare object", () => Promise.reject(Object.create(null)), "failed with an"],
])(
  "a send that %s causes a failed vote that says so, and costs no connection if PING works",
  async (_, fail, reason) => {
    const { node, attempts } = createNode(({ connection }) => ({
      ...connection,
      send: ([name]: Command) => (name === "PING" ? "PONG" : fail()),
    }));
    expect(await readFailure(node)).toContain(reason);
    expect(attempts).toHaveLength(1);
  },
);

it("a script is sent in full after send has rejected with NOSCRIPT as a string", async () => {
  const { node } = createNode(({ connection }) => ({
    ...connection,
    send: async ([name]: Command) => (name === "EVALSHA" ? Promise.reject("NOSCRIPT No") : 1),
  }));
  const redlock = new Redlock([node], { onNodeListMismatch: "ignore" });
  expect(await redlock.using("a", () => "done")).toBe("done");
});

it.each([
  [new Error("read ECONNRESET"), "read ECONNRESET"],
  ["read ECONNRESET", "read ECONNRESET"],
  [true, "the connection was closed unexpectedly"],
  [false, "the connection was closed unexpectedly"],
  [undefined, "the connection was closed unexpectedly"],
])(
  "onClose(%s) rejects the commands in flight, and the next one opens a connection",
  async (cause, reason) => {
    const { node, attempts } = createNode();
    await send(node);
    const { connection, onClose } = attempts[0] as Attempt;
    connection.send.mockImplementation(never);
    const inFlight = send(node);
    onClose(cause);
    expect(await inFlight).toMatchObject({
      message: `not connected to cache: ${reason}`,
      isConnectionLost: true,
    });
    expect(await send(node)).toBe(1);
    expect(connection.send).toHaveBeenCalledTimes(2);
  },
);

it.each([
  "Connection is closed.",
  "Broken pipe (os error 32)",
  "EPIPE broken pipe",
  "TLS connection closed",
  "ERR_STREAM_DESTROYED",
])(
  "without onClose, commands that fail with '%s' share one PING, and lose their connection",
  async (message) => {
    const { node, connection, listSent } = await createFailingNode(message);
    const lost = { message: `not connected to cache: ${message}`, isConnectionLost: true };
    expect(await Promise.all([send(node), send(node)])).toMatchObject([lost, lost]);
    expect(await send(node)).toBe(1);
    expect(listSent()).toEqual(["GET", "GET", "PING"]);
    expect(connection.close).toHaveBeenCalledOnce();
  },
);

it("without onClose, a script with minReplicas also reports its lost connection", async () => {
  const { node } = await createFailingNode("Broken pipe", { minReplicas: 1 });
  expect(await send(node, ["EVAL", "", "1", "a"])).toMatchObject({ isConnectionLost: true });
  expect(await send(node, ["EVAL", "", "1", "a"])).toBe(1);
});

it("without onClose, a connection that was lost while idle fails no command", async () => {
  const { node } = await createFailingNode("Broken pipe");
  await pass(60_000);
  expect(await send(node)).toBe(1);
});

it.each([
  "NOPERM this user has no permissions",
  "-ERR unknown command",
  "Command failed: MISCONF Errors writing to the AOF file",
  // A driver has removed the codes of these.
  "Redis is busy running a script.",
  "User app has no permissions to access the 'a' channel",
  "No permissions to access a channel",
  "Authentication required.",
  // These are the words of Valkey GLIDE.
  "BUSY: Redis is busy running a script.",
  "An error was signalled by the server: - PermissionDenied: this user has no permissions",
])("the server's error '%s' costs neither a PING nor a connection", async (message) => {
  const { node, attempts, listSent } = await createFailingNode(message);
  await send(node);
  await pass(3_000);
  expect(await send(node)).toMatchObject({ message });
  expect(listSent()).toEqual(["GET", "GET"]);
  expect(attempts).toHaveLength(1);
});

it.each(["NOPERM no permissions to run 'ping'", "timed out"])(
  "an unknown error does not end a connection whose PING fails with '%s'",
  async (message) => {
    const { node, connection } = await createFailingNode(message);
    connection.send.mockRejectedValueOnce(new Error("unknown"));
    expect(await send(node)).toMatchObject({ message: "unknown" });
    expect(connection.close).not.toHaveBeenCalled();
  },
);

it("a server that refuses everything in unknown words costs one connection in two seconds", async () => {
  const refuse = () => Promise.reject(new Error("not now"));
  const { node, attempts } = createNode(({ connection }) => ({ ...connection, send: refuse }));
  for (let call = 0; call < 30; call++) await Promise.all([send(node), pass(100)]);
  expect(attempts).toHaveLength(2);
});

it.each([2_000, 60_000])(
  "without onClose, a connection that is lost before its first answer is replaced after a pause of %i ms",
  async (pauseMs) => {
    const { node, attempts } = createNode(({ connection }) => {
      if (attempts.length === 1) connection.send.mockRejectedValue(new Error("Broken pipe"));
      return connection;
    });
    await send(node);
    await pass(pauseMs);
    await send(node);
    expect(await send(node)).toBe(1);
  },
);

it("a PING that hangs holds back the error of a command for only 200 ms", async () => {
  const { node, connection } = await createFailingNode("Broken pipe");
  connection.send.mockImplementation(never).mockRejectedValueOnce(new Error("Broken pipe"));
  const reply = send(node);
  await pass(200);
  expect(await Promise.race([reply, "pending"])).toMatchObject({ message: "Broken pipe" });
  expect(connection.close).not.toHaveBeenCalled();
});

it("a client that refuses commands because its queue is full keeps those in flight", async () => {
  const { node, connection } = await createFailingNode("The queue is full");
  connection.send.mockImplementationOnce(
    () => new Promise((resolve) => setTimeout(resolve, 500, 2)),
  );
  const replies = Promise.all([send(node), send(node)]);
  await pass(500);
  expect(await replies).toMatchObject([2, { message: "The queue is full" }]);
  expect(connection.close).not.toHaveBeenCalled();
});

it("with `ordered: false`, a failing connection stays for two seconds, and until a new one answers", async () => {
  const { node, connection } = await createFailingNode("Broken pipe", { ordered: false });
  await send(node);
  await pass(2_001);
  await send(node);
  expect(connection.close).not.toHaveBeenCalled();
  await pass(200);
  expect(await send(node)).toBe(1);
  expect(connection.close).toHaveBeenCalledOnce();
});

it.each(["Broken pipe", "read ETIMEDOUT"])(
  "without onClose, all subscriptions move to a new connection if one fails with '%s'",
  async (message) => {
    const { node, attempts } = createNode();
    await node.subscribe?.("a", () => {});
    const { connection } = attempts[1] as Attempt;
    connection.subscribe.mockRejectedValue(new Error(message));
    await node.subscribe?.("b", () => {});
    expect(attempts[2]?.connection.subscribe.mock.calls).toEqual([["a"], ["b"]]);
    expect(connection.send).not.toHaveBeenCalled();
    expect(connection.close).toHaveBeenCalledOnce();
  },
);

it("a second onClose neither closes the connection again nor disturbs its successor", async () => {
  const { node, attempts } = createNode();
  await send(node);
  attempts[0]?.onClose();
  await send(node);
  attempts[0]?.onClose();
  await pass(1_000);
  expect(await send(node)).toBe(1);
  expect(attempts.map(({ connection }) => connection.close.mock.calls.length)).toEqual([1, 0]);
});

it("a connection that calls onClose before the function resolves is closed unused", async () => {
  const { node, attempts } = createNode(({ onClose, connection }) => {
    onClose(new Error("hung up"));
    return connection;
  });
  const reply = send(node);
  await pass(1);
  expect(await reply).toMatchObject({ code: "NOT_SENT", cause: { message: "hung up" } });
  expect(attempts[0]?.connection.close).toHaveBeenCalledOnce();
  expect(attempts[0]?.connection.send).not.toHaveBeenCalled();
});

it("onClose ends an attempt whose function hangs", async () => {
  const { node, attempts } = createNode(never);
  const reply = send(node);
  attempts[0]?.onClose(false);
  await pass(1);
  expect(await reply).toMatchObject({ message: expect.stringContaining("closed unexpectedly") });
  expect(attempts[0]?.signal.aborted).toBe(true);
});

it("the function's rejection is the cause if it follows onClose at once", async () => {
  const { node } = createNode(async ({ onClose }) => {
    onClose();
    throw new Error("WRONGPASS invalid username-password pair");
  });
  expect(await readFailure(node)).toContain("WRONGPASS");
});

it.each<[string, () => unknown]>([
  ["forgets its commands", () => {}],
  ["throws", () => JSON.parse("{")],
  ["rejects", () => Promise.reject(new Error("closed already"))],
  ["hangs", never],
])(
  "node.close() rejects the commands in flight, even if the connection's close %s",
  async (_, close) => {
    const { node, attempts } = createNode();
    await send(node);
    const { connection } = attempts[0] as Attempt;
    connection.send.mockImplementation(never);
    connection.close.mockImplementation(close);
    const inFlight = send(node);
    node.close();
    expect(await inFlight).toMatchObject({ message: expect.stringContaining("was closed") });
    // It may have run, so the core has to undo it.
    expect(await inFlight).not.toHaveProperty("code");
    expect(connection.close).toHaveBeenCalledOnce();
  },
);

it("node.close() aborts an attempt, rejects what waits for it, and closes its late connection", async () => {
  const { node, attempts } = createNode(
    ({ connection }) => new Promise((resolve) => setTimeout(resolve, 100, connection)),
  );
  const waiting = [send(node), node.subscribe?.("a", () => {}).catch((error) => error)];
  node.close();
  expect(await Promise.all(waiting)).toMatchObject([{ code: "NOT_SENT" }, { code: "NOT_SENT" }]);
  expect(attempts.map(({ signal }) => signal.aborted)).toEqual([true]);
  await pass(100);
  expect(attempts[0]?.connection.close).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

it("node.close() ends both connections for good, leaves no timer, and may be called twice", async () => {
  const { node, attempts } = createNode();
  const end = await node.subscribe?.("a", () => {});
  node.close();
  node.close();
  await end?.();
  const refused = { code: "NOT_SENT", message: expect.stringContaining("before node.close()") };
  expect(await send(node)).toMatchObject(refused);
  await expect(node.subscribe?.("a", () => {})).rejects.toMatchObject(refused);
  expect(vi.getTimerCount()).toBe(0);
  expect(attempts.map(({ connection }) => connection.close.mock.calls.length)).toEqual([1, 1]);
});

it("subscriptions get a connection of their own, and onMessage calls the listeners of its channel", async () => {
  const { node, attempts } = createNode();
  const [first, second] = [vi.fn(), vi.fn()];
  await Promise.all([node.subscribe?.("a", first), node.subscribe?.("b", second), send(node)]);
  const [commands, subscriptions] = attempts as [Attempt, Attempt];
  subscriptions.onMessage("b");
  expect([first.mock.calls, second.mock.calls]).toEqual([[], [[]]]);
  expect(commands.connection.subscribe).not.toHaveBeenCalled();
  expect(subscriptions.connection.send).not.toHaveBeenCalled();
  expect(attempts).toHaveLength(2);
});

it.each([undefined, null, false])(
  "no further connection is opened if the first one's subscribe is %s",
  async (subscribe) => {
    const { node, attempts } = createNode(({ connection }) => ({ ...connection, subscribe }));
    await expect(node.subscribe?.("a", () => {})).rejects.toThrow("have no method subscribe");
    expect(node.subscribe).toBeUndefined();
    expect(attempts).toHaveLength(1);
  },
);

it("a result that is no connection does not decide whether the node can subscribe", async () => {
  const { node, attempts } = createNode(({ connection }) =>
    attempts.length === 1 ? { send: never } : connection,
  );
  await send(node);
  await pass(100);
  await node.subscribe?.("a", () => {});
  expect(attempts[2]?.connection.subscribe).toHaveBeenCalledWith("a");
});

it.each<[unknown[], ErrorConstructor, string]>([
  [[], TypeError, "takes a name first"],
  [["", never], TypeError, "takes a name first"],
  [[never], TypeError, "takes a name first"],
  [["cache"], TypeError, "node cache: supervisedNode takes a function that opens a connection"],
  [["cache", "redis://:secret@a"], TypeError, "opens a connection, got string"],
  [["cache", never, { ordered: "no" }], TypeError, "ordered must be true or false, got string"],
  [["cache", never, { minReplicas: "1" }], TypeError, "minReplicas must be a whole number"],
  [["cache", never, { minReplicas: -1 }], RangeError, "minReplicas must be a whole number"],
])("supervisedNode refuses the arguments %o", (args, type, message) => {
  const create = () => Reflect.apply(supervisedNode, undefined, args);
  expect(create).toThrow(type);
  expect(create).toThrow(message);
  expect(create).not.toThrow("secret");
});
