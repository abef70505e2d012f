import { computeHashSlot } from "@redlatch/connection";
import { expect, it, vi } from "vitest";
import {
  createNode,
  createReadyNode,
  FakeCluster,
  listNames,
  type Options,
  open,
  peek,
  replyError,
  sendScript,
} from "./fake-client.ts";

const CLOSED = "Connection is closed.";

/** A node with `minReplicas` over a Cluster in which `owner` has the slot of `storedKey`, and no other. */
async function createNodeWithOwner(storedKey: string, options: Options = {}) {
  const { node, own } = await createReadyNode(new FakeCluster(options), { minReplicas: 1 });
  const others = [own.addMaster("127.0.0.2", 1), own.addMaster("127.0.0.1", 2)];
  const owner = own.addMaster("127.0.0.2", 2);
  own.slots.length = 16_384;
  own.slots.fill(["127.0.0.1:2"]);
  // A replica follows the master.
  own.slots[computeHashSlot(storedKey)] = ["127.0.0.2:2", "127.0.0.2:1"];
  return { node, own, owner, others };
}

it.each([
  { keyPrefix: undefined, key: "a", storedKey: "a" },
  { keyPrefix: "app:", key: "a", storedKey: "app:a" },
  { keyPrefix: "{app}:", key: "{a}", storedKey: "{app}:{a}" },
])(
  "with minReplicas, a script and its WAIT go to the master of $storedKey",
  async ({ keyPrefix, key, storedKey }) => {
    const { node, own, owner, others } = await createNodeWithOwner(storedKey, { keyPrefix });
    expect(await peek(sendScript(node, key))).toBe(1);
    expect(listNames(owner)).toEqual(["eval", "set", "wait"]);
    expect([own, ...others].flatMap(listNames)).toEqual([]);
  },
);

it("the key that is written before a WAIT is in the script's slot behind the keyPrefix", async () => {
  const { node, owner } = await createNodeWithOwner("app:a", { keyPrefix: "app:" });
  await peek(sendScript(node, "a"));
  const [, marker] = owner.commands.find(([name]) => name === "set")!;
  expect(computeHashSlot(`app:${marker}`)).toBe(computeHashSlot("app:a"));
});

it("the scripts of one tick share one WAIT on their master", async () => {
  const { node, owner } = await createNodeWithOwner("a");
  await peek(Promise.all([sendScript(node, "{a}1"), sendScript(node, "{a}2")]));
  expect(listNames(owner)).toEqual(["eval", "eval", "set", "wait"]);
});

it("a script goes to the new connection of a master after the Cluster has replaced the old one", async () => {
  const { node, own, owner } = await createNodeWithOwner("a");
  await peek(sendScript(node));
  own.masters.splice(own.masters.indexOf(owner), 1);
  const successor = own.addMaster("127.0.0.2", 2);
  await peek(sendScript(node));
  expect(listNames(successor)).toEqual(["eval", "set", "wait"]);
});

it("a script is not sent if the Cluster knows the server of its slot only as a replica", async () => {
  const { node, own, owner } = await createNodeWithOwner("a");
  own.replicas.push(...own.masters.splice(own.masters.indexOf(owner), 1));
  expect(await peek(sendScript(node))).toMatchObject({ code: "NOT_SENT" });
  expect(owner.commands).toEqual([]);
});

it("a script for a slot without a known master waits until the Cluster has looked for it", async () => {
  const { node, own, owner } = await createNodeWithOwner("a");
  const slots = own.slots.splice(0);
  own.answer = () => Object.assign(own.slots, slots);
  expect(await peek(sendScript(node))).toBe(1);
  expect(own.commands).toEqual([["pttl", "a"]]);
  expect(listNames(owner)).toEqual(["eval", "set", "wait"]);
});

it("a command reports a lost connection if one master closes while the Cluster stays ready", async () => {
  const { node, own } = await createReadyNode(new FakeCluster());
  own.refuse(new Error(CLOSED));
  expect(await peek(sendScript(node))).toMatchObject({ isConnectionLost: true });
});

it("a command that went straight to a master reports a lost connection, too", async () => {
  const { node, owner } = await createNodeWithOwner("a");
  owner.refuse(new Error(CLOSED));
  expect(await peek(sendScript(node))).toMatchObject({ isConnectionLost: true });
});

it("an error of a Cluster's server is not taken for a lost connection", async () => {
  const { node, own } = await createReadyNode(new FakeCluster());
  const error = replyError("NOSCRIPT No matching script");
  own.refuse(error);
  expect(await peek(sendScript(node))).toBe(error);
  expect(error).not.toHaveProperty("isConnectionLost");
});

it("a subscription moves to a new connection if the Cluster has lost the one for subscriptions", async () => {
  const { node, client } = await createReadyNode(new FakeCluster());
  const first = node.subscribe!("a", () => {});
  await open(client.duplicates[1]!);
  await first;
  client.duplicates[1]!.refuse(new Error(CLOSED));
  const second = node.subscribe!("b", () => {}).catch((error) => error);
  await vi.advanceTimersByTimeAsync(0);
  expect(client.duplicates).toHaveLength(3);
  await open(client.duplicates[2]!);
  expect(await peek(second)).toBeTypeOf("function");
});

it("a command opens a new connection if the Cluster stays ready with nothing but a replica", async () => {
  const { node, client, own } = await createReadyNode(new FakeCluster());
  own.replicas.push(...own.masters.splice(0));
  const reply = sendScript(node);
  expect(client.duplicates).toHaveLength(2);
  await open(client.duplicates[1]!);
  expect(await peek(reply)).toBe(1);
  expect(own.commands).toEqual([]);
});

it("a master that is loading opens no further connection, because a Cluster finds its successor by itself", async () => {
  const { node, client, own } = await createReadyNode(new FakeCluster());
  const error = replyError("LOADING Redis is loading the dataset in memory");
  own.refuse(error);
  expect(await peek(sendScript(node))).toBe(error);
  expect(client.duplicates).toHaveLength(1);
});

it.each<[string, (cluster: FakeCluster, error: Error) => unknown]>([
  ["the Cluster", (cluster, error) => cluster.emit("node error", error, "127.0.0.2:7")],
  ["only the master", (cluster, error) => cluster.addMaster("127.0.0.2", 7).emit("error", error)],
])("an error names the master that cannot be reached, if %s emits it", async (_, emit) => {
  const { node, client } = createNode(new FakeCluster());
  const reply = sendScript(node);
  const cause = new Error("connect EHOSTUNREACH");
  for (const attempt of client.duplicates) {
    emit(attempt, cause);
    attempt.enter("end");
  }
  expect(await peek(reply)).toMatchObject({
    message: "not connected to cluster:127.0.0.1:1: 127.0.0.2:7: connect EHOSTUNREACH",
    cause: { cause },
  });
});

it("an error says why the last server did not tell the Cluster its slots", async () => {
  const { node, client } = createNode(new FakeCluster());
  const reply = sendScript(node);
  const lastNodeError = replyError("ERR This instance has cluster support disabled");
  for (const attempt of client.duplicates)
    attempt.fail(Object.assign(new Error("Failed to refresh slots cache."), { lastNodeError }));
  expect(await peek(reply)).toMatchObject({
    message: expect.stringMatching(/Failed to refresh slots cache.: ERR This instance has cluster/),
  });
});
