import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { perRequest } from "../src/index.ts";
import { delay } from "./fake-driver.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { READONLY, supervise, WRONGPASS } from "./supervise.ts";

// The tests in the real runtime are in tests/runtimes.

/** The request that is running. At module level there is none. */
let request: number | undefined;

/** As in workerd, a socket can be created only in a request, and used only in the same one. */
class FakeWebSocketPair {
  readonly 0: { readonly readyState: number };

  constructor() {
    if (request === undefined) throw new Error("Disallowed operation called within global scope");
    const owner = request;
    this[0] = {
      get readyState() {
        if (request !== owner)
          throw new Error("Cannot perform I/O on behalf of a different request");
        return 1;
      },
    };
  }
}

useFakeTime();
beforeEach(() => {
  request = 1;
  vi.stubGlobal("WebSocketPair", FakeWebSocketPair);
});
afterEach(() => void vi.unstubAllGlobals());

/** Returns a function that reads a value in a request. Values are numbered in the order of their creation. */
function createCounter() {
  let count = 0;
  const read = perRequest(() => ++count);
  return (reader: number) => {
    request = reader;
    return read();
  };
}

it("in workerd, each request has its own value, also when requests take turns", () => {
  expect([1, 1, 2, 1, 3, 2].map(createCounter())).toEqual([1, 1, 2, 1, 3, 2]);
});

it("in workerd, the values of the 64 requests that were active last are remembered", () => {
  const readIn = createCounter();
  for (let reader = 1; reader <= 64; reader++) readIn(reader);
  expect([64, 64, 1, 65, 1, 3, 2].map(readIn)).toEqual([64, 64, 1, 65, 1, 3, 66]);
});

it("in workerd, each request has its own connections for locks and subscriptions", async () => {
  const { send, listen, listLogs } = supervise();
  for (request of [1, 2, 1]) {
    await peek(send(`key-${request}`));
    await listen(`channel-${request}`);
  }
  expect(listLogs()).toEqual([
    ["EVALSHA key-1", "EVALSHA key-1"],
    ["SUBSCRIBE channel-1", "SUBSCRIBE channel-1"],
    ["EVALSHA key-2"],
    ["SUBSCRIBE channel-2"],
  ]);
});

it("in workerd, a supervisor can be created, opened and read at module level, and is not ordered", () => {
  request = undefined;
  const { supervisor, connections } = supervise();
  supervisor.open();
  const { notReady, isOrdered, isAtMostOnce } = supervisor;
  expect([notReady, isOrdered, isAtMostOnce]).toEqual([undefined, false, true]);
  expect(connections).toEqual([]);
});

it("in workerd, the user's connection does not stand in, as it may belong to another request", async () => {
  const { client, server, send } = supervise();
  server.refusal = new Error(WRONGPASS);
  expect(await peek(send())).toMatchObject({ code: "NOT_SENT" });
  expect(client.shared.commands).toEqual([]);
});

it("in workerd, the connection for subscriptions ends with the last one", async () => {
  const { listen, countCloses } = supervise();
  await peek((await listen("a")).end());
  expect(countCloses()).toEqual([1]);
});

it("in workerd, a slow SUBSCRIBE does not cost another of the request's few connections", async () => {
  const { supervisor, server, listen, countCloses } = supervise();
  await listen("a");
  server.replies = { SUBSCRIBE: delay(3_000) };
  expect(await peek(supervisor.subscribe("b", vi.fn()), 3_000)).toBeTypeOf("function");
  expect(countCloses()).toEqual([0]);
});

it("in workerd, a request that finds a new primary moves only its own subscriptions", async () => {
  const { server, send, listen, moveAddress } = supervise();
  for (request of [1, 2]) await listen(`channel-${request}`);
  await peek(send());
  server.replies = { EVALSHA: new Error(READONLY) };
  const primary = moveAddress();
  send();
  await pass();
  const subscriptions = primary.commands.filter(([name]) => name === "SUBSCRIBE");
  expect(subscriptions).toEqual([["SUBSCRIBE", "channel-2"]]);
});
