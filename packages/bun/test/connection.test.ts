import { expect, it, vi } from "vitest";
import { bunNode } from "../src/index.ts";
import { pass, send, stubBun, useFakeBun } from "./fake-bun.ts";

useFakeBun();

const CACHE = "redis://cache.invalid:7000";
const SCRIPT = ["EVALSHA", ["sha", "1", "a"]];

const never = () => new Promise<never>(() => {});

/** Creates a node with a subscription to the channel "a", and returns the client that has it. */
async function createSubscribed() {
  const clients = stubBun();
  const node = bunNode(CACHE);
  const listener = vi.fn();
  const end = await node.subscribe!("a", listener);
  return { node, clients, client: clients[1]!, listener, end };
}

it.each([CACHE, `${CACHE}/0`, "redis+unix:///run/redis.sock"])(
  "a node of %s connects with a PING, and selects no database",
  async (url) => {
    const clients = stubBun();
    expect(await send(bunNode(url))).toBe(1);
    expect(clients[0]!.ping).toHaveBeenCalledOnce();
    expect(clients[0]!.send.mock.calls).toEqual([SCRIPT]);
  },
);

it("a node selects the database of its URL before the first command", async () => {
  const clients = stubBun();
  await send(bunNode(`${CACHE}/12`));
  expect(clients[0]!.send.mock.calls).toEqual([["SELECT", ["12"]], SCRIPT]);
  expect(clients[0]!.ping).not.toHaveBeenCalled();
});

it("no command is sent if the server refuses the database", async () => {
  const cause = new Error("ERR DB index is out of range");
  const clients = stubBun((client) => client.send.mockRejectedValueOnce(cause));
  expect(await send(bunNode(`${CACHE}/99`))).toMatchObject({ code: "NOT_SENT", cause });
  expect(clients[0]!.send).toHaveBeenCalledOnce();
  expect(clients[0]!.close).toHaveBeenCalled();
});

it("a server that refuses the PING but keeps the connection gets commands", async () => {
  stubBun((client) => client.ping.mockRejectedValue(new Error("NOPERM no permissions")));
  expect(await send(bunNode(CACHE))).toBe(1);
});

it.each([
  ["ERR_REDIS_AUTHENTICATION_FAILED", "WRONGPASS invalid password", "WRONGPASS invalid password"],
  [
    "ERR_REDIS_CONNECTION_CLOSED",
    "Connection closed",
    "Is the server running, and do both ends use TLS, or neither? The server may be at maxclients",
  ],
])("a connection that fails with %s is closed, and explained", async (code, message, reason) => {
  const cause = Object.assign(new Error(message), { code });
  const clients = stubBun((client) => {
    client.connected = false;
    client.ping.mockRejectedValue(cause);
  });
  const error = (await send(bunNode(CACHE))) as Error;
  expect(error).toMatchObject({ code: "NOT_SENT", message: expect.stringContaining(reason) });
  expect([error.cause, (error.cause as Error).cause]).toContain(cause);
  expect(clients[0]!.close).toHaveBeenCalled();
});

it("a client that is still connecting is closed with its node", async () => {
  const clients = stubBun((client) => client.ping.mockImplementation(never));
  const node = bunNode(CACHE);
  expect(await send(node)).toBe("pending");
  node.close();
  expect(clients[0]!.close).toHaveBeenCalledOnce();
});

it("when Bun reports a loss, the command in flight is rejected, and the next one gets a new client", async () => {
  const clients = stubBun();
  const node = bunNode(CACHE);
  await send(node);
  clients[0]!.send.mockImplementation(never);
  const inFlight = send(node);
  clients[0]!.onclose?.(new Error("Connection closed"));
  expect(await inFlight).toMatchObject({ isConnectionLost: true });
  expect(await send(node)).toBe(1);
  expect(clients.map(({ close }) => close.mock.calls.length)).toEqual([1, 0]);
});

it("closing a node closes the client of its subscriptions", async () => {
  const { node, client } = await createSubscribed();
  node.close();
  await pass();
  expect(client.close).toHaveBeenCalledOnce();
});

it("a channel has one listener in Bun, which calls each of its subscriptions once", async () => {
  const { node, client, listener } = await createSubscribed();
  const second = vi.fn();
  await node.subscribe!("a", second);
  expect(client.subscribe.mock.calls).toEqual([["a", expect.any(Function)]]);
  client.subscribe.mock.calls[0]![1]();
  expect([listener.mock.calls, second.mock.calls]).toEqual([[[]], [[]]]);
});

it("a second subscription to a channel waits for the confirmation of the first", async () => {
  const { node, client } = await createSubscribed();
  client.subscribe.mockImplementation(never);
  const subscribed = Promise.race([node.subscribe!("b", vi.fn()), node.subscribe!("b", vi.fn())]);
  expect(await Promise.race([subscribed, pass().then(() => "pending")])).toBe("pending");
});

it("a second subscription to a channel finds out that the connection is dead", async () => {
  const { node, clients, client } = await createSubscribed();
  client.ping.mockImplementation(never);
  await Promise.all([node.subscribe!("a", vi.fn()), pass(2_000)]);
  expect(clients[2]?.subscribe).toHaveBeenCalledOnce();
});

it("a second subscription to a channel works for a user who may not PING", async () => {
  const { node, client } = await createSubscribed();
  client.ping.mockRejectedValue(new Error("NOPERM no permissions"));
  expect(await node.subscribe!("a", vi.fn())).toBeTypeOf("function");
});

it("a channel can be subscribed again after its subscription has ended", async () => {
  const { node, client, end } = await createSubscribed();
  await end();
  expect(client.unsubscribe.mock.calls).toEqual([["a"]]);
  await node.subscribe!("a", vi.fn());
  expect(client.subscribe).toHaveBeenCalledTimes(2);
});

it("a channel can be subscribed again after the server has refused it", async () => {
  const { node, client } = await createSubscribed();
  client.subscribe.mockRejectedValueOnce(new Error("NOPERM no permissions"));
  await expect(node.subscribe!("b", vi.fn())).rejects.toThrow("NOPERM");
  expect(await node.subscribe!("b", vi.fn())).toBeTypeOf("function");
});
