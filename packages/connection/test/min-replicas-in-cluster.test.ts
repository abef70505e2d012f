import { markConnectionLost } from "@redlatch/core/internal";
import { expect, it } from "vitest";
import { FakeServer, never } from "./fake-driver.ts";
import { peek, useFakeTime } from "./fake-time.ts";
import { ONE_REPLICA, superviseConnected } from "./supervise.ts";

useFakeTime();

/** Creates a supervisor of a Cluster, in which `master` has all keys at first. `server` gets what the Cluster routes. */
async function superviseCluster(keyPrefix?: string) {
  const options = { isInCluster: true, hasSeveralMasters: true, keyPrefix };
  const supervised = await superviseConnected(options, ONE_REPLICA);
  const master = new FakeServer();
  supervised.first.findMaster = () => master;
  return { ...supervised, master };
}

/** The reply to SET of a master that refuses the keys which begin with one of `starts`. */
const refuseKeys =
  (message: string, ...starts: string[]) =>
  ([, key]: string[]) =>
    starts.some((start) => key!.startsWith(start)) ? new Error(message) : "OK";

/** The keys of scripts beside which a master was asked to write. */
const listWrittenBeside = ({ commands }: FakeServer) =>
  commands.filter(([name]) => name === "SET").map(([, key]) => key!.split(":")[0]);

it("a script and its WAIT go straight to the key's master, and masters do not wait for each other", async () => {
  const { server, first, master, send } = await superviseCluster();
  const slow = new FakeServer({ WAIT: never });
  first.findMaster = (key) => (key === "slow" ? slow : master);
  expect(await peek(Promise.race([send("slow"), Promise.all([send(), send()])]))).toEqual([1, 1]);
  expect(slow.names).toEqual(["EVALSHA", "SET", "WAIT"]);
  expect(master.names).toEqual(["EVALSHA", "EVALSHA", "SET", "WAIT"]);
  expect(server.commands).toEqual([]);
});

it.each([
  ["is not connected yet", undefined],
  ["has changed", new FakeServer({ EVALSHA: new Error("MOVED 15495 10.0.0.2:7000") })],
])("a read lets the Cluster find a master that %s, and the script goes there", async (_, known) => {
  const { server, first, master, send } = await superviseCluster();
  first.findMaster = () => known;
  server.replies = {
    PTTL: () => {
      first.findMaster = (key) => (key === "a" ? master : undefined);
    },
  };
  expect(await peek(send("a"))).toBe(1);
  expect(first.sent).toEqual([{ command: ["PTTL", "a"], key: "a" }]);
  expect(master.names).toEqual(["EVALSHA", "SET", "WAIT"]);
});

it("a script is not sent if the Cluster has no connection to its master", async () => {
  const { server, first, send } = await superviseCluster();
  first.findMaster = () => undefined;
  expect(await peek(send())).toMatchObject({
    code: "NOT_SENT",
    message: "no connection to the master of the key",
  });
  expect(new Set(server.names)).toEqual(new Set(["PTTL"]));
});

it.each([
  ["it has failed by itself", { EVALSHA: new Error("ERR the key has MOVED away") }],
  ["too few replicas have acknowledged it", { WAIT: 0 }],
  ["its slot has moved before the WAIT", { SET: new Error("MOVED 15495 10.0.0.2:7000") }],
])("a script is not sent to a master again if %s", async (_, replies) => {
  const { master, send } = await superviseCluster();
  master.replies = replies;
  expect(await peek(send())).toBeInstanceOf(Error);
  expect(master.names).toEqual(["EVALSHA", "SET", "WAIT"]);
});

it("a script reports the loss of its master's connection during the WAIT", async () => {
  const { master, send } = await superviseCluster();
  const error = markConnectionLost(new Error("the master is gone"));
  master.replies = { WAIT: error };
  expect(await peek(send())).toBe(error);
});

it.each(["ASK 15495 10.0.0.2:7000", "MOVED 15495 10.0.0.2:7000"])(
  "a write that is refused with '%s' is repeated in the other slots of its scripts, once in each",
  async (message) => {
    const { master, send } = await superviseCluster();
    master.replies = { SET: refuseKeys(message, "a", "{a}", "b") };
    const replies = Promise.all(["a", "{a}2", "b", "c"].map((key) => send(key)));
    expect(await peek(replies)).toEqual([1, 1, 1, 1]);
    expect(listWrittenBeside(master)).toEqual(["a", "b", "c"]);
    expect(master.names.slice(-2)).toEqual(["SET", "WAIT"]);
  },
);

it("a single script in a moving slot is acknowledged through the slot of the last write", async () => {
  const { master, send } = await superviseCluster();
  master.replies = { SET: refuseKeys("ASK 15495 10.0.0.2:7000", "a") };
  await peek(send("b"));
  expect(await peek(send("a"))).toBe(1);
  expect(listWrittenBeside(master)).toEqual(["b", "a", "b"]);
});

it("scripts do not count if all known slots are moving, and the slot of the last write is forgotten", async () => {
  const { master, send } = await superviseCluster();
  await peek(send("b"));
  master.replies = { SET: refuseKeys("ASK 15495 10.0.0.2:7000", "a", "b") };
  for (let call = 0; call < 2; call++)
    expect(await peek(send("a"))).toMatchObject({
      hasRun: true,
      message: "cannot wait for the replicas (minReplicas): ASK 15495 10.0.0.2:7000",
    });
  expect(listWrittenBeside(master)).toEqual(["b", "a", "b", "a"]);
});

it("a write that is refused for another reason is not repeated in another slot", async () => {
  const { master, send } = await superviseCluster();
  master.replies = { SET: refuseKeys("OOM command not allowed", "a") };
  const replies = Promise.all([send("a"), send("b")]);
  expect(await peek(replies)).toMatchObject([{ hasRun: true }, { hasRun: true }]);
  expect(listWrittenBeside(master)).toEqual(["a"]);
});

it("a refused write is not repeated if the client's prefix puts all keys in one slot", async () => {
  const { master, send } = await superviseCluster("{shop}:");
  master.replies = { SET: new Error("ASK 15495 10.0.0.2:7000") };
  await peek(Promise.all([send("a"), send("b")]));
  expect(listWrittenBeside(master)).toEqual(["a"]);
});
