import type { Command } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { computeHashSlot, resolveReplication, sharedName } from "../src/index.ts";
import { delay, never } from "./fake-driver.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { ONE_REPLICA, superviseConnected } from "./supervise.ts";

useFakeTime();

const TWO_REPLICAS = { minReplicas: 2, waitTimeoutMs: 150 };

it.each(["EVAL", "EVALSHA"])(
  "the reply to %s waits for a short-lived write and a WAIT behind it",
  async (name) => {
    const { supervisor, server, sendCommand } = await superviseConnected({}, TWO_REPLICAS);
    server.replies = { [name]: "granted", WAIT: delay(100, 2) };
    const reply = sendCommand([name, "script", "1", "a"], "a");
    expect(await peek(reply, 99)).toBe("pending");
    expect(server.commands).toEqual([
      [name, "script", "1", "a"],
      ["SET", expect.stringMatching(/^a:./), "", "PX", "1"],
      ["WAIT", "2", "150"],
    ]);
    expect(supervisor.notReady).toBe("WAIT for the replicas (minReplicas) has not returned");
    expect(await peek(reply, 1)).toBe("granted");
    expect(supervisor.notReady).toBeUndefined();
  },
);

it.each<[Command]>([[["PING"]], [["SET", "a", "b", "NX"]], [["EVAL", "return 1", "0"]]])(
  "%j is no vote, and needs no WAIT",
  async (command) => {
    const { supervisor, first, sendCommand } = await superviseConnected({}, ONE_REPLICA);
    expect(await peek(sendCommand(command, "a"))).toBe(1);
    expect(first.sent).toEqual([{ command, key: "a" }]);
    expect(supervisor.notReady).toBeUndefined();
  },
);

it.each(["", "shop:", "{shop}:", "{"])(
  "with the prefix '%s', the write before a WAIT is in the slot of the script's key",
  async (keyPrefix) => {
    const { first, send } = await superviseConnected({ keyPrefix }, ONE_REPLICA);
    await peek(send("a"));
    const marker = first.sent[1]!.command[1];
    expect(first.log).toEqual(["EVALSHA a", `SET ${marker}`, `WAIT ${marker}`]);
    expect(computeHashSlot(keyPrefix + marker)).toBe(computeHashSlot(`${keyPrefix}a`));
  },
);

it("the scripts of one tick share a WAIT, which does not wait for their replies", async () => {
  const { server, send } = await superviseConnected({}, ONE_REPLICA);
  server.hang();
  send("a");
  // The scripts of one tick may be several promises apart.
  for (let step = 0; step < 10; step++) await Promise.resolve();
  await peek(send("b"));
  expect(server.names).toEqual(["EVALSHA", "EVALSHA", "SET", "WAIT"]);
});

it("scripts that are sent behind a WAIT do not count on it, and share the next one", async () => {
  const { server, send } = await superviseConnected({}, ONE_REPLICA);
  server.replies = { WAIT: delay(100) };
  const early = send();
  await pass(10);
  const second = send();
  await pass(10);
  const late = [second, send()];
  expect(await peek(early, 80)).toBe(1);
  expect(await peek(Promise.race(late), 99)).toBe("pending");
  expect(await peek(Promise.all(late), 1)).toEqual([1, 1]);
  expect(server.names).toEqual(["EVALSHA", "SET", "WAIT", "EVALSHA", "EVALSHA", "SET", "WAIT"]);
});

it("a script that follows an acknowledged reply at once joins those that wait for the next WAIT", async () => {
  const { server, send } = await superviseConnected({}, ONE_REPLICA);
  server.replies = { WAIT: delay(100) };
  const chained = send().then(() => send());
  await pass(10);
  expect(await peek(Promise.all([chained, send()]), 190)).toEqual([1, 1]);
});

it.each([3, "2"])("the reply %j to WAIT is enough for two replicas", async (WAIT) => {
  const { server, send } = await superviseConnected({}, TWO_REPLICAS);
  server.replies = { WAIT };
  expect(await peek(send())).toBe(1);
});

it("too few replicas fail every script of their WAIT, but not the next one", async () => {
  const { server, send } = await superviseConnected({}, TWO_REPLICAS);
  server.replies = { WAIT: 1 };
  const failure = {
    hasRun: true,
    message: expect.stringContaining(
      "1 of 2 replicas (minReplicas) have acknowledged within 150 ms",
    ),
  };
  expect(await peek(Promise.all([send("a"), send("b")]))).toMatchObject([failure, failure]);
  server.replies = { WAIT: 2 };
  expect(await peek(send())).toBe(1);
});

it.each([
  ["SET", "OOM command not allowed", "OOM command not allowed"],
  ["WAIT", "ERR unknown command", "ERR unknown command"],
  ["SET", "NOPERM no permissions to run the 'set' command", "allow +wait and +set"],
  ["WAIT", "NOPERM no permissions to run the 'wait' command", "allow +wait and +set"],
])("a script has run but does not count if %s fails with '%s'", async (name, message, reason) => {
  const { server, send } = await superviseConnected({}, ONE_REPLICA);
  const cause = new Error(message);
  server.replies = { [name]: cause };
  expect(await peek(send())).toMatchObject({
    hasRun: true,
    message: `cannot wait for the replicas (minReplicas): ${reason}`,
    cause,
  });
});

it("a WAIT whose write is refused still holds up the next WAIT", async () => {
  const { server, send } = await superviseConnected({}, ONE_REPLICA);
  server.replies = { SET: new Error("OOM command not allowed"), WAIT: never };
  await peek(send());
  await peek(send());
  expect(server.names).toEqual(["EVALSHA", "SET", "WAIT", "EVALSHA"]);
});

it("a script that fails by itself keeps its own error, even if the WAIT fails, too", async () => {
  const { server, send } = await superviseConnected({}, ONE_REPLICA);
  const error = new Error("NOSCRIPT No matching script");
  server.replies = { EVALSHA: error, WAIT: 0 };
  expect(await peek(send())).toBe(error);
});

it("a script whose connection is lost during the WAIT reports the loss", async () => {
  const { server, first, send, countCloses } = await superviseConnected({}, ONE_REPLICA);
  server.replies = { WAIT: never };
  const reply = send();
  await pass();
  first.lose();
  expect(await peek(reply)).toMatchObject({ isConnectionLost: true });
  expect(countCloses()).toEqual([1]);
});

it("with minReplicas, a connection that is no longer ready is replaced", async () => {
  const { first, send, countCloses } = await superviseConnected({}, ONE_REPLICA);
  first.isReady = false;
  expect(await peek(send())).toBe(1);
  expect(countCloses()).toEqual([1, 0]);
});

it.each([
  [{}, undefined],
  [{ minReplicas: 0, timeoutMs: 100 }, undefined],
  [{ minReplicas: 1 }, { minReplicas: 1, waitTimeoutMs: 200 }],
  [
    { minReplicas: 2, timeoutMs: 1_002 },
    { minReplicas: 2, waitTimeoutMs: 400 },
  ],
  // With 0, WAIT would block forever.
  [
    { minReplicas: 1, timeoutMs: 2 },
    { minReplicas: 1, waitTimeoutMs: 1 },
  ],
])("the options %o mean the replication %o, without a warning", (options, replication) => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  expect(resolveReplication(options)).toEqual(replication);
  expect(warn).not.toHaveBeenCalled();
});

it.each([
  ["1", TypeError, "a string"],
  [-1, RangeError, "-1"],
  [1.5, RangeError, "1.5"],
  [NaN, RangeError, "NaN"],
  [Infinity, RangeError, "Infinity"],
])("the minReplicas %o is refused", (minReplicas, type, got) => {
  const resolve = () => resolveReplication({ minReplicas: minReplicas as number });
  expect(resolve).toThrow(type);
  expect(resolve).toThrow(`minReplicas must be a whole number of at least 0, got ${got}`);
});

it("nodes share an attached object only if its name and their replication are the same", () => {
  const names = [
    sharedName("supervisor", undefined),
    sharedName("supervisor", ONE_REPLICA),
    sharedName("supervisor", { ...ONE_REPLICA, minReplicas: 2 }),
    sharedName("supervisor", { ...ONE_REPLICA, waitTimeoutMs: 100 }),
    sharedName("pool", ONE_REPLICA),
  ];
  expect(new Set(names).size).toBe(names.length);
  expect(sharedName("supervisor", { ...ONE_REPLICA })).toBe(names[1]);
});
