import type { RedisNode } from "@redlatch/core";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createNode, pass } from "./fake-node.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

type Subscribe = (channel: string) => Promise<void>;

const work: Subscribe = async () => {};
const rejectWith = (reason: unknown) => () => Promise.reject(reason);
const brokenPipe = rejectWith(new Error("Broken pipe"));

/** Creates a node whose connections all subscribe by calling `driver.subscribe`. They never call onClose. */
function setUp(subscribe: Subscribe) {
  const driver = { subscribe };
  const { node, attempts } = createNode(({ connection }) => {
    connection.subscribe.mockImplementation((channel) => driver.subscribe(channel));
    return Object.assign(connection, { unsubscribe: work });
  });
  return {
    node,
    driver,
    /** The first connection is the one for commands. */
    countConnections: () => attempts.length - 1,
    findNewest: () => attempts.at(-1)!,
  };
}

/** Subscribes like waiting calls, which try again at each of their attempts. */
async function keepTrying(node: RedisNode, { forMs = 25_000, everyMs = 100, waiters = 1 } = {}) {
  for (let elapsedMs = 0; elapsedMs < forMs; elapsedMs += everyMs) {
    for (let waiter = 0; waiter < waiters; waiter++)
      node.subscribe!(`lock:${elapsedMs}:${waiter}`, () => {}).catch(() => {});
    await pass(everyMs);
  }
}

describe.each<[string, Subscribe]>([
  [
    "throws",
    () => {
      throw new TypeError("client.subscribe is not a function");
    },
  ],
  ["rejects with undefined", rejectWith(undefined)],
  ["rejects with a symbol", rejectWith(Symbol("no"))],
  ["rejects with a bare object", rejectWith(Object.create(null))],
  ["rejects with a frozen error", rejectWith(Object.freeze(new Error("not supported")))],
  ["names the channel in its error", (channel) => Promise.reject(new Error(`no ${channel}`))],
  ["reports a timeout", rejectWith(new Error("Request timed out"))],
  ["rejects after 300 ms", () => new Promise((_, reject) => setTimeout(reject, 300, "no"))],
  ["never settles", () => new Promise(() => {})],
])("a subscribe that always %s", (_, fail) => {
  it.each([1, 10])("costs two connections for %i waiting calls at a time", async (waiters) => {
    const { node, countConnections } = setUp(fail);
    await keepTrying(node, { waiters });
    expect(countConnections()).toBe(2);
  });

  it("is used as soon as it works again, on the connection that is open", async () => {
    const { node, driver, countConnections, findNewest } = setUp(fail);
    await keepTrying(node, { forMs: 5_000 });
    driver.subscribe = work;
    const listener = vi.fn();
    await node.subscribe!("a", listener);
    findNewest().onMessage("a");
    expect(listener).toHaveBeenCalledOnce();
    expect(countConnections()).toBe(2);
  });
});

it.each([
  [3_000, 11],
  [60_000, 5],
])(
  "a subscribe that fails every %i ms costs at most %i connections in five minutes",
  async (everyMs, count) => {
    const { node, countConnections } = setUp(brokenPipe);
    await keepTrying(node, { forMs: 300_000, everyMs });
    expect(countConnections()).toBeLessThanOrEqual(count);
  },
);

it("a failed subscription has the driver's text and error, which is not marked", async () => {
  const cause = new Error("not supported");
  const { node } = setUp(rejectWith(cause));
  const failure = { message: "not supported", cause };
  await expect(node.subscribe!("a", () => {})).rejects.toMatchObject(failure);
  expect(Object.keys(cause)).toEqual([]);
});

it("without onClose, a connection that is lost before its first subscription is replaced at the next one", async () => {
  const { node, driver, findNewest } = setUp(brokenPipe);
  await expect(node.subscribe!("a", () => {})).rejects.toThrow("Broken pipe");
  const { connection } = findNewest();
  connection.subscribe.mockImplementation(brokenPipe);
  driver.subscribe = work;
  await node.subscribe!("a", () => {});
  expect(connection.close).toHaveBeenCalledOnce();
});

it("without onClose, a connection that is lost while subscribe fails is replaced after 30 seconds", async () => {
  const { node, driver, findNewest } = setUp(brokenPipe);
  await keepTrying(node, { forMs: 1_000 });
  findNewest().connection.subscribe.mockImplementation(brokenPipe);
  driver.subscribe = work;
  await keepTrying(node, { forMs: 29_500 });
  expect(await node.subscribe!("a", () => {})).toBeTypeOf("function");
});

it("without onClose, each lost connection is replaced at once after subscribe has recovered", async () => {
  const { node, driver, findNewest } = setUp(brokenPipe);
  await keepTrying(node, { forMs: 1_000 });
  driver.subscribe = work;
  await node.subscribe!("a", () => {});
  for (const channel of ["b", "c"]) {
    findNewest().connection.subscribe.mockImplementation(brokenPipe);
    await node.subscribe!(channel, () => {});
  }
  expect(findNewest().connection.subscribe.mock.calls).toEqual([["a"], ["b"], ["c"]]);
});

it("a channel that always fails costs one more connection, and the others are still heard", async () => {
  const { node, countConnections, findNewest } = setUp((channel) =>
    channel === "a" ? work(channel) : brokenPipe(),
  );
  const listener = vi.fn();
  await node.subscribe!("a", listener);
  await keepTrying(node);
  listener.mockClear();
  findNewest().onMessage("a");
  expect(listener).toHaveBeenCalledOnce();
  expect(countConnections()).toBe(2);
});

it("node.close() leaves no timer while subscribe fails", async () => {
  const { node, driver } = setUp(work);
  await node.subscribe!("a", () => {});
  driver.subscribe = brokenPipe;
  await keepTrying(node, { forMs: 1_000 });
  node.close();
  await pass();
  expect(vi.getTimerCount()).toBe(0);
});
