import { expect, it, vi } from "vitest";
import { delay } from "./fake-driver.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { ONE_REPLICA, supervise, superviseConnected } from "./supervise.ts";

useFakeTime();

it("close() ends both connections, rejects the commands in flight with its cause, and leaves no timer", async () => {
  const { client, supervisor, server, send, listen, countCloses } = await superviseConnected();
  await (await listen("a")).end();
  server.hang();
  const reply = send();
  client.isOpen = false;
  supervisor.close({ cause: new Error("the user has quit") });
  expect(await peek(reply)).toMatchObject({
    message: "not connected to node: the user has quit",
    isConnectionLost: true,
  });
  expect(countCloses()).toEqual([1, 1]);
  expect(vi.getTimerCount()).toBe(0);
});

it("with `drainMs`, the connection takes no more commands, and ends after its last answer", async () => {
  const { client, supervisor, server, send, listLogs, countCloses } = await superviseConnected();
  server.replies = { EVALSHA: delay(100) };
  const early = send("a");
  await pass(50);
  const late = send("b");
  client.isOpen = false;
  supervisor.close({ drainMs: 1_000 });
  expect(await peek(send("c"))).toMatchObject({ code: "NOT_SENT" });
  expect(await peek(Promise.all([early, late]), 100)).toEqual([1, 1]);
  await pass(1);
  expect(listLogs()).toEqual([["EVALSHA a", "EVALSHA b"]]);
  expect(countCloses()).toEqual([1]);
});

it("with `drainMs`, a connection without commands in flight ends at once", async () => {
  const { supervisor, countCloses } = await superviseConnected();
  supervisor.close({ drainMs: 1_000 });
  expect(countCloses()).toEqual([1]);
});

it("with `drainMs`, a hung server gets that long, and then its commands are rejected", async () => {
  const { client, supervisor, server, send, countCloses } = await superviseConnected();
  server.hang();
  const reply = send();
  client.isOpen = false;
  supervisor.close({ drainMs: 1_000 });
  expect(await peek(reply, 999)).toBe("pending");
  expect(await peek(reply, 1)).toMatchObject({ isConnectionLost: true });
  expect(countCloses()).toEqual([1]);
  expect(vi.getTimerCount()).toBe(0);
});

it("with `drainMs`, a command that waits for a new connection is still sent", async () => {
  const { client, supervisor, server, send, countCloses } = supervise();
  server.handshakeMs = 500;
  const reply = send();
  client.isOpen = false;
  supervisor.close({ drainMs: 1_000 });
  expect(await peek(send())).toMatchObject({ code: "NOT_SENT" });
  expect(await peek(reply, 500)).toBe(1);
  await pass(500);
  expect(countCloses()).toEqual([1]);
});

it.each([1_000, undefined])(
  "a command that waits for the probe of an idle connection is written before the close (drainMs: %s)",
  async (drainMs) => {
    const { client, supervisor, server, send, listLogs } = await superviseConnected();
    await pass(60_000);
    server.replies = { PTTL: delay(100) };
    send("a");
    client.isOpen = false;
    supervisor.close({ drainMs });
    expect(listLogs()).toEqual([["PTTL a", "EVALSHA a"]]);
  },
);

it("with `drainMs`, a client that is opened again at once keeps its new connection", async () => {
  const { supervisor, server, send, countCloses } = await superviseConnected();
  server.replies = { EVALSHA: delay(100) };
  send();
  supervisor.close({ drainMs: 1_000 });
  supervisor.open();
  await pass(2_000);
  expect(countCloses()).toEqual([1, 0]);
});

it("a connection is closed only once if it is told to drain after its end", async () => {
  const { supervisor, server, send, countCloses } = await superviseConnected();
  server.hang();
  send();
  supervisor.close();
  supervisor.close({ drainMs: 1_000 });
  await pass(1);
  expect(countCloses()).toEqual([1]);
});

it("close() also ends a replaced connection that still waits for an answer", async () => {
  const { supervisor, server, send, moveAddress, countCloses } = await superviseConnected();
  server.hang();
  const reply = send();
  moveAddress();
  await pass(2_001);
  await peek(send(), 200);
  expect(countCloses()).toEqual([0, 0]);
  supervisor.close();
  expect(await peek(reply)).toMatchObject({ isConnectionLost: true });
  expect(countCloses()).toEqual([1, 1]);
});

it("close() ends all attempts to connect, and rejects the commands that wait for them", async () => {
  const { client, supervisor, server, send, countCloses } = supervise();
  server.handshakeMs = Infinity;
  const reply = send();
  await pass(3_000);
  client.isOpen = false;
  const cause = new Error("the user has quit");
  supervisor.close({ cause });
  const refused = {
    code: "NOT_SENT",
    message: "not connected to node: the user has quit, call client.connect() first",
    cause,
  };
  expect(await peek(reply)).toMatchObject(refused);
  expect(await peek(send())).toMatchObject(refused);
  expect(countCloses()).toEqual([1, 1]);
  expect(vi.getTimerCount()).toBe(0);
});

it("a closed client gets no connection, and its errors say what to do", async () => {
  const { supervisor, connections, send } = supervise({ isOpen: false, adviceIfClosed: "open it" });
  supervisor.open();
  expect(await peek(send())).toMatchObject({
    code: "NOT_SENT",
    message: "not connected to node: closed, open it",
  });
  expect(await peek(supervisor.subscribe("a", () => {}))).toMatchObject({
    code: "NOT_SENT",
    message: "not connected to cache:7000: closed, open it",
  });
  expect(connections).toEqual([]);
});

it.each([
  ["without", undefined],
  ["with", ONE_REPLICA],
])(
  "%s minReplicas, nothing is sent once the client is closed, even before close() is called",
  async (_, replication) => {
    const { client, send, listLogs } = await superviseConnected({}, replication);
    await pass(60_000);
    client.isOpen = false;
    expect(await peek(send())).toMatchObject({ code: "NOT_SENT" });
    expect(listLogs()).toEqual([[]]);
  },
);

it("a command that waits for another attempt is rejected if the client has closed meanwhile", async () => {
  const { client, server, connections, send } = supervise();
  server.refusal = new Error("connect ECONNREFUSED");
  server.handshakeMs = 500;
  await peek(send(), 200);
  const reply = send();
  client.isOpen = false;
  expect(await peek(reply, 300)).toMatchObject({ code: "NOT_SENT" });
  expect(connections).toHaveLength(1);
});

it("a client that is opened again connects at once, even if an attempt has just failed", async () => {
  const { supervisor, server, send } = supervise();
  server.refusal = new Error("connect ECONNREFUSED");
  await peek(send());
  supervisor.close();
  server.refusal = undefined;
  expect(await peek(send())).toBe(1);
});
