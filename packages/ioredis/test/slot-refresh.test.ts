import { expect, it, vi } from "vitest";
import { createReadyNode, FakeCluster, peek, sendScript } from "./fake-client.ts";

// The same on real servers: tests/core-tests/test/real-servers/topologies/failover.test.ts.

const CLOSED = new Error("Connection is closed.");

/** Like iovalkey, the Cluster connects to the dead master again for each command. */
async function createNodeThatReconnects() {
  const created = await createReadyNode(new FakeCluster());
  const { own } = created;
  own.answer = () => {
    own.addMaster("127.0.0.1", 2);
    own.emit("-node", own.masters.pop());
    throw CLOSED;
  };
  return created;
}

it("a Cluster that reconnects to a lost master refreshes its slots, and does not send the command again", async () => {
  const { node, own } = await createNodeThatReconnects();
  expect(await peek(sendScript(node))).toMatchObject({ message: CLOSED.message });
  expect(own.refreshSlotsCache).toHaveBeenCalledOnce();
  expect(own.commands).toHaveLength(1);
});

it("a Cluster refreshes its slots four times a second while commands fail, and not after the last one", async () => {
  const { node, own } = await createNodeThatReconnects();
  for (let count = 0; count < 100; count++) {
    sendScript(node);
    await vi.advanceTimersByTimeAsync(10);
  }
  await vi.advanceTimersByTimeAsync(10_000);
  expect(own.refreshSlotsCache).toHaveBeenCalledTimes(4);
});

it("a Cluster that follows a MOVED by itself, like ioredis, gets no further refresh", async () => {
  const { node, own } = await createReadyNode(new FakeCluster());
  own.answer = async () => {
    await Promise.resolve();
    own.addMaster("127.0.0.1", 2);
    own.emit("-node", own.masters.pop());
    throw CLOSED;
  };
  for (let count = 0; count < 2; count++) await peek(sendScript(node));
  expect(own.commands).toHaveLength(2);
  expect(own.refreshSlotsCache).not.toHaveBeenCalled();
});
