import { inspect } from "node:util";
import { runInNewContext } from "node:vm";
import { Redlock, type RedlockEvents } from "@redlatch/core";
import {
  type ForcedAnswer,
  outcome,
  type RestServer,
  type ServerPool,
  startServers,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { upstashNode } from "../src/index.ts";
import { drivers, send, serving, TOKEN } from "./drivers.ts";

const [{ make }] = drivers;
let pool: ServerPool;
let rest: RestServer;

beforeAll(async () => {
  pool = await startServers(1);
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  await pool.servers[0]!.flush();
  rest = await serving(pool.servers[0]!);
});

const connect = () => upstashNode(make({ url: rest.url, token: TOKEN }));
const everything = (value: unknown) => inspect(value, { depth: Infinity, showHidden: true });

const ANSWERS: [string, ForcedAnswer, RegExp][] = [
  ["429", 429, /^HTTP 429: ERR max requests limit exceeded/],
  ["500", 500, /^HTTP 500: ERR internal server error$/],
  ["a gateway's page", "html", /^HTTP 502: <html><head><title>502 Bad Gateway/],
  ["a page in place of a reply", { status: 200, body: "<html>Log in" }, /^HTTP 200: <html>Log in$/],
  ["nothing", { status: 200, body: "" }, /^HTTP 200: $/],
  ["no result", { status: 200, body: "{}" }, /^HTTP 200: {}$/],
  ["null", { status: 200, body: "null" }, /^HTTP 200: null$/],
  ["a bare OK", { status: 200, body: '"OK"' }, /^HTTP 200: "OK"$/],
  ["a result with an error", { status: 200, body: '{"result":1,"error":"no"}' }, /^no$/],
  ["a result with status 500", { status: 500, body: '{"result":1}' }, /^HTTP 500: {"result":1}$/],
  ["an error that is no text", { status: 400, body: '{"error":{"a":1}}' }, /object/],
  ["much", { status: 503, body: "x".repeat(1e6) }, /^HTTP 503: x{1,190}$/],
];

it.each(ANSWERS)(
  "an answer that is not a reply rejects with the status and the beginning of the body: %s",
  async (_, fault, text) => {
    rest.answer(fault);
    const error = await outcome(send(connect(), ["SET", "a", "1"]));
    expect(error).toBeInstanceOf(Error);
    expect(error).toMatchObject({ message: expect.stringMatching(text) });
  },
);

it("an answer with Redis's error rejects with Redis's own words", async () => {
  await pool.servers[0]!.command("LPUSH", "list", "1");
  await expect(send(connect(), ["GET", "list"])).rejects.toThrow(/^WRONGTYPE/);
});

it("a command rejects with the cause if nobody listens", async () => {
  const node = connect();
  await rest.stop();
  expect(await outcome(send(node, ["GET", "a"]))).toMatchObject({
    message: expect.stringMatching(/^fetch failed: .*ECONNREFUSED/),
    cause: { code: "ECONNREFUSED" },
  });
});

describe("a command that was certainly not executed", () => {
  const error = (text: string) => JSON.stringify({ error: text });
  const RATE_LIMITED = "Your database has been temporarily rate-limited, please contact support";
  const UNEXECUTED: [string, ForcedAnswer][] = [
    ["too many requests", 429],
    ["too many requests for a gateway", { status: 429, body: "<html>Slow down" }],
    ["no valid token", { status: 401, body: error("WRONGPASS invalid or missing auth token") }],
    ["no access", { status: 403, body: "Forbidden" }],
    ["too large", { status: 413, body: "" }],
    ["a monthly limit", { status: 400, body: error("ERR max requests limit exceeded. Limit: 9") }],
    ["a daily limit", { status: 400, body: error("ERR max daily request limit exceeded.") }],
    ["a size limit", { status: 400, body: error("ERR max request size exceeded.") }],
    ["a long key", { status: 400, body: error("ERR max key size exceeded. Limit: 9 bytes") }],
    ["a full database", { status: 400, body: error("ERR DB capacity quota exceeded") }],
    ["no connection left", { status: 400, body: error("ERR max concurrent connections exceeded") }],
    ["a rate limit", { status: 400, body: error(`ERR ${RATE_LIMITED}`) }],
    ["a rate limit with status 200", { status: 200, body: error(RATE_LIMITED) }],
    ["no budget left", { status: 400, body: error("ERR This database has been suspended for …") }],
    [
      "a fixed plan",
      { status: 400, body: error("ERR This database has reached current Fixed plan limits") },
    ],
    ["no password", { status: 400, body: error("NOAUTH Authentication required") }],
    ["a method that is not allowed", { status: 405, body: "" }],
  ];
  it.each(UNEXECUTED)(
    "a command that was certainly not executed is not undone: %s",
    async (_, answer) => {
      rest.answer(answer);
      const node = connect();
      const unsent = { code: "NOT_SENT" };
      await expect(send(node, ["INCR", "n"])).rejects.toMatchObject(unsent);
      const pair = [send(node, ["INCR", "n"]), send(node, ["INCR", "n"])];
      for (const sent of pair) await expect(sent).rejects.toMatchObject(unsent);
    },
  );

  it.each([RATE_LIMITED, "ERR DB capacity quota exceeded"])(
    "a call that waits sends one request for each attempt if the database answers: %s",
    async (text) => {
      rest.answer({ status: 400, body: error(text) });
      const redlock = new Redlock([connect()], {
        nodeTimeoutMs: 5_000,
        onNodeListMismatch: "ignore",
      });
      const onAttempt = vi.fn();
      redlock.on("attempt", onAttempt);
      await expect(redlock.using("a", { waitMs: 300 }, () => {})).rejects.toThrow(text);
      await redlock.close();
      expect(rest.requests).toBe(onAttempt.mock.calls.length);
    },
  );

  it("a command is not undone if a limit was reached before it in the same request", async () => {
    const body = `[{"result":1},${error("ERR max requests limit exceeded.")}]`;
    rest.answer({ status: 200, body });
    const node = connect();
    const sent = [send(node, ["INCR", "n"]), send(node, ["INCR", "n"])];
    expect(await Promise.allSettled(sent)).toMatchObject([
      { value: 1 },
      { reason: { code: "NOT_SENT" } },
    ]);
  });

  it("a command is not undone if nobody listens", async () => {
    const node = connect();
    await rest.stop();
    await expect(send(node, ["INCR", "n"])).rejects.toMatchObject({ code: "NOT_SENT" });
  });

  const severalAddresses = Object.assign(new AggregateError([]), { code: "ECONNREFUSED" });
  it.each([
    ["no such host", new Error("getaddrinfo ENOTFOUND a.test"), "NOT_SENT"],
    ["no address of several", severalAddresses, "NOT_SENT"],
    [
      "no connection in time",
      new Error("Connect Timeout Error (attempted address: …)"),
      "NOT_SENT",
    ],
    [
      "no connection, in Deno",
      new Error("… client error (Connect): tcp connect error"),
      "NOT_SENT",
    ],
    ["a connection that broke", new Error("read ECONNRESET"), undefined],
    ["a connection that was closed", new Error("other side closed"), undefined],
    ["a reply that took too long", new Error("Headers Timeout Error"), undefined],
  ])(
    "the cause of fetch shows if a command was certainly not executed: %s",
    async (_, cause, code) => {
      vi.spyOn(globalThis, "fetch").mockRejectedValueOnce(new TypeError("fetch failed", { cause }));
      const error = await outcome(send(connect(), ["INCR", "n"]));
      expect(error).toMatchObject({ message: expect.stringMatching(/^fetch failed: ./), cause });
      expect((error as { code?: string }).code).toBe(code);
      vi.restoreAllMocks();
    },
  );

  const UNKNOWN: [string, ForcedAnswer][] = [
    ["500", 500],
    ["a gateway's page", "html"],
    ["404", { status: 404, body: "Not found" }],
    ["a script that was stopped halfway", { status: 403, body: error("NOPERM no 'publish'") }],
    ["a large record", { status: 400, body: error("ERR max single record size exceeded") }],
    [
      "a database that a script has filled",
      { status: 400, body: error("ERR DB capacity quota exceeded script: 1f, on @user_script:9.") },
    ],
    ["Redis' own error", { status: 400, body: error("OOM command not allowed") }],
    ["a reply with 429", { status: 429, body: '{"result":1}' }],
  ];
  it.each(UNKNOWN)(
    "a command may have been executed after another answer: %s",
    async (_, answer) => {
      rest.answer(answer);
      const failure = await outcome(send(connect(), ["INCR", "n"]));
      expect(failure).toBeInstanceOf(Error);
      expect(failure).not.toHaveProperty("code");
    },
  );

  it("a command whose reply was lost may have been executed", async () => {
    rest.dropReplies(1);
    const failure = await outcome(send(connect(), ["INCR", "n"]));
    expect(failure).toBeInstanceOf(Error);
    expect(failure).not.toHaveProperty("code");
  });
});

describe("the secrets", () => {
  const VALUE = "1x9v4q0m2k8z7c6b5n3l:owner";

  it.each([
    ["quoted", JSON.stringify({ error: `${TOKEN} may not EVALSHA ${VALUE}` })],
    ["in a page", `<html>authorization: Bearer ${TOKEN}, body: ["SET","a","${VALUE}"]`],
    ["torn at the excerpt's end", `${"x".repeat(180)}${TOKEN}${VALUE}`],
  ])("the secrets are in no error, even if the answer repeats them %s", async (_, body) => {
    for (const status of [200, 400, 403, 500]) {
      rest.answer({ status, body });
      const error = await outcome(send(connect(), ["SET", "a", VALUE]));
      expect(error).toBeInstanceOf(Error);
      expect(everything(error)).not.toMatch(/AX8s|Secret|1x9v|n3l/);
    }
  });

  it("the secrets are masked however short the token is", async () => {
    rest.answer({ status: 403, body: "no entry for hush" });
    const node = upstashNode(make({ url: rest.url, token: "hush" }));
    await expect(send(node, ["GET", "a"])).rejects.toThrow("HTTP 403: no entry for ***");
  });

  it("the secrets are in no vote, event, error, name or log of a Redlock, whatever the fault", async () => {
    const kinds = ["log", "info", "warn", "error", "debug"] as const;
    const printed = kinds.map((kind) => vi.spyOn(console, kind));
    const node = connect();
    const redlock = new Redlock([node], { ttlMs: 20_000, nodeTimeoutMs: 5_000 });
    const told: unknown[] = [node.name];
    const events: (keyof RedlockEvents)[] = ["attempt", "nodeFailed", "nodeRecovered", "released"];
    for (const event of events) redlock.on(event, (value) => told.push(value));
    const page = `<html>Bearer ${TOKEN}`;
    for (const fault of [429, 500, "html", { status: 200, body: page }] as const) {
      rest.answer(fault);
      told.push(await redlock.acquire("a", { waitMs: 0 }).catch((error) => error));
    }
    rest.heal();
    rest.dropReplies(1);
    told.push(await redlock.acquire("a", { waitMs: 0 }).catch((error) => error));
    const lease = await redlock.acquire("a");
    told.push(lease.votes, await lease.release(), await redlock.inspect("a"));
    await redlock.close();
    const text = everything(told);
    expect(text).toMatch(/HTTP 429: ERR max requests/);
    expect(text).toMatch(/HTTP 502: <html>/);
    expect(text).not.toMatch(/AX8s|Secret/);
    for (const spy of printed) expect(spy).not.toHaveBeenCalled();
    vi.restoreAllMocks();
  });
});

it("a lost connection is recognised in an error of another realm, as fetch throws it under Jest", async () => {
  const error = runInNewContext('new Error("Network connection lost.")');
  const fetch = vi.spyOn(globalThis, "fetch").mockRejectedValue(error);
  onTestFinished(() => fetch.mockRestore());
  const node = upstashNode(drivers[0].make({ url: "http://127.0.0.1:1", token: TOKEN }));
  await expect(send(node, ["GET", "a"])).rejects.toMatchObject({ isConnectionLost: true });
});
