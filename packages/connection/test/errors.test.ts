import { isServerError, isUnanswered, markUnanswered } from "@redlatch/core/internal";
import { expect, it } from "vitest";
import * as errorKinds from "../../core/src/base/error-kinds.ts";
import { adviseOnSlowConnection } from "../../core/src/nodes/timeout-error.ts";
import { connectionLost } from "../src/errors.ts";
import { CLOSING_CAUSES, describeAttempt, hidePassword, notSent } from "../src/index.ts";

const OPEN = { isOpen: true };

it.each<[unknown, string]>([
  [new Error("no route"), "no route"],
  ["no route", "no route"],
  // Node's error for a host with several addresses has no message.
  [Object.assign(new AggregateError([]), { code: "ECONNREFUSED" }), "ECONNREFUSED"],
  [{ message: "no route", code: "ENOROUTE" }, "no route"],
])("the error of a command that was not sent names and keeps the cause %o", (cause, reason) => {
  expect(notSent("cache", OPEN, cause)).toMatchObject({
    code: "NOT_SENT",
    message: `not connected to cache: ${reason}`,
    cause,
  });
});

const CLOSINGS = [
  "Socket closed unexpectedly",
  "read ECONNRESET",
  "write EPIPE",
  "Connection reset by peer (os error 104)",
  "Broken pipe (os error 32)",
  "Client network socket disconnected before secure TLS connection was established",
];
const REFUSED_OR_CLOSED = "Failed to refresh slots cache.: Connection is closed.";

it.each(CLOSINGS)("an attempt that fails with '%s' lists the likely causes", (reason) => {
  expect(notSent("cache", OPEN, new Error(reason)).message).toBe(
    `not connected to cache: ${reason}. ${CLOSING_CAUSES}. Do both ends use TLS, or neither?`,
  );
});

it("an attempt that may also have been refused asks first whether the server is running", () => {
  expect(describeAttempt(new Error(REFUSED_OR_CLOSED))).toBe(
    `${REFUSED_OR_CLOSED} Is the server running? ${CLOSING_CAUSES}. Do both ends use TLS, or neither?`,
  );
});

it("neither a closed client nor a command in flight gets the list of causes", () => {
  const cause = new Error("read ECONNRESET");
  expect(notSent("cache", { isOpen: false }, cause).message).not.toMatch(/maxclients|TLS/);
  expect(connectionLost("cache", cause).message).toBe("not connected to cache: read ECONNRESET");
});

it.each(["ERR max number of clients reached", "ERR the backend was closed unexpectedly"])(
  "the server's reason '%s' gets no list of causes",
  (reason) => {
    expect(describeAttempt(new Error(reason))).toBe(reason);
  },
);

it.each([...CLOSINGS, REFUSED_OR_CLOSED])(
  "the list of causes does not change how '%s' is classified",
  (reason) => {
    // This question makes sure that the list is added only once.
    const {
      isRefusedOrClosed: _,
      describeRefusedClient: __,
      markQuarantined: ___,
      markPaused: ____,
      markOwnError: _____,
      markYoung: ______,
      ...kinds
    } = errorKinds;
    const classify = (text: string) => ({
      advice: adviseOnSlowConnection({ notReady: text } as never, 100, { ttlMs: 1_000 } as never),
      kinds: Object.entries(kinds)
        .filter(([, ask]) => ask(new Error(text), { hasCredentials: false }) === true)
        .map(([name]) => name),
    });
    expect(classify(describeAttempt(new Error(reason)))).toEqual(classify(reason));
  },
);

it.each(["Connection timeout", "connect ETIMEDOUT"])(
  "an attempt that fails with '%s' names DNS and the network besides TLS",
  (reason) => {
    expect(notSent("cache", OPEN, new Error(reason)).message).toBe(
      `not connected to cache: ${reason}. The server may be unreachable, or DNS may be slow. Do both ends use TLS, or neither?`,
    );
  },
);

it("the core finds the word 'connecting' in the error of an attempt that has no cause yet", () => {
  expect(notSent("cache", OPEN, undefined).message).toMatch(/still connecting\..* DNS.* TLS$/);
});

const CODES = `ASK BUSY CLUSTERDOWN CROSSSLOT ERR LOADING MASTERDOWN MISCONF MOVED NOAUTH NOPERM
  NOREPLICAS NOSCRIPT OOM READONLY TRYAGAIN WRONGPASS WRONGTYPE`.split(/\s+/);

it("an error with a code of Redis is the server's, wherever the code stands", () => {
  const messages = CODES.flatMap((code) => [`${code} no`, `Command failed: ${code} no`]);
  expect(messages.filter((message) => !isServerError(new Error(message)))).toEqual([]);
});

it.each([
  "Redis is busy running a script.",
  "No permissions to access a channel",
  "Authentication required.",
  "An error was signalled by the server",
  "NoScriptError: No matching script.",
  "You can't write against a read only replica.",
  "Link with MASTER is down",
  "Valkey is loading the dataset in memory",
  "Not enough good replicas to write.",
])("'%s' is the server's error, although a driver has removed its code", (message) => {
  expect(isServerError(new Error(message))).toBe(true);
});

it.each(["EPIPE broken pipe", "TLS connection closed", "ERR_STREAM_DESTROYED", "TASK ended", null])(
  "%j is not known to be the server's error",
  (message) => {
    expect(isServerError(message)).toBe(false);
  },
);

it.each<[unknown, boolean]>([
  [new Error("Command timed out"), true],
  [new Error("Request Timeout"), true],
  [new Error("read ETIMEDOUT"), true],
  [markUnanswered(new Error("offline")), true],
  [new Error("offline"), false],
  [new Error("ERR timeouts must be positive"), false],
  [undefined, false],
])("whether the driver has given up on a command with %s is %s", (error, expected) => {
  expect(isUnanswered(error)).toBe(expected);
});

it("a refused login loses its password, also inside the error of a Cluster", () => {
  const createRefusal = () =>
    Object.assign(new Error("ERR unknown command 'AUTH', with args beginning with: 'secret' "), {
      command: { name: "auth", args: ["secret"] },
    });
  const error = Object.assign(createRefusal(), { lastNodeError: createRefusal() });
  // Node writes the stack when it is first read.
  expect([error.stack, error.lastNodeError.stack].join()).toContain("secret");
  hidePassword(error);
  for (const refusal of [error, error.lastNodeError]) {
    expect(refusal.message).toBe("ERR unknown command 'AUTH'");
    expect(refusal.stack).toMatch(/^Error: ERR unknown command 'AUTH'\n +at /);
    expect(refusal).not.toHaveProperty("command");
  }
});

it("hiding the password works on values without a stack, and leaves other messages alone", () => {
  const values = [{ message: "ERR, with args beginning with: 'secret'" }, { message: "ERR" }, null];
  for (const value of values) hidePassword(value);
  expect(values).toEqual([{ message: "ERR" }, { message: "ERR" }, null]);
});

it("hiding the password does not write to a message that cannot be changed and has no password", () => {
  expect(() => hidePassword(new DOMException("aborted", "AbortError"))).not.toThrow();
});
