import { computeHashSlot } from "@redlatch/connection";
import { expect, it, vi } from "vitest";
import { type NodeRedisNodeOptions, nodeRedisNode } from "../src/index.ts";
import { FakeClient, FakeCluster, FakePool, peek, SCRIPT, sendScript } from "./fake-client.ts";

const MOVED = "MOVED 15495 127.0.0.1:2";
const ASK = "ASK 15495 127.0.0.1:2";

/** Makes a node whose connection to the master answers every further command with an error. */
async function createRefusedNode(refusal: string, options?: NodeRedisNodeOptions) {
  const master = new FakeClient();
  const cluster = new FakeCluster(master);
  const node = nodeRedisNode(cluster, options);
  await peek(sendScript(node));
  master.duplicates[0]!.refuse(refusal);
  return { cluster, master, node };
}

it.each([MOVED, ASK])(
  "after %s the cluster sends the command, to a master and without its type mapping",
  async (redirection) => {
    const { cluster, node } = await createRefusedNode(redirection);
    cluster.answer = () => "from the new master";
    expect(await peek(sendScript(node))).toBe("from the new master");
    expect(cluster.calls).toEqual([["a", false, SCRIPT, { typeMapping: {} }]]);
  },
);

it("a script is not sent again after an error that only mentions a redirection", async () => {
  const message = `ERR Error running script: ${MOVED}`;
  const { cluster, node } = await createRefusedNode(message);
  expect(await peek(sendScript(node))).toMatchObject({ message });
  expect(cluster.calls).toEqual([]);
});

it("a pool passes a redirection on, as it cannot follow one", async () => {
  const client = new FakeClient();
  const node = nodeRedisNode(new FakePool(client));
  await peek(sendScript(node));
  client.duplicates[0]!.refuse(MOVED);
  expect(await peek(sendScript(node))).toMatchObject({ message: MOVED });
});

it("a cluster that gives up following MOVED does not look like a client that is no cluster", async () => {
  const { cluster, node } = await createRefusedNode(MOVED);
  cluster.answer = () => Promise.reject(new Error(MOVED));
  expect(await peek(sendScript(node))).toMatchObject({
    code: "NOT_SENT",
    message: expect.stringContaining("has not reached the new master"),
  });
});

it("with minReplicas, a script follows MOVED over a connection that waits for the new master's replicas", async () => {
  const { cluster, node } = await createRefusedNode(MOVED, { minReplicas: 1 });
  const successor = new FakeClient();
  cluster.answer = () => Promise.resolve().then(() => cluster.moveSlot("a", successor));
  expect(await peek(sendScript(node))).toBe(1);
  expect(cluster.calls).toEqual([["a", false, ["PTTL", "a"]]]);
  expect(successor.duplicates[0]?.commandNames).toEqual(["EVAL", "SET", "WAIT"]);
});

it("with minReplicas, a script fails with ASK as long as its slot has not moved", async () => {
  const { cluster, node } = await createRefusedNode(ASK, { minReplicas: 1 });
  // Ends the repetition if there is one.
  cluster.answer = () => cluster.calls.length < 5 || Promise.reject(new Error("asked too often"));
  expect(await peek(sendScript(node))).toMatchObject({ message: ASK });
  expect(cluster.commandNames).toEqual(["PTTL"]);
});

it("a master that is loading opens no further connection, because a cluster finds its successor by itself", async () => {
  const message = "LOADING Redis is loading the dataset in memory";
  const { master, node } = await createRefusedNode(message);
  expect(await peek(sendScript(node))).toMatchObject({ message });
  expect(master.duplicates).toHaveLength(1);
});

it("a node over a cluster keeps a lock's other keys in its slot, so that no script spans two", () => {
  const node = nodeRedisNode(new FakeCluster());
  expect(computeHashSlot(node.colocate!("fence:a}", "a}"))).toBe(computeHashSlot("a}"));
});

it.each([
  ["redirected scripts", {}],
  ["requests to update the slots", { minReplicas: 1 }],
])("%s do not pile up in a cluster that cannot pass them on", async (_, options) => {
  const { cluster, node } = await createRefusedNode(MOVED, options);
  const { promise: reply, resolve: reconnect } = Promise.withResolvers();
  cluster.answer = () => reply;
  for (let count = 0; count < 1_100; count++) sendScript(node);
  await vi.advanceTimersByTimeAsync(3_000);
  sendScript(node);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await peek(sendScript(node))).toMatchObject({
    code: "NOT_SENT",
    cause: { message: MOVED },
  });
  expect(cluster.calls).toHaveLength(1_101);

  reconnect(1);
  await vi.advanceTimersByTimeAsync(0);
  await peek(sendScript(node));
  expect(cluster.calls).toHaveLength(1_102);
});
