import { once } from "node:events";
import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  editText,
  freePort,
  pollUntil,
  type ScriptProcess,
  type ServerPool,
  spawnScript,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { buildProgram } from "./run-block.ts";
import { end, expectOneShutdown, SIGNAL_PAIRS, setTimeLimit } from "./stop-program.ts";

const GUIDE = "docs/start/locking.md";

/** A new process takes seconds on a busy machine. */
const POLLING = { timeoutMs: 50_000 };

let pool: ServerPool;
let url: string;
/** Another process, which also takes locks. */
let other: Redlock;
let redis: Redis;
let program: ScriptProcess | undefined;

beforeAll(async () => {
  pool = await startServers(1);
  url = pool.servers[0]!.url;
  redis = new Redis(url);
  other = new Redlock([ioredisNode(redis)], { ttlMs: 120_000, nodeTimeoutMs: 5_000 });
});
afterEach(() => program?.kill("SIGKILL"));
afterAll(async () => {
  redis?.disconnect();
  await pool?.stop();
});

/** Starts the Express service with the routes of `shutdown-routes.mjs`. */
async function startExpressWithRoutes(timeLimitMs: number) {
  const addRoutes = 'import { addRoutes } from "./shutdown-routes.mjs"; addRoutes(app, redlock);';
  // On a busy machine, requests may wait long for SIGTERM.
  const edit = (code: string) =>
    editText(setTimeLimit(code, timeLimitMs), ["waitMs: 2_000", "waitMs: 50_000"]) + addRoutes;
  const port = await freePort();
  const env = { REDIS_URL: url, PORT: String(port) };
  const server = spawnScript(await buildProgram(GUIDE, "express-server.ts", edit), [], env);
  program = server;
  let printed = "";
  server.stdout.on("data", (data) => {
    printed += data;
  });
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  /** Resolves with the status, or with the code of the connection's error. */
  const post = (path: string, signal?: AbortSignal) =>
    new Promise<unknown>((resolve) => {
      request({ host: "127.0.0.1", port, path, method: "POST", agent, signal })
        .on("response", (response) =>
          response.resume().on("end", () => resolve(response.statusCode)),
        )
        .on("error", (error: NodeJS.ErrnoException) => resolve(error.code))
        .end();
    });
  await expect.poll(() => post("/invoices/42/pdf")).toBe(200);
  const untilStarted = (count: number) =>
    expect.poll(() => printed.match(/started/g)?.length).toBe(count);
  return { server, post, untilStarted, getPrinted: () => printed };
}

it("the Express service answers with the PDF, with 409 for a busy lock and with 500 for a lost one, and never asks for a repetition", async () => {
  const port = await freePort();
  const env = { REDIS_URL: url, PORT: String(port), NODE_ENV: "test" };
  const loseLock = `app.post("/lost", () => redlock.using("lost", async (lease) => {
    await redlock.forceRelease("lost");
    await lease.extend();
  }));`;
  const edit = (code: string) => editText(code, ["app.use(", `${loseLock} $&`]);
  program = spawnScript(await buildProgram(GUIDE, "express-server.ts", edit), [], env);
  const post = (path: string) => fetch(`http://127.0.0.1:${port}${path}`, { method: "POST" });
  const render = () => post("/invoices/42/pdf");
  // Until it is connected, the server gets no lock.
  const isRendered = () => render().then(({ ok }) => ok);
  await pollUntil("the server renders an invoice", isRendered, POLLING);
  expect(await (await render()).json()).toEqual({ pdf: "the PDF of invoice 42" });
  const lease = await other.acquire("invoice:42");
  const busy = await render();
  expect([busy.status, busy.headers.get("retry-after")]).toEqual([409, null]);
  expect(await busy.json()).toEqual({ code: "RESOURCE_HELD" });
  await lease.release();
  const lost = await post("/lost");
  expect([lost.status, lost.headers.get("retry-after")]).toEqual([500, null]);
  expect(await end(program)).toEqual({ complaints: "", code: 0 });
});

it("at SIGTERM the Express service finishes every kind of running request, although clients keep their connections busy", async () => {
  const timeLimitMs = 60_000;
  const { server, post, untilStarted, getPrinted } = await startExpressWithRoutes(timeLimitMs);
  const kinds = [
    ...["holder", "waiter", "late-lock", "second-lock", "acquire"],
    ...["once", "semaphore", "reader", "writer"],
  ];
  const paths = kinds.flatMap((kind) => [1, 2, 3].map((id) => `/jobs/${kind}/${id}`));
  const answers = paths.map(async (path) => [path, await post(path)]);
  const hangUp = new AbortController();
  post("/jobs/hung-up/1", hangUp.signal);
  await untilStarted(paths.length + 1);
  hangUp.abort();
  const busyClients = [1, 2, 3, 4].map(async (id) => {
    let answer: unknown = 200;
    while (answer === 200) answer = await post(`/invoices/${id}/pdf`);
    return answer;
  });

  const startMs = performance.now();
  expect(await end(server)).toEqual({ complaints: "", code: 0 });
  expect(performance.now() - startMs).toBeLessThan(timeLimitMs / 2);
  expect(await Promise.all(answers)).toEqual(paths.map((path) => [path, 200]));
  for (const answer of await Promise.all(busyClients)) expect(answer).toMatch(/^(ECONN|EPIPE)/);
  expect(getPrinted()).toContain("finished without a client");
  for (const resource of ["own:1", "shared", "second:1", "acquired", "hung-up"])
    expect((await other.inspect(resource)).verdict).toBe("free");
});

it("the Express service ends after its time limit although a request never ends, and answers one that still waits", async () => {
  const lease = await other.acquire("invoice:7");
  onTestFinished(async () => void (await lease.release()));
  const { server, post, untilStarted } = await startExpressWithRoutes(100);
  const endless = post("/jobs/endless/1");
  const waiting = post("/invoices/7/pdf");
  await untilStarted(1);
  await expect.poll(async () => (await other.inspect("invoice:7")).waiters).toBe(1);
  expect(await end(server)).toEqual({ complaints: "this Redlock was closed\n", code: 0 });
  expect(await endless).toBe("ECONNRESET");
  expect(await waiting).toBe(503);
});

it.each(SIGNAL_PAIRS)(
  "after %s and then %s the Express service shuts down once, and finishes its request",
  async (first, second) => {
    const id = `${first}-${second}`;
    const { server, post } = await startExpressWithRoutes(60_000);
    const lease = await other.acquire(`invoice:${id}`);
    const waiting = post(`/invoices/${id}/pdf`);
    await expectOneShutdown(server, [first, second], other, lease);
    expect(await waiting).toBe(200);
  },
);

it("the Express service finishes its shutdown although Ctrl-C has stopped the reader of its log", async () => {
  const log =
    'for (const line of "abc") await sleep(10, [console.log(line), console.error(line)]);';
  const edit = (code: string) =>
    `${editText(code, ["await redlock.close(", `${log} $&`])} console.log("ready");`;
  const env = { REDIS_URL: url, PORT: String(await freePort()) };
  program = spawnScript(await buildProgram(GUIDE, "express-server.ts", edit), [], env);
  await once(program.stdout, "data");
  program.stdout.destroy();
  program.stderr.destroy();
  program.kill("SIGINT");
  expect(await once(program, "exit")).toEqual([0, null]);
});

it("the Express service throws without REDIS_URL, instead of locking on its own machine", async () => {
  const stub = 'class Redis { constructor() { throw new Error("it connects"); } }';
  const edit = (code: string) => editText(code, [/^import .* from "ioredis";$/m, stub]);
  program = spawnScript(await buildProgram(GUIDE, "express-server.ts", edit), [], {
    REDIS_URL: "",
  });
  expect(await text(program.stderr)).toContain("Error: REDIS_URL is missing");
});
