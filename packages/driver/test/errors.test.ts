import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createFailingNode, createNode, never, pass, send } from "./fake-node.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ["this realm", new Error("ERR no")],
  ["another realm, as in Jest", runInNewContext("new Error('ERR no')")],
  ["the Web APIs", new DOMException("ERR no")],
])("an error of %s reaches the caller as the same object", async (_, error) => {
  const { node } = createNode(({ connection }) => ({
    ...connection,
    send: () => Promise.reject(error),
  }));
  expect(await send(node)).toBe(error);
});

it.each([
  ["an error", (message: string) => Object.assign(new Error(message), { command: ["secret"] })],
  ["a plain object", (message: string) => ({ message, command: ["secret"] })],
])("a refused login does not show the password that %s contains", async (_, createRefusal) => {
  const refusal = createRefusal("ERR unknown command 'AUTH', with args beginning with: 'secret'");
  const error = (await send(createNode(() => Promise.reject(refusal)).node)) as Error;
  expect(error.message).toBe("not connected to cache: ERR unknown command 'AUTH'");
  expect(error.cause).not.toHaveProperty("command");
  expect(error.cause).not.toHaveProperty("cause");
});

it("a refused login is the cause of a failure, and is repeated after 100 ms", async () => {
  const { node, attempts } = createNode(({ connection }) =>
    attempts.length === 1 ? Promise.reject(new Error("WRONGPASS invalid password")) : connection,
  );
  expect(await send(node)).toMatchObject({ cause: { message: "WRONGPASS invalid password" } });
  await pass(100);
  expect(await send(node)).toBe(1);
});

it("each unknown error gets a PING with its command's key, which leaves no timer", async () => {
  const { node, connection } = await createFailingNode("unknown");
  const error = new Error("unknown");
  connection.send.mockImplementation(async ([name]) => name === "PING" || Promise.reject(error));
  expect(await send(node)).toBe(error);
  expect(await send(node)).toBe(error);
  const pings = connection.send.mock.calls.filter(([[name]]) => name === "PING");
  expect(pings).toEqual(Array(2).fill([["PING"], { key: "a" }]));
  expect(vi.getTimerCount()).toBe(0);
});

it("an unknown error counts as an answer if the server refuses the PING", async () => {
  const { node, attempts, connection } = await createFailingNode("NOPERM no permissions");
  connection.send.mockRejectedValueOnce(new Error("unknown"));
  await send(node);
  await pass(3_000);
  await send(node);
  expect(attempts).toHaveLength(1);
});

it("a timeout of the driver costs no PING", async () => {
  const { node, listSent } = await createFailingNode("Command timed out");
  expect(await send(node)).toMatchObject({ message: "Command timed out" });
  expect(listSent()).toEqual(["GET"]);
});

it("an error whose PING hangs counts as silence, and the driver's own object is not marked", async () => {
  const { node, attempts, connection } = await createFailingNode("offline");
  const cause = new Error("offline");
  connection.send.mockImplementation(never).mockRejectedValueOnce(cause);
  const [error] = await Promise.all([send(node), pass(2_001)]);
  expect((error as Error).cause).toBe(cause);
  expect(Object.keys(cause)).toEqual([]);
  send(node);
  expect(attempts).toHaveLength(2);
});

it.each([
  ["is frozen", Object.freeze(new Error("ECONNREFUSED", { cause: "kept out" }))],
  ["has an empty message", { message: "", code: "ECONNREFUSED" }],
])("a failure that %s becomes a new error with its text", async (_, reason) => {
  const { cause } = (await send(createNode(() => Promise.reject(reason)).node)) as Error;
  expect(cause).toHaveProperty("message", "ECONNREFUSED");
  expect(cause).not.toBe(reason);
});

it("a close that rejects causes no unhandled rejection", async () => {
  // A mock would handle the rejection itself. Vitest fails the run if nothing does.
  const close = () => Promise.reject(new Error("closed already"));
  const { node } = createNode(({ connection }) => ({ ...connection, close }));
  await send(node);
  node.close();
  await pass();
  expect(await send(node)).toMatchObject({ code: "NOT_SENT" });
});
