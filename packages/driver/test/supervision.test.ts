import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createFailingNode, createNode, never, send } from "./fake-node.ts";

// What a node passes to its supervisor and back. The supervisor's own tests are in packages/connection/test.

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("a node that waits for a connection says so", () => {
  const { node } = createNode(never);
  expect(node.notReady).toBeUndefined();
  send(node);
  expect(node.notReady).toContain("still connecting");
});

it("a node leaves a server that cannot store locks, and is not ordered while it looks for another", async () => {
  const { node, attempts } = await createFailingNode("LOADING Redis is loading", {
    keyPrefix: "shop:",
  });
  const order: unknown[] = [];
  attempts[0]!.connection.close.mockImplementation(() => order.push(node.ordered));
  expect(await send(node)).toBe(1);
  expect([...order, node.ordered]).toEqual([false, true]);
  // The key of the trial has to be in the slot of "shop:a".
  expect(attempts[1]!.connection.send.mock.calls[0]![1]).toEqual({
    key: expect.stringMatching(/\{shop:a\}$/),
  });
});

it("with minReplicas, a script is followed by a WAIT for 40 % of timeoutMs", async () => {
  const { node, attempts } = createNode(undefined, { minReplicas: 1, timeoutMs: 1_000 });
  await send(node, ["EVAL", "", "1", "a"]);
  expect(attempts[0]!.connection.send.mock.lastCall?.[0]).toEqual(["WAIT", "1", "400"]);
});
