import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import {
  editText,
  type RealServer,
  restServer,
  startServers,
  type TextEdit,
} from "@redlatch/test-servers";
import type { Context, SQSBatchResponse, SQSEvent } from "aws-lambda";
import { beforeEach, expect, it, vi } from "vitest";
import { readSection } from "../procedures/manual.ts";
import { disconnectClientsAfterAll } from "./disconnect-clients.ts";
import { codeIn, runBlock } from "./run-block.ts";

// The serverless examples must not report success for work that ran out of time or lost its lock.

disconnectClientsAfterAll();

type Work = (signal: AbortSignal) => unknown;

const VERCEL = "docs/serverless/vercel-functions.md";
const LAMBDA = "docs/serverless/aws-lambda.md";

let server: RealServer;
let instances = 0;

beforeEach(async () => {
  const pool = await startServers(1);
  server = pool.servers[0]!;
  const database = await restServer(server);
  vi.stubEnv("UPSTASH_REDIS_REST_URL", database.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", database.token);
  vi.stubEnv("REDIS_URL", server.url);
  vi.stubEnv("REDIS_URLS", server.url);
  return async () => {
    vi.unstubAllEnvs();
    await database.stop();
    await pool.stop();
  };
});

/** For each example, the edit that makes `test.work` its work. */
const WORK_EDITS = {
  "route.ts": ['"the report"', "test.work(lease.signal)"],
  "report-lambda.ts": ['async () => "the report"', "(lease) => test.work(lease.signal)"],
  "lambda.ts": ['console.log("rendering", body)', "await test.work(lease.signal)"],
} satisfies Record<string, TextEdit>;

/** Loads a printed example, whose work is `test.work`. */
function load<Module>(page: string, name: keyof typeof WORK_EDITS, ...edits: TextEdit[]) {
  const folder = new URL(`../../.cache/docs/unfinished-work-${++instances}`, import.meta.url);
  const addWork = (code: string) =>
    `${editText(code, ...edits, WORK_EDITS[name])}\nexport const test = { work: () => 0 };`;
  return runBlock<Module & { test: { work: Work } }>(page, name, fileURLToPath(folder), addWork);
}

const loopUntilAborted: Work = async (signal) => {
  for (let step = 0; step < 600 && !signal.aborted; step++) await sleep(50);
  return "half of it";
};

const loseLock: Work = () => server.command("FLUSHALL");

interface Route {
  POST(request: Request): Promise<Response>;
}

const createRequest = () => new Request("http://127.0.0.1/api/report", { method: "POST" });

it("the Vercel route releases its lock and throws if a loop stops at signal.aborted because its time is up", async () => {
  const { POST, test } = await load<Route>(VERCEL, "route.ts", [
    /maxDuration = \d+/,
    "maxDuration = 8",
  ]);
  test.work = vi.fn(loopUntilAborted);
  await expect(POST(createRequest())).rejects.toMatchObject({ code: "ABORTED" });
  expect(test.work).toHaveBeenCalledOnce();
  expect(await server.command("EXISTS", "lock:report:daily")).toBe(0);
});

/** The lines that differ in the route that waits. */
const WAITING = [...codeIn(VERCEL, "diff").matchAll(/^-(.*)\n\+(.*)/gm)].map(
  ([, removed, added]): TextEdit => [removed!, added!],
);

it.each([
  { variant: "route", edits: [] },
  { variant: "route that waits", edits: WAITING },
])(
  "Vercel's $variant throws after a lost lock, even if another route has created the Redlock",
  async ({ edits }) => {
    const { POST, test } = await load<Route>(VERCEL, "route.ts", ...edits, [
      /let redlock.*/,
      "let redlock = new Redlock([upstashNode(Redis.fromEnv())]);",
    ]);
    await expect.poll(async () => (await POST(createRequest())).status).toBe(200);
    test.work = loseLock;
    await expect(POST(createRequest())).rejects.toMatchObject({ code: "LEASE_LOST" });
  },
);

it("Vercel's route that waits gets a lock that expires soon, and throws if the lock stays taken", async () => {
  const { POST, test } = await load<Route>(VERCEL, "route.ts", ...WAITING);
  test.work = () => "the report";
  await server.command("SET", "lock:report:daily", "another instance", "PX", "500");
  expect(await (await POST(createRequest())).json()).toBe("the report");
  await server.command("SET", "lock:report:daily", "another instance", "PX", "600000");
  await expect(POST(createRequest())).rejects.toMatchObject({ code: "RESOURCE_HELD" });
});

it("Vercel's route aborts its work and releases its lock when the client disconnects", async () => {
  const { POST, test } = await load<Route>(VERCEL, "route.ts");
  const client = new AbortController();
  test.work = (signal) => {
    client.abort();
    return loopUntilAborted(signal);
  };
  const request = new Request(createRequest(), { signal: client.signal });
  await expect(POST(request)).rejects.toMatchObject({ code: "ABORTED" });
  expect(await server.command("EXISTS", "lock:report:daily")).toBe(0);
});

it("the first Lambda function throws after a lost lock", async () => {
  const { handler, test } = await load<{ handler(): Promise<unknown> }>(LAMBDA, "report-lambda.ts");
  await expect.poll(handler).toMatchObject({ ran: true });
  test.work = loseLock;
  await expect(handler()).rejects.toMatchObject({ code: "LEASE_LOST" });
});

it.each([
  ["runs out of time", loopUntilAborted, { code: "ABORTED" }],
  ["loses its lock", loseLock, { code: "LEASE_LOST" }],
])("the Lambda recipe gives a message back to SQS if its work %s", async (_, work, error) => {
  using errors = vi.spyOn(console, "error").mockReturnValue();
  const { handler, test } = await load<{
    handler(event: SQSEvent, context: Context): Promise<SQSBatchResponse>;
  }>(LAMBDA, "lambda.ts");
  const event = { Records: [{ messageId: "message", body: "invoice" }] } as SQSEvent;
  const context = { getRemainingTimeInMillis: () => 5_000 } as Context;
  const render = async () => (await handler(event, context)).batchItemFailures;
  await expect.poll(render).toEqual([]);
  test.work = vi.fn(work);
  expect(await render()).toEqual([{ itemIdentifier: "message" }]);
  expect(test.work).toHaveBeenCalledOnce();
  expect(errors).toHaveBeenLastCalledWith("message", expect.objectContaining(error));
});

it.each<[keyof typeof WORK_EDITS, TextEdit]>([
  [
    "report-lambda.ts",
    ['() => redlock.tryUsing("report:daily",', '(_, context) => redlock.tryUsing("a", { LIMITS },'],
  ],
  // This one already takes `context`, but has a TTL of its own.
  ["lambda.ts", ["ttlMs: 15_000", "LIMITS"]],
])(
  "with the advice for Managed Instances, hung work in %s loses its lock soon after the function's timeout",
  async (name, preparation) => {
    const page = readSection("serverless/aws-lambda.md", "Lambda Managed Instances");
    const [, advice] = /`(maxHoldMs: .*?)`/.exec(page)!;
    const { handler, test } = await load<{
      handler(event: SQSEvent, context: Context): Promise<unknown>;
    }>(LAMBDA, name, preparation, ["LIMITS", `ttlMs: 3_000, ${advice}`]);
    const event = { Records: [{ messageId: "message", body: "invoice" }] } as SQSEvent;
    const invoke = () => handler(event, { getRemainingTimeInMillis: () => 3_000 } as Context);
    const hang = vi.fn(() => new Promise(() => {}));
    test.work = hang;
    // Until it is connected, the function gets no lock.
    await expect.poll(() => Promise.race([invoke(), sleep(1_000)]).then(() => hang)).toBeCalled();
    await expect.poll(() => server.command("KEYS", "lock:*")).toEqual([]);
  },
);
