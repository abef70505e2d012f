import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createNode, pass, send } from "./fake-node.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("the end of a subscription calls unsubscribe as a method of its connection", async () => {
  const unsubscribe = vi.fn(async (_channel: string) => {});
  const { node, attempts } = createNode(({ connection }) =>
    Object.assign(connection, { unsubscribe }),
  );
  await (await node.subscribe!("a", () => {}))();
  expect(unsubscribe.mock.calls).toEqual([["a"]]);
  expect(unsubscribe.mock.contexts[0]).toBe(attempts[1]!.connection);
});

it("without unsubscribe, the remaining channels move to a new connection", async () => {
  const { node, attempts } = createNode();
  const end = await node.subscribe!("a", () => {});
  await node.subscribe!("b", () => {});
  await expect(end()).rejects.toThrow("the connection has no method unsubscribe");
  await pass(1_000);
  expect(attempts[1]!.connection.close).toHaveBeenCalledOnce();
  expect(attempts[2]!.connection.subscribe.mock.calls).toEqual([["b"]]);
});

it("onMessage accepts a channel as bytes", async () => {
  const { node, attempts } = createNode();
  const listener = vi.fn();
  await node.subscribe!("a", listener);
  attempts[1]!.onMessage(Buffer.from("a") as never);
  expect(listener).toHaveBeenCalledOnce();
});

it("a channel that the server refuses is rejected with an error, and costs no connection", async () => {
  const { node, attempts } = createNode();
  await node.subscribe!("a", () => {});
  const { connection } = attempts[1]!;
  connection.subscribe.mockRejectedValue("NOPERM no permissions");
  await expect(node.subscribe!("b", () => {})).rejects.toEqual(new Error("NOPERM no permissions"));
  expect(connection.close).not.toHaveBeenCalled();
});

it("the first subscription works for a user who may not PING", async () => {
  const { node, attempts } = createNode(({ connection }) => {
    connection.send.mockRejectedValue(new Error("NOPERM no permissions"));
    return connection;
  });
  expect(await node.subscribe!("a", () => {})).toBeTypeOf("function");
  expect(attempts[0]!.connection.send.mock.calls).toEqual([[["PING"], { key: "a" }]]);
});

it("a subscription needs no PING once a connection has been opened", async () => {
  const { node, attempts } = createNode();
  await send(node);
  await node.subscribe!("a", () => {});
  expect(attempts[0]!.connection.send).toHaveBeenCalledOnce();
});

it("the error of a subscription names the node, whichever connection has failed", async () => {
  const failure = { message: "not connected to cache: no route" };
  for (const workingCount of [0, 1]) {
    const { node, attempts } = createNode(({ connection }) =>
      attempts.length > workingCount ? Promise.reject(new Error("no route")) : connection,
    );
    await expect(node.subscribe!("a", () => {})).rejects.toMatchObject(failure);
  }
});
