import { inspect } from "node:util";
import { expect, it } from "vitest";
import {
  createNode,
  FakeClient,
  listNames,
  type Options,
  open,
  peek,
  replyError,
  sendScript,
} from "./fake-client.ts";

/** Sends a script over a new node. The user's client is reconnecting, so it cannot stand in. */
function sendFirstScript(options: Options = {}) {
  const client = new FakeClient(options);
  client.status = "reconnecting";
  const { node, own } = createNode(client);
  return { own, reply: sendScript(node) };
}

it.each([
  { options: { db: 2 }, question: ["select", "2"] },
  { options: { db: 2, password: "secret" }, question: ["select", "2"] },
  { options: { password: "secret" }, question: ["ping"] },
  { options: { password: "secret", protocol: 2, disableClientInfo: true }, question: ["ping"] },
])(
  "with $options, the first command waits until the server has answered $question",
  async ({ options, question }) => {
    const { own, reply } = sendFirstScript(options);
    let answer = (_reply: string): void => {};
    own.answer = () => new Promise((resolve) => (answer = resolve));
    await open(own);
    expect(own.commands).toEqual([question]);
    own.answer = () => 1;
    answer("OK");
    expect(await peek(reply)).toBe(1);
  },
);

it.each([
  { db: 0 },
  { password: "secret", protocol: 3 },
  { password: "secret", protocol: 2, disableClientInfo: false },
])(
  "nothing is sent before the first command if no login is left to confirm: %o",
  async (options) => {
    const { own } = sendFirstScript(options);
    await open(own);
    expect(listNames(own)).toEqual(["eval"]);
  },
);

it("a user who may not send PING can lock", async () => {
  const { own, reply } = sendFirstScript({ password: "secret" });
  own.answer = ([name]) => (name === "ping" ? Promise.reject(replyError("NOPERM no 'ping'")) : 1);
  await open(own);
  expect(await peek(reply)).toBe(1);
});

it("a plain client with a database can lock on a server in cluster mode, which has only one", async () => {
  const { own, reply } = sendFirstScript({ db: 2 });
  const refusal = replyError("ERR SELECT is not allowed in cluster mode");
  own.answer = ([name]) => (name === "select" ? Promise.reject(refusal) : 1);
  await open(own);
  expect(await peek(reply)).toBe(1);
});

it.each(["NOAUTH Authentication required.", "WRONGPASS invalid username-password pair"])(
  "a SELECT that fails for want of a login gives no advice on databases: %s",
  async (text) => {
    const { own, reply } = sendFirstScript({ db: 2 });
    own.refuse(replyError(text));
    await open(own);
    expect(await peek(reply)).toMatchObject({ message: `not connected to 127.0.0.1:1/2: ${text}` });
  },
);

it("a connection that is lost during its SELECT reports the socket's error, without advice on databases", async () => {
  const { own, reply } = sendFirstScript({ db: 2 });
  const cause = new Error("write EPIPE");
  own.refuse(new Error("Connection is closed."));
  own.enter("connect", "ready");
  own.emit("error", cause);
  // ioredis rejects its commands before it emits the event of its new status.
  own.status = "end";
  expect(await peek(reply)).toBe("pending");
  own.emit("end");
  expect(await peek(reply)).toMatchObject({ code: "NOT_SENT", cause });
});

it.each(["auth", "hello"])(
  "a refused %s fails the connection although ioredis becomes ready, and its error has no password",
  async (name) => {
    const { own, reply } = sendFirstScript();
    const command = { name, args: ["pa55word"] };
    own.emit("error", replyError("WRONGPASS invalid username-password pair", { command }));
    await open(own);
    const error = await peek(reply);
    expect(error).toMatchObject({ code: "NOT_SENT", message: expect.stringMatching(/WRONGPASS/) });
    expect(inspect(error, { depth: Infinity })).not.toContain("pa55word");
  },
);

it("a refusal of another command of the greeting does not fail the connection", async () => {
  const { own, reply } = sendFirstScript();
  own.emit("error", replyError("ERR unknown subcommand", { command: { name: "client" } }));
  await open(own);
  expect(await peek(reply)).toBe(1);
});

it("a connection that the server closes without an error is reported with a question about TLS", async () => {
  const { own, reply } = sendFirstScript();
  own.enter("connect", "end");
  expect(await peek(reply)).toMatchObject({
    message: expect.stringMatching(/closed unexpectedly.*TLS/),
  });
});
