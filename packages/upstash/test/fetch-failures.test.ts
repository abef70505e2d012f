import { Redlock } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { connect, peek, requests, sendCommand, settle } from "./fake-fetch.ts";

/** The two ways to fail: `fetch` rejects, or the body of its response does. */
const FAILURES = ["fail", "failInBody"] as const;

/** Returns the error of a command whose request fails with `reason`. */
async function failWith(
  reason: unknown,
  failure: (typeof FAILURES)[number] = "fail",
): Promise<unknown> {
  const reply = sendCommand(connect().node);
  await settle();
  await requests[0]![failure](reason);
  return peek(reply);
}

const createFetchError = (text: string) =>
  new TypeError("fetch failed", { cause: new Error(text) });

it.each([
  "read ECONNRESET",
  "write EPIPE",
  "other side closed",
  "connection closed before message completed",
  "Connection reset by peer",
  "The socket connection was closed unexpectedly",
  'HTTP/2: "GOAWAY" frame received with code 0',
  "Stream closed with error code NGHTTP2_REFUSED_STREAM",
  "peer closed connection without sending TLS close_notify",
  "Headers Timeout Error",
  "a text of a future runtime",
])("a command may have run, and is worth another request, after: %s", async (text) => {
  const error = await failWith(createFetchError(text));
  expect(error).toMatchObject({ message: `fetch failed: ${text}`, isConnectionLost: true });
  expect(error).not.toHaveProperty("code");
});

it.each([
  ["Node", createFetchError("connect ECONNREFUSED 127.0.0.1:1")],
  ["Deno", createFetchError("client error (Connect): tcp connect error: Connection refused")],
  ["Bun", Object.assign(new TypeError("Unable to connect"), { code: "ECONNREFUSED" })],
])("a refused connection has sent nothing, and is no lost connection, on %s", async (_, reason) => {
  const error = await failWith(reason);
  expect(error).toMatchObject({ code: "NOT_SENT" });
  expect(error).not.toHaveProperty("isConnectionLost");
});

it("a connection that is reset while it opens has sent nothing, and is worth another request", async () => {
  const reason = createFetchError("client error (Connect): Connection reset by peer");
  expect(await failWith(reason)).toMatchObject({ code: "NOT_SENT", isConnectionLost: true });
});

it("a command may have run if its body cannot be read, even if the error looks like a failure to connect", async () => {
  const cause = { code: "ETIMEDOUT" };
  const error = await failWith(new TypeError("terminated", { cause }), "failInBody");
  expect(error).toMatchObject({ message: "terminated: ETIMEDOUT", cause, isConnectionLost: true });
  expect(error).not.toHaveProperty("code");
});

it.each([
  { reason: null, message: "null" },
  { reason: undefined, message: "undefined" },
  { reason: "offline", message: "offline" },
  { reason: Object.freeze(new Error("frozen")), message: "frozen" },
  { reason: new DOMException("by a wrapper", "AbortError"), message: "by a wrapper" },
])("whatever fetch throws becomes the cause of a lost connection: $message", async (row) => {
  const error = await failWith(row.reason);
  expect(error).toMatchObject({ message: row.message, cause: row.reason, isConnectionLost: true });
});

it.each(FAILURES)("an error that other calls may share is not changed: %s", async (failure) => {
  const shared = new Error("Network connection lost.");
  expect(await failWith(shared, failure)).toMatchObject({ isConnectionLost: true });
  expect(Object.keys(shared)).toEqual([]);
});

it.each(FAILURES)("an aborted command rejects with the unchanged reason: %s", async (failure) => {
  const controller = new AbortController();
  const options = { key: "a", signal: controller.signal };
  const { node } = connect();
  const reply = node.send(["ECHO", "a"], options).catch((error) => error);
  await settle();
  const reason = new Error("The user's connection was closed");
  controller.abort(reason);
  await requests[0]![failure](reason);
  expect(await peek(reply)).toBe(reason);
  expect(Object.keys(reason)).toEqual([]);
});

it.each([
  { text: "self-signed certificate", reason: createFetchError("self-signed certificate") },
  { text: "Invalid header value", reason: new TypeError("Invalid header value") },
])("tryAcquire names a lasting failure after three attempts: $text", async ({ text, reason }) => {
  vi.stubGlobal("fetch", () => Promise.reject(reason));
  const redlock = new Redlock([connect().node]);
  const onAttempt = vi.fn();
  redlock.on("attempt", onAttempt);
  redlock.on("nodeFailed", () => {});
  const result = redlock.tryAcquire("a").catch((error) => error);
  await vi.runAllTimersAsync();
  expect(await result).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    message: expect.stringContaining(text),
  });
  expect(onAttempt).toHaveBeenCalledTimes(3);
});
