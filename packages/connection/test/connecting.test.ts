import { expect, it, vi } from "vitest";
import { STILL_CONNECTING } from "../src/index.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { supervise, superviseConnected } from "./supervise.ts";

useFakeTime();

const REFUSED = new Error("connect ECONNREFUSED");
const NOT_CONNECTED = {
  code: "NOT_SENT",
  message: "not connected to node: connect ECONNREFUSED",
  cause: REFUSED,
};

it("open() connects ahead of the first command, and only once", async () => {
  const { supervisor, connections, send, listLogs } = supervise();
  await pass(1_000);
  expect(connections).toHaveLength(0);
  supervisor.open();
  supervisor.open();
  await pass();
  supervisor.open();
  send();
  expect(listLogs()).toEqual([["EVALSHA a"]]);
});

it("an open connection needs no timer, and stays open", async () => {
  const { countCloses } = await superviseConnected();
  expect(vi.getTimerCount()).toBe(0);
  await pass(60_000);
  expect(countCloses()).toEqual([0]);
});

it("commands wait for the handshake, and notReady says so", async () => {
  const { supervisor, server, send, listLogs } = supervise();
  server.handshakeMs = 50;
  const reply = send();
  await pass(49);
  expect(listLogs()).toEqual([[]]);
  expect(supervisor.notReady).toBe(STILL_CONNECTING);
  expect(await peek(reply, 1)).toBe(1);
  expect(supervisor.notReady).toBeUndefined();
});

it("a failed attempt rejects its commands as not sent, and nothing reconnects without a command", async () => {
  const { server, send, countCloses } = supervise();
  server.refusal = REFUSED;
  expect(await peek(Promise.all([send(), send()]))).toMatchObject([NOT_CONNECTED, NOT_CONNECTED]);
  await pass(60_000);
  expect(countCloses()).toEqual([1]);
});

it("for 100 ms from the start of a failed attempt, commands fail at once with its cause", async () => {
  const { server, send, listStartsMs } = supervise();
  server.refusal = REFUSED;
  server.handshakeMs = 60;
  await peek(send(), 99);
  server.refusal = undefined;
  expect(await peek(send())).toMatchObject(NOT_CONNECTED);
  await pass(1);
  expect(await peek(send(), 60)).toBe(1);
  expect(listStartsMs()).toEqual([0, 100]);
});

it("open() does not wait for the pause after a failed attempt, and forgets its cause", async () => {
  const { supervisor, server, send } = supervise();
  server.refusal = REFUSED;
  await peek(send());
  server.refusal = undefined;
  supervisor.open();
  const reply = send();
  expect(supervisor.notReady).toBe(STILL_CONNECTING);
  expect(await peek(reply)).toBe(1);
});

it("a command that came 100 ms or more after the start of a failing attempt gets another one", async () => {
  const { supervisor, server, send, moveAddress, listLogs } = supervise();
  server.refusal = REFUSED;
  server.handshakeMs = 500;
  send("first");
  await pass(99);
  const early = send("early");
  await pass(1);
  const late = send("late");
  moveAddress().handshakeMs = 50;
  expect(await peek(early, 400)).toMatchObject(NOT_CONNECTED);
  expect(supervisor.notReady).toBe("connect ECONNREFUSED");
  expect(await peek(late, 50)).toBe(1);
  expect(listLogs()).toEqual([[], ["EVALSHA late"]]);
});

it("a successful attempt forgets the cause of an earlier failure", async () => {
  const { supervisor, server, connections, send } = supervise();
  server.refusal = REFUSED;
  await peek(send(), 100);
  server.refusal = undefined;
  await peek(send());
  connections[1]!.lose();
  send();
  expect(supervisor.notReady).toBe(STILL_CONNECTING);
});

it("a second attempt starts after two seconds, and ends the first one if it succeeds", async () => {
  const { server, send, moveAddress, listStartsMs, countCloses } = supervise();
  server.handshakeMs = Infinity;
  const reply = send();
  moveAddress();
  expect(await peek(reply, 2_000)).toBe(1);
  expect(listStartsMs()).toEqual([0, 2_000]);
  expect(countCloses()).toEqual([1, 0]);
  expect(vi.getTimerCount()).toBe(0);
});

it("a slow handshake goes on beside later attempts, and ends them when it succeeds", async () => {
  const { server, send, listLogs, countCloses } = supervise();
  server.handshakeMs = 5_000;
  expect(await peek(send(), 5_000)).toBe(1);
  expect(listLogs()).toEqual([["EVALSHA a"], [], []]);
  expect(countCloses()).toEqual([0, 1, 1]);
});

it("the attempts that a success has ended do not count as failures", async () => {
  const { server, connections, send, moveAddress } = supervise();
  server.handshakeMs = 2_050;
  await peek(send(), 2_050);
  moveAddress();
  connections[0]!.lose();
  expect(await peek(send())).toBe(1);
});

it("commands go on waiting for a slow handshake if later attempts are refused", async () => {
  const { server, send, moveAddress, listStartsMs } = supervise();
  server.handshakeMs = 5_000;
  const reply = send();
  moveAddress().refusal = new Error("ERR max number of clients reached");
  expect(await peek(reply, 5_000)).toBe(1);
  expect(listStartsMs()).toEqual([0, 2_000, 4_000]);
});

it("without a waiting command, a slow attempt gets no second one until a command comes", async () => {
  const { supervisor, server, send, moveAddress, listStartsMs } = supervise();
  server.handshakeMs = Infinity;
  supervisor.open();
  moveAddress();
  await pass(5_000);
  expect(await peek(send())).toBe(1);
  expect(listStartsMs()).toEqual([0, 5_000]);
});

it("an attempt has its full two seconds, even if it follows a failed one", async () => {
  const { server, send, moveAddress, listStartsMs } = supervise();
  server.refusal = REFUSED;
  await peek(send(), 1_500);
  moveAddress().handshakeMs = Infinity;
  await peek(send(), 2_000);
  expect(listStartsMs()).toEqual([0, 1_500, 3_500]);
});

it("a command fails after ten seconds without a handshake, and every attempt is closed in the end", async () => {
  const { server, send, countCloses } = supervise();
  server.handshakeMs = Infinity;
  const reply = send();
  expect(await peek(reply, 9_999)).toBe("pending");
  expect(await peek(reply, 1)).toMatchObject({
    code: "NOT_SENT",
    message: `not connected to node: ${STILL_CONNECTING}`,
  });
  await pass(10_000);
  expect(new Set(countCloses())).toEqual(new Set([1]));
  expect(vi.getTimerCount()).toBe(0);
});

it("a connection that reports a handshake after its failure is not used", async () => {
  const { server, connections, send, listLogs } = supervise();
  server.handshakeMs = Infinity;
  const reply = send();
  connections[0]!.lose(REFUSED);
  connections[0]!.accept();
  expect(await peek(reply)).toMatchObject(NOT_CONNECTED);
  expect(listLogs()).toEqual([[]]);
});

it("a connection that stops being ready right after its handshake is closed unused", async () => {
  const { server, connections, send, countCloses } = supervise();
  server.handshakeMs = Infinity;
  const reply = send();
  connections[0]!.accept();
  connections[0]!.isReady = false;
  expect(await peek(reply)).toMatchObject({ code: "NOT_SENT" });
  expect(countCloses()).toEqual([1]);
});
