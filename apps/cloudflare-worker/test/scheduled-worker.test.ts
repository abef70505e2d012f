import { readFileSync } from "node:fs";
import { editText, type RestServer, restServer, startServers } from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { Target } from "./target.ts";
import { bundleText, startMiniflare, worker } from "./workerd.ts";

// Runs the scheduled Worker of docs/serverless/README.md in workerd.

const page = readFileSync(new URL("../../../docs/serverless/README.md", import.meta.url), "utf8");
const [FIRST_WORKER] = /^\/\/ worker\.js\n.*?(?=^```)/ms.exec(page)!;
const [HANDLER] = /^async scheduled\(.*?(?=^```)/ms.exec(page)!;
/** The first Worker, with the two changes that the page describes. */
const PRINTED = editText(
  FIRST_WORKER,
  ["{ Redlock }", "{ Redlock, runScheduled }"],
  [/async fetch\(.*^ {2}\},/ms, HANDLER],
);

const KEY = "lock:cleanup";

/** Starts a database, and a target that the work calls. */
async function startServices({ onTestFinished }: TestContext) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const database = await restServer(server);
  onTestFinished(() => database.stop());
  const target = await Target.start();
  onTestFinished(() => target[Symbol.asyncDispose]());
  const work = `if (!(await fetch("${target.url}", { signal })).ok) throw new Error("the target failed");`;
  const code = await bundleText(editText(PRINTED, [/\/\/ Put your work here.*/, work]));

  function startWorker() {
    let log = "";
    const miniflare = startMiniflare({
      ...worker(code),
      compatibilityFlags: [],
      unsafeTriggerHandlers: true,
      bindings: { UPSTASH_REDIS_REST_URL: database.url, UPSTASH_REDIS_REST_TOKEN: database.token },
      handleStructuredLogs: ({ message }) => (log += `${message}\n`),
    });
    let stopped: Promise<void> | undefined;
    const stop = () => (stopped ??= miniflare.dispose());
    onTestFinished(stop);
    /** Resolves with "ok" or "exception" when the invocation has ended, including the work of `waitUntil`. */
    async function trigger(time: string): Promise<string> {
      const path = `/cdn-cgi/local/scheduled?time=${Date.parse(`2027-01-01T${time}Z`)}`;
      return (await fetch(new URL(path, await miniflare.ready))).text();
    }
    return { trigger, stop, readLog: () => log };
  }

  /** Keeps the target from answering until the returned function is called. */
  function holdWork(): () => void {
    const { promise, resolve: finishWork } = Promise.withResolvers<void>();
    target.held = promise;
    return finishWork;
  }
  return { server, database, target, startWorker, holdWork, countRuns: () => target.began.length };
}

it.concurrent("the scheduled Worker runs once for deliveries at 21:15:04 and 21:15:59, and again in the next minute", async (context) => {
  const { expect } = context;
  const { server, startWorker, countRuns } = await startServices(context);
  const [one, other] = [startWorker(), startWorker()];
  expect(await one.trigger("21:15:04")).toBe("ok");
  expect(await other.trigger("21:15:59")).toBe("ok");
  expect(countRuns()).toBe(1);
  const outcomes = await Promise.all([one, one, other].map(({ trigger }) => trigger("21:16:04")));
  expect(outcomes).toEqual(["ok", "ok", "ok"]);
  expect(countRuns()).toBe(2);
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it.concurrent("the scheduled Worker fails if its work fails, does not repeat that run, and does the next one", async (context) => {
  const { expect } = context;
  const { target, startWorker, countRuns } = await startServices(context);
  const { trigger } = startWorker();
  target.status = 500;
  expect(await trigger("21:15:04")).toBe("exception");
  target.status = 200;
  expect(await trigger("21:15:59")).toBe("ok");
  expect(countRuns()).toBe(1);
  expect(await trigger("21:16:04")).toBe("ok");
  expect(countRuns()).toBe(2);
});

it.concurrent.for([
  { noticedAt: "the release", doesWorkFinish: true },
  { noticedAt: "an extension", doesWorkFinish: false },
])(
  "the scheduled Worker fails if it finds at $noticedAt that its lock is lost",
  async ({ doesWorkFinish }, context) => {
    const { expect } = context;
    const { server, startWorker, holdWork, countRuns } = await startServices(context);
    const finishWork = holdWork();
    const outcome = startWorker().trigger("21:15:04");
    await expect.poll(countRuns).toBe(1);
    await server.command("SET", KEY, "next holder");
    if (doesWorkFinish) finishWork();
    expect(await outcome).toBe("exception");
    expect(await server.command("GET", KEY)).toBe("next holder");
  },
);

it.concurrent("after a crash, the scheduled Worker logs the runs that it skips until the lock expires", async (context) => {
  const { expect } = context;
  const { server, startWorker, holdWork, countRuns } = await startServices(context);
  const [crashing, next] = [startWorker(), startWorker()];
  const finishWork = holdWork();
  const cutOff = crashing.trigger("21:15:04").catch(() => {});
  await expect.poll(countRuns).toBe(1);
  await Promise.all([crashing.stop(), cutOff]);
  finishWork();
  expect(await server.command("PTTL", KEY)).toBeLessThanOrEqual(30_000);
  expect(await next.trigger("21:16:04")).toBe("ok");
  await expect.poll(next.readLog).toContain("still running");
  await expect.poll(() => server.command("EXISTS", KEY), { timeout: 40_000 }).toBe(0);
  expect(await next.trigger("21:17:04")).toBe("ok");
  expect(countRuns()).toBe(2);
});

it.concurrent.for<[string, (database: RestServer) => void]>([
  ["a 500", (database) => database.answer(500, 1)],
  ["a 502", (database) => database.answer("html", 1)],
  ["a reset", (database) => database.dropReplies(1)],
  ["a short outage", (database) => database.answer(500, 6)],
])(
  "after %s, the scheduled Worker does its run, and its invocation ends within seconds",
  async ([, fail], context) => {
    const { expect } = context;
    const { server, database, startWorker, countRuns } = await startServices(context);
    const { trigger } = startWorker();
    // The first request of a Worker also loads the scripts.
    expect(await trigger("21:14:04")).toBe("ok");
    fail(database);
    const startMs = performance.now();
    expect(await trigger("21:15:04")).toBe("ok");
    expect(performance.now() - startMs).toBeLessThan(25_000);
    expect(countRuns()).toBe(2);
    expect(await server.command("EXISTS", KEY)).toBe(0);
  },
);

it.concurrent("the invocation of the scheduled Worker lasts until a failed release is repeated", async (context) => {
  const { expect } = context;
  const { server, database, startWorker, holdWork, countRuns } = await startServices(context);
  const finishWork = holdWork();
  const outcome = startWorker().trigger("21:15:04");
  await expect.poll(countRuns).toBe(1);
  database.answer(500, 2);
  finishWork();
  expect(await outcome).toBe("ok");
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it.concurrent("the scheduled Worker fails without doing the work if Redis stays down", async (context) => {
  const { expect } = context;
  const { database, startWorker, countRuns } = await startServices(context);
  const { trigger } = startWorker();
  database.answer(500);
  expect(await trigger("21:15:04")).toBe("exception");
  expect(countRuns()).toBe(0);
  // The page warns that the wait uses up the requests of the free plan.
  expect(database.requests).toBeGreaterThan(50);
  database.heal();
  expect(await trigger("21:17:04")).toBe("ok");
  expect(countRuns()).toBe(1);
});
