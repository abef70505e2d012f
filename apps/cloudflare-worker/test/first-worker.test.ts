import { readFileSync } from "node:fs";
import { editText, restServer, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { Target } from "./target.ts";
import { bundleText, startMiniflare, worker } from "./workerd.ts";

// Runs the Worker at the top of docs/serverless/README.md in workerd.

const page = readFileSync(new URL("../../../docs/serverless/README.md", import.meta.url), "utf8");
const [PRINTED] = /^\/\/ worker\.js\n.*?(?=^```)/ms.exec(page)!;

const KEY = "lock:report:daily";
const REPORT = { status: 200, body: '{"report":"the report"}' };
const PATIENTLY = { timeout: 10_000 };

async function startWorker(code: string) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const database = await restServer(server);
  onTestFinished(() => database.stop());
  const miniflare = startMiniflare({
    ...worker(await bundleText(code)),
    compatibilityFlags: [],
    bindings: { UPSTASH_REDIS_REST_URL: database.url, UPSTASH_REDIS_REST_TOKEN: database.token },
    handleStructuredLogs() {},
  });
  onTestFinished(() => miniflare.dispose());
  const url = await miniflare.ready;
  async function request() {
    const response = await fetch(url);
    return { status: response.status, body: await response.text() };
  }
  return { server, database, request };
}

/** Puts a request into the callback, as the page tells its reader to. That request lasts until `finishWork`. */
async function startSlowWorker() {
  const target = await Target.start();
  onTestFinished(() => target[Symbol.asyncDispose]());
  const { promise, resolve: finishWork } = Promise.withResolvers<void>();
  target.held = promise;
  const work = `fetch("${target.url}", { signal: lease.signal }).then(() => "the report")`;
  const started = await startWorker(editText(PRINTED, ['"the report"', work]));
  return { ...started, finishWork, countRuns: () => target.began.length };
}

it("the manual's Worker builds the report for each repeated request, and leaves no lock", async () => {
  const { server, request } = await startWorker(PRINTED);
  for (let count = 0; count < 3; count++) expect(await request()).toEqual(REPORT);
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it("the manual's Worker responds with valid JSON if the reader's work returns nothing", async () => {
  const { request } = await startWorker(editText(PRINTED, ['"the report"', "{}"]));
  expect(await request()).toEqual({ status: 200, body: "{}" });
});

it("the manual's Worker does the work for one of five concurrent requests, and the others get 409", async () => {
  const { request, finishWork, countRuns } = await startSlowWorker();
  const statuses: number[] = [];
  const requests = Array.from({ length: 5 }, async () => statuses.push((await request()).status));
  await expect.poll(() => statuses.length, PATIENTLY).toBe(4);
  finishWork();
  await Promise.all(requests);
  expect(statuses).toEqual([409, 409, 409, 409, 200]);
  expect(countRuns()).toBe(1);
});

it.each([
  { noticedAt: "the release", doesWorkFinish: true },
  { noticedAt: "an extension", doesWorkFinish: false },
])(
  "the manual's Worker responds with 500 if it finds at $noticedAt that its lock is lost",
  async ({ doesWorkFinish }) => {
    const { server, request, finishWork, countRuns } = await startSlowWorker();
    const response = request();
    await expect.poll(countRuns, PATIENTLY).toBe(1);
    await server.command("SET", KEY, "next holder");
    if (doesWorkFinish) finishWork();
    expect(await response).toEqual({
      status: 500,
      body: expect.stringContaining("LeaseLostError"),
    });
    expect(await server.command("GET", KEY)).toBe("next holder");
  },
);

it("after a failed request, the background work of the manual's Worker ends long before the TTL", async () => {
  const target = await Target.start();
  onTestFinished(() => target[Symbol.asyncDispose]());
  const reporting = `ttlMs: 300_000,
    waitUntil: (promise) => ctx.waitUntil(promise.then(() => fetch("${target.url}")))`;
  const { server, database, request } = await startWorker(
    editText(PRINTED, ["waitUntil: (promise) => ctx.waitUntil(promise)", reporting]),
  );
  expect(await request()).toEqual(REPORT);
  await expect.poll(() => target.began.length, PATIENTLY).toBe(1);
  database.answer(500, 1);
  expect((await request()).status).toBe(500);
  await expect.poll(() => target.began.length, { timeout: 20_000 }).toBe(2);
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it.each(["fails", "hangs"])(
  "the manual's Worker responds with 500 and does no work while Redis %s, and then recovers",
  async (fault) => {
    const { database, request, finishWork, countRuns } = await startSlowWorker();
    finishWork();
    if (fault === "fails") database.answer(500);
    else database.halfOpen();
    expect(await request()).toEqual({
      status: 500,
      body: expect.stringContaining("QuorumUnreachableError"),
    });
    expect(countRuns()).toBe(0);
    database.heal();
    await expect.poll(request, { timeout: 15_000 }).toEqual(REPORT);
  },
);
