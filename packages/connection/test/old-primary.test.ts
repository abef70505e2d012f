import { expect, it } from "vitest";
import { computeHashSlot } from "../src/index.ts";
import { TRY_WRITE } from "../src/lua/scripts.generated.ts";
import { delay } from "./fake-driver.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { LOADING, ONE_REPLICA, READONLY, superviseConnected } from "./supervise.ts";

useFakeTime();

/** The replies of a server that refuses every script, including that of a trial. */
const refuseScripts = (message: string) => ({
  EVALSHA: new Error(message),
  EVAL: new Error(message),
});

it.each([
  READONLY,
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
  "ReadOnly: You can't write against a read only replica.",
])("commands that a replica refuses with '%s' go to the new primary, in order", async (message) => {
  const { server, send, moveAddress, listLogs, countCloses } = await superviseConnected();
  server.replies = refuseScripts(message);
  moveAddress({ EVALSHA: "granted" });
  expect(await peek(Promise.all([send("a"), send("b")]), 1)).toEqual(["granted", "granted"]);
  expect(listLogs()).toEqual([
    ["EVALSHA a", "EVALSHA b"],
    ["EVALSHA a", "EVALSHA b"],
  ]);
  expect(countCloses()).toEqual([1, 0]);
});

it("a connection to a replica takes no more commands, but still delivers the answers that it owes", async () => {
  const { server, send, moveAddress, listLogs } = await superviseConnected();
  server.replies = { EVALSHA: delay(1_000, "late") };
  const slow = send("slow");
  server.replies = refuseScripts(READONLY);
  moveAddress();
  expect(await peek(send())).toBe(1);
  expect(await peek(slow, 1_000)).toBe("late");
  expect(listLogs()).toEqual([["EVALSHA slow", "EVALSHA a"], ["EVALSHA a"]]);
});

it("a command is redirected only once", async () => {
  const { server, send, listLogs } = await superviseConnected();
  server.replies = refuseScripts(READONLY);
  server.handshakeMs = 600;
  expect(await peek(send(), 5_000)).toMatchObject({ message: READONLY });
  expect(listLogs()).toEqual([["EVALSHA a"], ["EVALSHA a"]]);
});

it("a refused command that was aborted meanwhile is not redirected", async () => {
  const { server, send, moveAddress } = await superviseConnected();
  server.replies = refuseScripts(READONLY);
  const primary = moveAddress();
  const controller = new AbortController();
  const reply = send("a", controller.signal);
  controller.abort();
  expect(await peek(reply)).toMatchObject({ message: READONLY });
  expect(primary.commands).toEqual([]);
});

it("an address that keeps leading to a replica is tried twice a second, and other commands are sent once", async () => {
  const { server, send, listStartsMs } = await superviseConnected();
  server.replies = refuseScripts(READONLY);
  for (let call = 0; call < 20; call++)
    expect(await peek(send(), 100)).toMatchObject({ message: READONLY });
  expect(listStartsMs()).toEqual([0, 0, 500, 1_000, 1_500]);
  expect(server.commands).toHaveLength(20 + 4);
});

it("a late refusal on a connection that was given up does not delay leaving the next replica", async () => {
  const { server, send, moveAddress } = await superviseConnected();
  server.replies = { EVALSHA: delay(1_000, new Error(READONLY)) };
  const slow = send("slow");
  server.replies = refuseScripts(READONLY);
  const second = moveAddress();
  await peek(send());
  expect(await peek(slow, 1_000)).toBe(1);
  second.replies = refuseScripts(READONLY);
  moveAddress();
  expect(await peek(send())).toBe(1);
});

it.each([
  LOADING,
  "NOREPLICAS Not enough good replicas to write.",
  "BusyLoadingError: Valkey is loading the dataset in memory",
])(
  "commands that are refused with '%s' go to a new server once that has stored a key",
  async (message) => {
    const { server, send, moveAddress, countCloses } = await superviseConnected();
    server.replies = refuseScripts(message);
    const primary = moveAddress({ EVAL: delay(199), EVALSHA: "granted" });
    const replies = Promise.all([send("a"), send("b")]);
    expect(await peek(replies, 198)).toBe("pending");
    expect(await peek(replies, 1)).toEqual(["granted", "granted"]);
    expect(primary.names).toEqual(["EVAL", "EVALSHA", "EVALSHA"]);
    expect(countCloses()).toEqual([1, 0]);
  },
);

it("a connection is kept, and its refusal counts, if the new one cannot store a key either", async () => {
  const { server, send, countCloses } = await superviseConnected();
  server.replies = refuseScripts(LOADING);
  expect(await peek(send())).toMatchObject({ message: LOADING });
  expect(server.names).toEqual(["EVALSHA", "EVAL"]);
  expect(countCloses()).toEqual([0, 1]);
});

it("a refused command waits only 200 ms for a better server, which later commands still reach", async () => {
  const { supervisor, server, send, moveAddress } = await superviseConnected();
  server.replies = refuseScripts(LOADING);
  moveAddress().handshakeMs = 1_000;
  const reply = send();
  expect(await peek(reply, 199)).toBe("pending");
  expect(supervisor.isOrdered).toBe(false);
  expect(await peek(reply, 1)).toMatchObject({ message: LOADING });
  expect(supervisor.isOrdered).toBe(true);
  await pass(800);
  expect(await peek(send())).toBe(1);
});

it("no search for a better server starts while the last one is still connecting", async () => {
  const { server, connections, send } = await superviseConnected();
  server.replies = refuseScripts(LOADING);
  server.handshakeMs = Infinity;
  await peek(send(), 1_500);
  expect(await peek(send())).toMatchObject({ message: LOADING });
  expect(connections).toHaveLength(2);
});

it("a late refusal on a replaced connection goes to the current one, and starts no search", async () => {
  const { server, connections, send, moveAddress } = await superviseConnected();
  server.replies = { EVALSHA: delay(1_000, new Error(LOADING)) };
  const slow = send("slow");
  server.replies = refuseScripts(LOADING);
  moveAddress();
  await peek(send());
  expect(await peek(slow, 1_000)).toBe(1);
  expect(connections).toHaveLength(2);
});

it("the pauses between searches double from 500 ms to 3 s, and start anew after a quiet time", async () => {
  const { server, send, listStartsMs } = await superviseConnected();
  server.replies = refuseScripts(LOADING);
  for (let call = 0; call < 100; call++) await peek(send(), 100);
  expect(listStartsMs().slice(1)).toEqual([0, 500, 1_500, 3_500, 6_500, 9_500]);
  await pass(6_000);
  for (let call = 0; call < 10; call++) await peek(send(), 100);
  expect(listStartsMs().slice(7)).toEqual([16_000, 16_500]);
});

it("in a Cluster, whose driver finds the new master, a server that cannot store locks starts no search", async () => {
  const { server, send, listLogs } = await superviseConnected({ isInCluster: true });
  server.replies = refuseScripts(LOADING);
  expect(await peek(send())).toMatchObject({ message: LOADING });
  expect(listLogs()).toEqual([["EVALSHA a"]]);
});

it.each(["", "shop:", "{shop}:"])(
  "with the prefix '%s', each trial writes a new key in the slot of the refused one",
  async (keyPrefix) => {
    const { server, connections, send } = await superviseConnected({ keyPrefix });
    server.replies = refuseScripts(LOADING);
    await peek(send("a"), 500);
    await peek(send("a"));
    const trials = connections.slice(1).flatMap(({ sent }) => sent);
    for (const { command, key } of trials) {
      expect(command).toEqual(["EVAL", TRY_WRITE.lua, "1", key]);
      expect(computeHashSlot(keyPrefix + key)).toBe(computeHashSlot(`${keyPrefix}a`));
    }
    expect(new Set(["a", ...trials.map(({ key }) => key)]).size).toBe(3);
  },
);

it.each([
  ["too few replicas have acknowledged it", { WAIT: 0 }],
  ["its server has become a replica before the WAIT", { SET: new Error(READONLY) }],
  ["its server has lost its replicas", { SET: new Error("NOREPLICAS Not enough good replicas") }],
])(
  "a script that has run is not sent again if %s, but the next one goes to the new primary",
  async (_, replies) => {
    const { server, send, moveAddress } = await superviseConnected({}, ONE_REPLICA);
    server.replies = replies;
    const primary = moveAddress({ EVALSHA: "granted" });
    expect(await peek(send("a"), 1_000)).toMatchObject({ hasRun: true });
    expect(primary.names).not.toContain("EVALSHA");
    expect(await peek(send("b"))).toBe("granted");
  },
);

it("with minReplicas, a new server is no better unless its replicas acknowledge the key", async () => {
  const { server, send, moveAddress, countCloses } = await superviseConnected({}, ONE_REPLICA);
  server.replies = { WAIT: 0 };
  const other = moveAddress({ WAIT: 0 });
  await peek(send(), 1_000);
  expect(other.names).toEqual(["EVAL", "SET", "WAIT"]);
  expect(countCloses()).toEqual([0, 1]);
});
