import { expect, it, vi } from "vitest";
import { delay, never } from "./fake-driver.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { ONE_REPLICA, supervise, superviseConnected } from "./supervise.ts";

useFakeTime();

const NOPERM = new Error("NOPERM this user has no permissions");

it.each([
  ["without", undefined],
  ["with", ONE_REPLICA],
])(
  "%s minReplicas, subscriptions share a connection that carries no locks",
  async (_, replication) => {
    const { listen, listLogs } = await superviseConnected({}, replication);
    const [{ end }] = await Promise.all([listen("a"), listen("b")]);
    await listen("c");
    await peek(end());
    expect(listLogs()).toEqual([
      [],
      ["SUBSCRIBE a", "SUBSCRIBE b", "SUBSCRIBE c", "UNSUBSCRIBE a"],
    ]);
  },
);

it("a message calls the listeners of its channel, and no others", async () => {
  const { connections, listen } = supervise();
  const subscriptions = [await listen("a"), await listen("a"), await listen("b")];
  connections[0]!.publish("a");
  connections[0]!.publish("unknown");
  expect(subscriptions.map(({ listener }) => listener.mock.calls.length)).toEqual([1, 1, 0]);
});

it("a subscription resolves only when the server has confirmed it, and then leaves no timer", async () => {
  const { supervisor, server } = supervise();
  server.replies = { SUBSCRIBE: delay(100) };
  for (const channel of ["first", "second"]) {
    const subscribed = supervisor.subscribe(channel, () => {});
    expect(await peek(subscribed, 99)).toBe("pending");
    expect(await peek(subscribed, 1)).toBeTypeOf("function");
  }
  expect(vi.getTimerCount()).toBe(0);
});

it("a channel is left when its last subscription ends, even if all have the same listener", async () => {
  const { server, connections, listen } = supervise();
  const { listener, end: endFirst } = await listen("a");
  const { end: endSecond } = await listen("a", listener);
  await peek(endFirst());
  connections[0]!.publish("a");
  expect(server.names).not.toContain("UNSUBSCRIBE");
  await peek(endSecond());
  connections[0]!.publish("a");
  expect(server.commands.at(-1)).toEqual(["UNSUBSCRIBE", "a"]);
  expect(listener).toHaveBeenCalledOnce();
});

it("ending a subscription a second time does nothing", async () => {
  const { listen, listLogs } = supervise();
  const { end } = await listen("a");
  expect(await peek(end())).toBeUndefined();
  expect(await peek(end())).toBeUndefined();
  expect(listLogs()).toEqual([["SUBSCRIBE a", "UNSUBSCRIBE a"]]);
});

it("the end of a subscription waits for the server, unless it is the last one", async () => {
  const { server, listen } = supervise();
  const [first, last] = [await listen("a"), await listen("b")];
  server.replies = { UNSUBSCRIBE: never };
  expect(await peek(first.end())).toBe("pending");
  expect(await peek(last.end())).toBeUndefined();
});

it.each([
  [NOPERM, true],
  [NOPERM, false],
  [new Error("BUSY Redis is busy"), true],
])(
  "a channel refused with %s keeps no listener, and disturbs no other (hasCredentials: %s)",
  async (refusal, hasCredentials) => {
    const { supervisor, server, connections, listen, countCloses } = supervise({ hasCredentials });
    await listen("a");
    server.replies = { SUBSCRIBE: refusal };
    const listener = vi.fn();
    expect(await peek(supervisor.subscribe("b", listener))).toBe(refusal);
    connections[0]!.publish("b");
    expect(listener).not.toHaveBeenCalled();
    expect(countCloses()).toEqual([0]);
  },
);

it("a connection that turns out not to be logged in is closed, and the next one opens after five seconds", async () => {
  const { supervisor, server, listen, countCloses } = supervise();
  const cause = new Error("NOAUTH Authentication required.");
  server.replies = { SUBSCRIBE: cause };
  expect(await peek(supervisor.subscribe("a", vi.fn()), 4_999)).toBe(cause);
  server.replies = {};
  expect(await peek(supervisor.subscribe("a", vi.fn()), 1)).toMatchObject({ cause });
  await listen("a");
  expect(countCloses()).toEqual([1, 0]);
});

it("a subscription that gets no connection is rejected with the cause, and nothing is retried for it", async () => {
  const { supervisor, server, listLogs } = supervise();
  server.refusal = new Error("connect ECONNREFUSED");
  expect(await peek(supervisor.subscribe("a", () => {}))).toMatchObject({
    code: "NOT_SENT",
    message: "not connected to cache:7000: connect ECONNREFUSED",
  });
  expect(vi.getTimerCount()).toBe(0);
  expect(listLogs()).toEqual([[]]);
});

it("the connection is closed 30 seconds after its last subscription", async () => {
  const { listen, countCloses } = supervise();
  const [first, last] = [await listen("a"), await listen("b")];
  await peek(first.end(), 60_000);
  await peek(last.end(), 29_999);
  expect(countCloses()).toEqual([0]);
  await pass(1);
  expect(countCloses()).toEqual([1]);
});

it("a subscription within 30 seconds of the last one reuses the connection, and keeps it open", async () => {
  const { listen, countCloses } = supervise();
  await peek((await listen("a")).end(), 29_999);
  await listen("b");
  await pass(60_000);
  await listen("c");
  expect(countCloses()).toEqual([0]);
});

it("an idle connection is not reused after the machine has slept for over 30 seconds", async () => {
  const { listen, listLogs, countCloses } = supervise();
  await peek((await listen("a")).end());
  vi.setSystemTime(Date.now() + 30_001);
  await listen("b");
  expect(listLogs()[1]).toEqual(["SUBSCRIBE b"]);
  expect(countCloses()).toEqual([1, 0]);
});

it("an idle connection that is no longer ready is not reused", async () => {
  const { connections, listen, countCloses } = supervise();
  await peek((await listen("a")).end());
  connections[0]!.isReady = false;
  await listen("b");
  expect(countCloses()).toEqual([1, 0]);
});

it("an idle connection that the server closes is not replaced, and does not delay the next subscription", async () => {
  const { connections, listen, countCloses } = supervise();
  await peek((await listen("a")).end());
  connections[0]!.lose();
  expect(vi.getTimerCount()).toBe(0);
  await listen("b");
  await pass(60_000);
  expect(countCloses()).toEqual([1, 0]);
});

it("channels that the server refuses to leave cost one new connection, a second after the first refusal", async () => {
  const { server, listen, listLogs, listStartsMs, countCloses } = supervise();
  const [first, second] = [await listen("a"), await listen("b"), await listen("kept")];
  server.replies = { UNSUBSCRIBE: NOPERM };
  expect(await peek(first.end(), 500)).toBe(NOPERM);
  expect(await peek(second.end(), 5_000)).toBe(NOPERM);
  expect(listStartsMs()).toEqual([0, 1_000]);
  expect(listLogs()[1]).toEqual(["SUBSCRIBE kept"]);
  expect(countCloses()).toEqual([1, 0]);
});

it("the connection is closed at once if the server refuses to leave the last channel", async () => {
  const { server, listen, countCloses } = supervise();
  server.replies = { UNSUBSCRIBE: NOPERM };
  expect(await peek((await listen("a")).end())).toBeUndefined();
  expect(countCloses()).toEqual([1]);
  expect(vi.getTimerCount()).toBe(0);
});

it("a late refusal to leave the last channel does not end a subscription that has begun since", async () => {
  const { server, listen, listLogs, countCloses } = supervise();
  server.replies = { UNSUBSCRIBE: delay(100, NOPERM) };
  await peek((await listen("a")).end());
  await listen("b");
  await pass(100);
  expect(countCloses()).toEqual([0]);
  await pass(1_000);
  expect(listLogs()[1]).toEqual(["SUBSCRIBE b"]);
});

it("a subscription ends without an error if its connection is lost meanwhile", async () => {
  const { server, connections, listen } = supervise();
  const [{ end }] = [await listen("a"), await listen("b")];
  server.hang();
  const ended = end();
  connections[0]!.lose();
  expect(await peek(ended)).toBeUndefined();
});

it("close() leaves no timer after several refusals to leave a channel, and causes no pause", async () => {
  const { supervisor, server, listen } = supervise();
  const [first, second] = [await listen("a"), await listen("b"), await listen("kept")];
  server.replies = { UNSUBSCRIBE: NOPERM };
  await peek(Promise.allSettled([first.end(), second.end()]));
  supervisor.close();
  expect(vi.getTimerCount()).toBe(0);
  expect(await peek(supervisor.subscribe("c", vi.fn()))).toBeTypeOf("function");
});
