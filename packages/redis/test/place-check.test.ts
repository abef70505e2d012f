import type { RedisNode } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { createNode, FakeClient, FakePool, imitateWorker, peek, SCRIPT } from "./fake-client.ts";

const REFUSAL = expect.stringMatching(/^this client gets no lock: /);
const URL = "redis://a:7000";

/** The adapter asks with a script on the user's connection. */
const countQuestions = ({ commandNames }: FakeClient): number =>
  commandNames.filter((name) => name === "EVAL").length;

/** Resolves with the reply to a command that asks for a lock, or with its error. */
function askForLock(node: RedisNode, leftMs = 1_000): Promise<unknown> {
  const acquisition = { startsWork: () => true, leftMs: () => leftMs };
  const { signal } = new AbortController();
  return node.send([...SCRIPT], { key: "a", signal, acquisition }).catch((error) => error);
}

async function lockThrice(node: RedisNode): Promise<void> {
  for (const _ of [1, 2, 3]) expect(await peek(askForLock(node))).toBe(1);
}

/** Makes the node before the client connects, so that no select() can have escaped it. */
async function createNodeFirst(client: FakeClient) {
  client.isOpen = false;
  const node = nodeRedisNode(client);
  client.open();
  await vi.advanceTimersByTimeAsync(0);
  return { client, node, own: client.duplicates.at(-1) as FakeClient };
}

/** The two connections do not find each other's marks, and the server grants every lock. */
const answerApart = ([name, script]: string[]): unknown =>
  name === "SELECT" ? "OK" : Number(script === SCRIPT[1]);

const withId = (_clientId: string, options = {}) =>
  Object.assign(new FakeClient(options), { _clientId });

it.each([
  [URL, 0],
  ["redis://a:7000/10", 0],
  ["unix:///0", 0],
  ["redis://a", 1],
  ["redis://a:7000/0", 1],
  ["unix://user:secret@/run/redis.sock?db=0", 1],
])("a new client with the URL %s and without an ID is asked %i times", async (url, count) => {
  const { client, node } = await createNodeFirst(new FakeClient({ url }));
  await lockThrice(node);
  expect(countQuestions(client)).toBe(count);
});

it("a new client whose ID agrees with its options is not asked", async () => {
  const { client, node } = await createNodeFirst(withId("127.0.0.1:1/0-1f2e3d4c"));
  await lockThrice(node);
  expect(countQuestions(client)).toBe(0);
});

it("a client that was open before its node was made is asked once, with a key beside the lock's", async () => {
  const { client, node } = await createNode(new FakeClient({ url: URL }));
  await lockThrice(node);
  expect(client.calls.map(([command]) => command)).toEqual([
    ["EVAL", expect.any(String), "1", expect.stringMatching(/^a:/), ":user", "2000"],
  ]);
});

it("the first lock is sent beside the question, and its grant waits for the answer", async () => {
  const { client, node, own } = await createNode();
  own.answer = answerApart;
  const deliver = client.holdReply();
  const reply = askForLock(node);
  expect(await peek(reply)).toBe("pending");
  expect(own.calls.at(-1)).toEqual([SCRIPT]);
  deliver(0);
  expect(await peek(reply)).toMatchObject({ message: REFUSAL, hasRun: true });
  expect(await peek(askForLock(node))).toMatchObject({ message: REFUSAL, code: "NOT_SENT" });
});

it("a refusal ends when the client is found in the database of its locks again", async () => {
  const { client, node, own } = await createNode();
  own.answer = client.answer = answerApart;
  expect(await peek(askForLock(node))).toMatchObject({ message: REFUSAL });
  client.answer = () => 1;
  await askForLock(node);
  await vi.advanceTimersByTimeAsync(0);
  await lockThrice(node);
});

it.each([
  [1_000, 200],
  [100, 50],
])(
  "with %i ms left, only the first grant waits %i ms for a blocked client",
  async (leftMs, waitMs) => {
    const { client, node } = await createNode();
    client.holdReply();
    const reply = askForLock(node, leftMs);
    await vi.advanceTimersByTimeAsync(waitMs - 1);
    expect(await peek(reply)).toBe("pending");
    await vi.advanceTimersByTimeAsync(2);
    expect(await peek(reply)).toBe(1);
    await lockThrice(node);
    expect(countQuestions(client)).toBe(1);
  },
);

it.each([
  [1, 1],
  [0, expect.objectContaining({ message: REFUSAL })],
])(
  "the late answer of a blocked client counts, and our connection looks again: %i",
  async (found, next) => {
    const { client, node, own } = await createNode();
    own.answer = answerApart;
    const deliver = client.holdReply();
    askForLock(node);
    await vi.advanceTimersByTimeAsync(1_000);
    own.answer = () => found;
    deliver(0);
    await vi.advanceTimersByTimeAsync(0);
    expect(await peek(askForLock(node))).toEqual(next);
  },
);

it.each([
  ["another server", withId("b:1/0-1f2e3d4c"), /socket object/],
  ["another database", withId("a:7000/3-1f2e3d4c", { url: `${URL}/0`, database: 0 }), /\(\/0\)/],
])("a client that cannot answer is refused if its ID names %s", async (_, client, cause) => {
  const { node } = await createNode(client);
  client.refuse("ERR only (P)SUBSCRIBE is allowed in this context");
  expect(await peek(askForLock(node))).toMatchObject({ message: expect.stringMatching(cause) });
});

it("the question waits until the user's client has reconnected", async () => {
  const { client, node } = await createNode();
  client.fail(new Error("Socket closed unexpectedly"));
  askForLock(node);
  await vi.advanceTimersByTimeAsync(1_000);
  await lockThrice(node);
  expect(countQuestions(client)).toBe(0);
  client.open();
  await vi.advanceTimersByTimeAsync(0);
  expect(countQuestions(client)).toBe(1);
});

it.each([
  ["LOADING Redis is loading the dataset in memory", 3],
  ["NOPERM this user has no permissions to run the 'eval' command", 1],
])("if the server answers the question with %s, three locks ask %i times", async (text, count) => {
  const { client, node, own } = await createNode();
  client.refuse(text);
  own.answer = ([, script]) => (script === SCRIPT[1] ? 1 : Promise.reject(new Error(text)));
  await lockThrice(node);
  expect(countQuestions(client)).toBe(count);
});

it("a client whose transaction is older than its node is asked again only after EXEC", async () => {
  const { client, node } = await createNode();
  client.answer = () => "QUEUED";
  await lockThrice(node);
  expect(countQuestions(client)).toBe(1);
  client.answer = () => 1;
  await client.sendCommand(["EXEC"]);
  await lockThrice(node);
  expect(countQuestions(client)).toBe(2);
});

it("a client that blocks for longer than the marks last is refused only after a second question", async () => {
  const { client, node, own } = await createNode();
  own.answer = answerApart;
  const deliver = client.holdReply();
  askForLock(node);
  await vi.advanceTimersByTimeAsync(5_000);
  const deliverSecond = client.holdReply();
  deliver(0);
  await vi.advanceTimersByTimeAsync(5_000);
  await lockThrice(node);
  deliverSecond(0);
  await vi.advanceTimersByTimeAsync(0);
  expect(countQuestions(client)).toBe(2);
  expect(await peek(askForLock(node))).toMatchObject({ message: REFUSAL });
});

it("a client is asked again, and not refused, if our connection has answered after the marks expired", async () => {
  const { client, node, own } = await createNode();
  own.answer = client.answer = answerApart;
  const deliver = own.holdReply();
  askForLock(node);
  await vi.advanceTimersByTimeAsync(2_200);
  client.answer = () => 1;
  deliver(0);
  await vi.advanceTimersByTimeAsync(0);
  await lockThrice(node);
  expect(countQuestions(client)).toBe(2);
});

it("a subscribed client is asked again only after its last subscription", async () => {
  const client = Object.assign(new FakeClient(), { isPubSubActive: true });
  const { node } = await createNode(client);
  client.refuse("ERR only (P)SUBSCRIBE is allowed in this context");
  await lockThrice(node);
  expect(countQuestions(client)).toBe(1);
  Object.assign(client, { isPubSubActive: false, answer: () => 1 });
  await lockThrice(node);
  expect(countQuestions(client)).toBe(2);
});

it("in a Worker the client is not asked, as it may belong to another request, but select() is refused", async () => {
  imitateWorker();
  const { client, node } = await createNode();
  await lockThrice(node);
  client.answer = answerApart;
  await client.select(3);
  expect(await peek(askForLock(node))).toMatchObject({ message: REFUSAL });
  await client.select(0);
  await lockThrice(node);
  expect(countQuestions(client)).toBe(0);
});

it("the client of a pool is not asked, and a task may select another database on it", async () => {
  const client = new FakeClient({ url: URL });
  const node = nodeRedisNode(new FakePool(client));
  await lockThrice(node);
  client.answer = answerApart;
  await client.select(3);
  await lockThrice(node);
  expect(countQuestions(client)).toBe(0);
});

it("a client whose database is NaN may select database 0", async () => {
  const { client, node } = await createNode(new FakeClient({ database: Number.NaN }));
  client.answer = answerApart;
  await client.select(0);
  await lockThrice(node);
});

const OUT_OF_MEMORY = "OOM command not allowed when used memory > 'maxmemory'.";

async function failTwentyLocks(node: RedisNode, own: FakeClient, rejection: string): Promise<void> {
  own.refuse(rejection);
  for (let count = 0; count < 20; count++)
    expect(await peek(askForLock(node))).toMatchObject({ message: rejection });
}

it.each([OUT_OF_MEMORY, "NOPERM No permissions to access a key"])(
  "questions that fail with %s leave no listeners on a client that reconnects, and only one is sent later",
  async (rejection) => {
    const { client, node, own } = await createNode();
    client.fail(new Error("Socket closed unexpectedly"));
    const listeners = client.listenerCount("ready");
    await failTwentyLocks(node, own, rejection);
    expect(client.listenerCount("ready")).toBe(listeners);
    client.open();
    await vi.advanceTimersByTimeAsync(0);
    expect(countQuestions(client)).toBe(1);
  },
);

it("questions that fail on our connection do not pile up in the queue of a blocked client", async () => {
  const { client, node, own } = await createNode();
  const deliver = client.holdReply();
  await failTwentyLocks(node, own, OUT_OF_MEMORY);
  expect(countQuestions(client)).toBe(1);
  deliver(0);
  await vi.advanceTimersByTimeAsync(0);
  expect(countQuestions(client)).toBe(2);
});

it("after failed questions, the first grant is refused if the client reconnects to another database", async () => {
  const { client, node, own } = await createNode();
  client.fail(new Error("Socket closed unexpectedly"));
  await failTwentyLocks(node, own, OUT_OF_MEMORY);
  own.answer = client.answer = answerApart;
  const reply = askForLock(node);
  expect(await peek(reply)).toBe("pending");
  client.open();
  expect(await peek(reply)).toMatchObject({ message: REFUSAL });
});

it("a question follows the commands that the user sends when the client is ready again", async () => {
  const { client, node } = await createNode();
  client.on("ready", () => client.sendCommand(["AUTH", "secret"]));
  client.fail(new Error("Socket closed unexpectedly"));
  await peek(askForLock(node));
  client.open();
  await vi.advanceTimersByTimeAsync(0);
  expect(client.commandNames).toEqual(["AUTH", "EVAL"]);
});
