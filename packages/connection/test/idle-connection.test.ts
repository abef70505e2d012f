import { expect, it } from "vitest";
import { delay, never } from "./fake-driver.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { superviseConnected } from "./supervise.ts";

useFakeTime();

async function superviseIdle() {
  const supervised = await superviseConnected();
  await pass(30_001);
  return supervised;
}

it("a connection that is used every 30 seconds is never probed", async () => {
  const { send, listLogs } = await superviseConnected();
  await pass(30_000);
  await peek(send("a"), 30_000);
  await peek(send("b"));
  expect(listLogs()).toEqual([["EVALSHA a", "EVALSHA b"]]);
});

it("after over 30 idle seconds, commands wait in order for the answer to one probe", async () => {
  const { supervisor, server, send, listLogs } = await superviseIdle();
  server.replies = { PTTL: delay(199) };
  const replies = Promise.all([send("a"), send("b")]);
  await pass(198);
  expect(listLogs()).toEqual([["PTTL a"]]);
  expect(supervisor.notReady).toBe("checking an idle connection");
  expect(await peek(replies, 1)).toEqual([1, 1]);
  await pass(10_000);
  expect(listLogs()).toEqual([["PTTL a", "EVALSHA a", "EVALSHA b"]]);
});

it("an idle connection that refuses the probe is still used", async () => {
  const { server, send, listLogs } = await superviseIdle();
  server.replies = { PTTL: new Error("NOPERM this user has no permissions") };
  expect(await peek(send())).toBe(1);
  expect(listLogs()).toEqual([["PTTL a", "EVALSHA a"]]);
});

it("a new connection takes the commands without a trial if the probe is unanswered for 200 ms", async () => {
  const { supervisor, server, send, listLogs, countCloses } = await superviseIdle();
  server.replies = { PTTL: never };
  const reply = send();
  expect(await peek(reply, 199)).toBe("pending");
  expect(await peek(reply, 1)).toBe(1);
  expect(listLogs()).toEqual([["PTTL a"], ["EVALSHA a"]]);
  expect(countCloses()).toEqual([1, 0]);
  expect(supervisor.isOrdered).toBe(true);
});

it("a new connection needs no trial after an idle time, even if an old command is unanswered", async () => {
  const { server, send, moveAddress, listLogs } = await superviseConnected();
  server.hang();
  await peek(send("old"), 30_001);
  moveAddress();
  expect(await peek(send(), 200)).toBe(1);
  expect(listLogs()[1]).toEqual(["EVALSHA a"]);
});

it("an idle connection is kept if it answers the probe before the new one is open", async () => {
  const { server, send, listLogs, countCloses } = await superviseIdle();
  server.replies = { PTTL: delay(300) };
  server.handshakeMs = 150;
  expect(await peek(send(), 300)).toBe(1);
  await pass(1_000);
  expect(listLogs()).toEqual([["PTTL a", "EVALSHA a"], []]);
  expect(countCloses()).toEqual([0, 1]);
});

it("commands go to a slow idle connection if the server admits no other one", async () => {
  const { server, send } = await superviseIdle();
  server.replies = { PTTL: never };
  server.refusal = new Error("ERR max number of clients reached");
  expect(await peek(send(), 200)).toBe(1);
});

it("a connection that is lost during its probe is replaced at once, and fails no command", async () => {
  const { first, send, listLogs } = await superviseIdle();
  const reply = send();
  first.lose();
  expect(await peek(reply)).toBe(1);
  expect(listLogs()).toEqual([["PTTL a"], ["EVALSHA a"]]);
});
