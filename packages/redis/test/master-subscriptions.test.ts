import { expect, it, vi } from "vitest";
import { connectToMaster } from "../src/connection.ts";
import { nodeRedisNode } from "../src/index.ts";
import { FakeClient, FakeCluster, FakeSentinel, imitateWorker, peek } from "./fake-client.ts";

const subscribe = (driver: FakeCluster | FakeSentinel, channel = "a"): Promise<unknown> =>
  nodeRedisNode(driver).subscribe!(channel, () => {}).catch((error) => error);

it("the subscriptions of a cluster share one connection, and each can end by itself", async () => {
  const master = new FakeClient();
  const cluster = new FakeCluster(master);
  await subscribe(cluster, "stays");
  const end = await nodeRedisNode(cluster).subscribe!("ends", () => {});
  await end();
  expect(master.duplicates.map(({ channels }) => channels)).toEqual([["stays"]]);
});

it("a subscription moves to the new master when a sentinel closes the client of the old one", async () => {
  const sentinel = new FakeSentinel();
  await subscribe(sentinel);
  const old = sentinel.master;
  sentinel.master = new FakeClient();
  old.destroy();
  expect(old.duplicates).toMatchObject([{ isOpen: false }]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(sentinel.master.duplicates.map(({ channels }) => channels)).toEqual([["a"]]);
});

it("a lost connection for subscriptions leaves no listener on the master's client", async () => {
  const master = new FakeClient();
  await subscribe(new FakeCluster(master));
  master.duplicates[0]!.fail(new Error("Socket closed unexpectedly"));
  expect(master.listenerCount("end")).toBe(0);
});

it("the next subscription tries another master of a cluster if one is down", async () => {
  const masters = [new FakeClient(), new FakeClient()];
  const cluster = new FakeCluster(masters[0]);
  cluster.slots.fill({ master: { client: masters[1]! } }, 12_000);
  await subscribe(cluster);
  const used = masters.find(({ duplicates }) => duplicates.length > 0)!;
  used.destroy();
  await vi.advanceTimersByTimeAsync(5_000);
  const other = masters.find((master) => master !== used)!;
  expect(other.duplicates.map(({ channels }) => channels)).toEqual([["a"]]);
  expect(used.duplicates).toHaveLength(1);
});

it("a subscription rejects with the cause if a cluster finds no master", async () => {
  const cluster = new FakeCluster();
  const subscribing = subscribe(cluster);
  cluster.emit("error", new Error("connect ECONNREFUSED"));
  expect(await peek(subscribing)).toMatchObject({
    message: expect.stringContaining("ECONNREFUSED"),
  });
});

it("a subscription opens no connection to a master whose client the cluster has closed", async () => {
  const master = Object.assign(new FakeClient(), { isOpen: false });
  expect(await peek(subscribe(new FakeCluster(master)))).toMatchObject({ code: "NOT_SENT" });
  expect(master.duplicates).toEqual([]);
});

it("a subscription over a closed cluster is refused at once", async () => {
  const cluster = Object.assign(new FakeCluster(), { isOpen: false });
  expect(await peek(subscribe(cluster))).toMatchObject({
    message: expect.stringContaining("call client.connect() first"),
  });
});

it("a connection for subscriptions that is closed before its master is found is never opened", async () => {
  const master = new FakeClient();
  const events = { onReady() {}, onFailure() {}, onMessage() {} };
  connectToMaster(Promise.resolve(master as never), events).close();
  await vi.advanceTimersByTimeAsync(0);
  expect(master.duplicates).toEqual([]);
});

it.each([FakeCluster, FakeSentinel])(
  "in a Worker, where a connection cannot serve several requests, subscriptions are not offered: %o",
  (Driver) => {
    imitateWorker();
    expect(nodeRedisNode(new Driver()).subscribe).toBeUndefined();
  },
);
