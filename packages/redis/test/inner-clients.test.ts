import { OPEN_TIMEOUT_MS } from "@redlatch/connection";
import { expect, it, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import {
  createSlowClient,
  FakeClient,
  FakeCluster,
  FakePool,
  FakeSentinel,
  peek,
  SCRIPT,
  sendScript,
} from "./fake-client.ts";

// Pools, clusters and sentinels keep clients of their own. Locks use duplicates of those.

it.each([FakePool, FakeCluster, FakeSentinel])(
  "a node that may change its client is not ordered, but sends each command at most once: %o",
  (Driver) => {
    expect(nodeRedisNode(new Driver())).toMatchObject({ ordered: false, atMostOnce: true });
  },
);

it("the nodes of one pool share one listener for errors", () => {
  const pool = new FakePool();
  for (const _ of [1, 2, 3]) nodeRedisNode(pool);
  expect(pool.listenerCount("error")).toBe(1);
});

it("commands borrow one client from a pool, and leave no timer behind", async () => {
  const pool = new FakePool();
  const lend = vi.spyOn(pool, "lend");
  const node = nodeRedisNode(pool);
  await peek(Promise.all([sendScript(node), sendScript(node)]));
  expect(await peek(sendScript(node))).toBe(1);
  expect(lend).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

it.each(["error", "node-error"])(
  "a command stops waiting for a cluster's slots at the event %s, and later ones do not wait",
  async (event) => {
    const cluster = new FakeCluster();
    const node = nodeRedisNode(cluster, { name: "eu-1" });
    const reply = sendScript(node);
    const cause = new Error("connect ECONNREFUSED");
    cluster.emit(event, cause);
    const error = { message: "not connected to eu-1: connect ECONNREFUSED", cause };
    expect(await peek(reply)).toMatchObject(error);
    expect(await peek(sendScript(node))).toMatchObject(error);
  },
);

it("a node says that it is connecting exactly while commands wait for a cluster's slots", async () => {
  const node = nodeRedisNode(new FakeCluster());
  expect(node.notReady).toBeUndefined();
  const reply = sendScript(node);
  await vi.advanceTimersByTimeAsync(OPEN_TIMEOUT_MS - 1);
  expect(node.notReady).toMatch(/^still connecting/);
  await vi.advanceTimersByTimeAsync(1);
  expect(node.notReady).toBeUndefined();
  expect(await peek(reply)).toMatchObject({ code: "NOT_SENT" });
});

it("a node does not say that it is connecting after its cluster was closed", () => {
  const cluster = new FakeCluster();
  const node = nodeRedisNode(cluster);
  sendScript(node);
  cluster.isOpen = false;
  expect(node.notReady).toBeUndefined();
});

it("a node says that it is connecting while a command waits for the connection to its master", async () => {
  const master = createSlowClient();
  const node = nodeRedisNode(new FakeCluster(master));
  const reply = sendScript(node);
  expect(node.notReady).toMatch(/^still connecting/);
  master.duplicates[0]!.open();
  expect(await peek(reply)).toBe(1);
  expect(node.notReady).toBeUndefined();
});

it("a node says that it is connecting while a command waits for a pool's next client", async () => {
  const client = new FakeClient();
  const pool = new FakePool(client);
  const node = nodeRedisNode(pool);
  await peek(sendScript(node));
  client.destroy();
  pool.lend = () => new Promise(() => {});
  sendScript(node);
  expect(node.notReady).toMatch(/^still connecting/);
});

it("a command whose signal aborts while it waits for a client rejects with the reason, and opens no connection", async () => {
  const client = new FakeClient();
  const controller = new AbortController();
  const reply = sendScript(nodeRedisNode(new FakePool(client)), controller.signal);
  controller.abort("no more");
  expect(await peek(reply)).toBe("no more");
  expect(client.duplicates).toEqual([]);
});

it("a command goes to another client if the pool closes the first, and the connection for locks never opens", async () => {
  const first = createSlowClient();
  const pool = new FakePool(first);
  const reply = sendScript(nodeRedisNode(pool));
  expect(await peek(reply)).toBe("pending");
  const second = new FakeClient();
  pool.lend = () => second;
  first.destroy();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await peek(reply)).toBe(1);
});

/** Sends a script over a pool, and holds its reply back. */
async function sendSlowScript() {
  const client = new FakeClient();
  const pool = new FakePool(client);
  const node = nodeRedisNode(pool);
  await peek(sendScript(node));
  const own = client.duplicates[0]!;
  const deliver = own.holdReply();
  return { client, pool, own, deliver, reply: sendScript(node) };
}

it("a command in flight gets its reply if the pool closes a client that it no longer needs", async () => {
  const { client, own, deliver, reply } = await sendSlowScript();
  client.destroy();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(own.isOpen).toBe(true);
  deliver("late");
  expect(await peek(reply)).toBe("late");
  await vi.advanceTimersByTimeAsync(1);
  expect(own.isOpen).toBe(false);
});

it("a command in flight gets only a second while the whole pool is closing", async () => {
  const { client, pool, own } = await sendSlowScript();
  Object.assign(pool, { isClosing: true });
  client.destroy();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(own.isOpen).toBe(false);
});

it("a command in flight does not keep its connection open for long after the whole pool was closed", async () => {
  const { client, pool, own } = await sendSlowScript();
  // This is the order of node-redis 5.
  client.destroy();
  pool.isOpen = false;
  await vi.advanceTimersByTimeAsync(2_000);
  expect(own.isOpen).toBe(false);
});

it("a command that may have run is not sent again if the pool has closed its client", async () => {
  const { client, pool, deliver, reply } = await sendSlowScript();
  const second = new FakeClient();
  pool.lend = () => second;
  client.destroy();
  deliver(Promise.reject(new Error("Socket closed unexpectedly")));
  expect(await peek(reply)).toBeInstanceOf(Error);
  expect(second.duplicates).toEqual([]);
});

it("a command in flight does not keep its connection open for long after a sentinel has left its master", async () => {
  const sentinel = new FakeSentinel();
  const node = nodeRedisNode(sentinel);
  await peek(sendScript(node));
  const own = sentinel.master.duplicates[0]!;
  own.holdReply();
  sendScript(node);
  sentinel.master.destroy();
  await vi.advanceTimersByTimeAsync(2_000);
  expect(own.isOpen).toBe(false);
});

it("an error does not advise connect() if an open cluster has closed the client of a master", async () => {
  const master = new FakeClient();
  const node = nodeRedisNode(new FakeCluster(master));
  await peek(sendScript(node));
  master.isOpen = false;
  master.fail(new Error("connect ECONNREFUSED"));
  expect(await peek(sendScript(node))).toMatchObject({
    code: "NOT_SENT",
    message: expect.stringMatching(/: connect ECONNREFUSED$/),
  });
});

it("a sentinel's node is known by its master's address, unless the user has named it", async () => {
  const sentinel = new FakeSentinel();
  const [unnamed, named] = [nodeRedisNode(sentinel), nodeRedisNode(sentinel, { name: "eu-1" })];
  expect(unnamed.serverName).toBeUndefined();
  await peek(sendScript(unnamed));
  expect([unnamed.serverName, named.serverName]).toEqual(["127.0.0.1:1", undefined]);
});

const createHidingSentinel = (): FakeSentinel =>
  Object.defineProperty(new FakeSentinel(), "_execute", { value: undefined });

it("a sentinel that hides its clients sends commands itself, to the master and without its type mapping", async () => {
  const sentinel = createHidingSentinel();
  expect(await peek(sendScript(nodeRedisNode(sentinel)))).toBe(1);
  expect(sentinel.calls).toEqual([[false, SCRIPT, { typeMapping: {} }]]);
});

it("a sentinel that hides its clients may repeat commands, and offers neither subscriptions nor minReplicas", () => {
  const sentinel = createHidingSentinel();
  expect(nodeRedisNode(sentinel).atMostOnce).toBe(false);
  expect(nodeRedisNode(sentinel).subscribe).toBeUndefined();
  expect(() => nodeRedisNode(sentinel, { minReplicas: 1 })).toThrow(/^minReplicas does not work/);
});
