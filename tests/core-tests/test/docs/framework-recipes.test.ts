import { once } from "node:events";
import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";
import { type Lease, Redlock } from "@redlatch/core";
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
import { Queue } from "bullmq";
import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { buildProgram } from "./run-block.ts";

const GUIDE = "docs/guides/recipes.md";

/** A new process takes seconds on a busy machine. */
const POLLING = { timeoutMs: 50_000 };

let pool: ServerPool;
let url: string;
/** Somebody else, who takes locks too. */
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

/** Ends the program like a platform, and returns how it ended. */
async function end(
  { stderr }: ScriptProcess,
  signal: NodeJS.Signals = "SIGTERM",
): Promise<unknown> {
  program?.kill(signal);
  const [complaints, [code]] = await Promise.all([text(stderr), once(program!, "close")]);
  return { complaints, code };
}

/** Gives a recipe another time limit for its shutdown, and has it print "stopping" when that time begins. */
const setTimeLimit = (code: string, ms: number): string =>
  editText(code, ["sleep(10_000)", `(console.log("stopping"), sleep(${ms}))`]);

/** Keeps a job of the BullMQ recipe waiting for its lock, so that a signal finds it there even on a busy machine. */
const waitLonger = (code: string): string => editText(code, ["waitMs: 1_000", "waitMs: 50_000"]);

/** Starts the Express recipe with the routes of `shutdown-routes.mjs`. */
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

it("the BullMQ recipe works on one job of a customer at a time, and ends in order", async () => {
  const queue = new Queue("invoices", { connection: { url } });
  const lease = await other.acquire("customer:ann");
  program = spawnScript(await buildProgram(GUIDE, "bullmq-worker.ts"), [], { REDIS_URL: url });
  let printed = "";
  program.stdout.on("data", (data) => {
    printed += data;
  });
  await queue.add("charge", { customer: "ann" });
  await queue.add("charge", { customer: "bob" });
  await pollUntil("the free customer is charged", () => printed.includes("charging bob"), POLLING);
  expect(printed).not.toContain("charging ann");
  await lease.release();
  await pollUntil("the other one is charged", () => printed.includes("charging ann"), POLLING);
  await pollUntil(
    "both jobs are done",
    async () => (await queue.getCompletedCount()) === 2,
    POLLING,
  );
  await queue.close();
  expect(await end(program)).toEqual({ complaints: "", code: 0 });
});

it("the Next.js recipe answers with the report, and with 409 while it is being built", async () => {
  const route = await buildProgram(GUIDE, "app/api/report/route.ts");
  const server = new URL("serve-route.mjs", import.meta.url);
  program = spawnScript(server, [route.href], { REDIS_URL: url });
  const [port] = await once(program.stdout, "data");
  const post = () => fetch(`http://127.0.0.1:${Number(port)}/`, { method: "POST" });
  // Until it is connected, the program gets no lock.
  const build = () => post().then((response) => response.ok && response);
  const built = await pollUntil("the report is built", build, POLLING);
  expect(await built.json()).toEqual({ builtAt: expect.any(String) });
  const lease = await other.acquire("report:daily");
  expect((await post()).status).toBe(409);
  await lease.release();
});

it("the Express recipe answers with the PDF, with 409 for a busy lock and with 500 for a lost one, and never asks for a repetition", async () => {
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

it("at SIGTERM the Express recipe finishes every kind of running request, although clients keep their connections busy", async () => {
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

it("the Express recipe ends after its time limit although a request never ends, and answers one that still waits", async () => {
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

it.each([
  ["finishes a job that gets its lock in time", 60_000, true],
  ["ends after its time limit, and returns a job that still waits to the queue", 100, false],
])("at SIGTERM the BullMQ recipe %s", async (_, timeLimitMs, isReleased) => {
  const queue = new Queue("invoices", { connection: { url } });
  onTestFinished(() => queue.close());
  const lease = await other.acquire("customer:cy");
  const edit = (code: string) =>
    // On a busy machine, BullMQ may need longer.
    editText(setTimeLimit(waitLonger(code), timeLimitMs), ["sleep(1_000)", "sleep(30_000)"]);
  program = spawnScript(await buildProgram(GUIDE, "bullmq-worker.ts", edit), [], {
    REDIS_URL: url,
  });
  const job = await queue.add("charge", { customer: "cy" });
  await expect.poll(async () => (await other.inspect("customer:cy")).waiters).toBe(1);
  const startMs = performance.now();
  const ended = end(program);
  if (!isReleased) await ended;
  await lease.release();
  expect(await ended).toMatchObject({ code: 0 });
  expect(performance.now() - startMs).toBeLessThan(15_000);
  expect(await job.getState()).toBe(isReleased ? "completed" : "delayed");
  await job.remove();
});

it.each([
  ["completed", "finishes after the time limit", "await closed;"],
  ["failed", "stops at its signal", "await closed; if (lease.signal.aborted) return;"],
])("at shutdown the BullMQ recipe marks a job as %s that %s", async (state, _, untilClose) => {
  const queue = new Queue(`late-${state}`, { connection: { url } });
  onTestFinished(() => queue.close());
  const edit = (code: string) =>
    editText(
      setTimeLimit(code, 100),
      ['"invoices"', `"late-${state}"`],
      ["let nextLogAt", "let onClose; const closed = new Promise((end) => (onClose = end)); $&"],
      ["await redlock.close();", "setTimeout(onClose); $&"],
      [/console\.log\(`charging.*/, `$& ${untilClose}`],
      // On a busy machine, BullMQ may need longer.
      ["sleep(1_000)", "sleep(30_000)"],
    );
  program = spawnScript(await buildProgram(GUIDE, "bullmq-worker.ts", edit), [], {
    REDIS_URL: url,
  });
  const job = await queue.add("charge", { customer: "di" });
  await once(program.stdout, "data");
  expect(await end(program)).toEqual({ complaints: "", code: 0 });
  expect(await job.getState()).toBe(state);
});

describe.each([
  ["SIGINT", "SIGINT"],
  ["SIGTERM", "SIGTERM"],
  ["SIGINT", "SIGTERM"],
] as const)("after %s and then %s", (first, second) => {
  /** Sends both signals while the recipe waits for `lease`'s lock, and then releases it. */
  async function expectOneShutdown(recipe: ScriptProcess, lease: Lease): Promise<void> {
    let printed = "";
    recipe.stdout.on("data", (data) => {
      printed += data;
    });
    const inspect = () => other.inspect(lease.resources[0]!);
    await expect.poll(inspect).toHaveProperty("waiters", 1);
    const ended = end(recipe, first);
    await expect.poll(() => printed).toContain("stopping");
    recipe.kill(second);
    await lease.release();
    expect(await ended).toEqual({ complaints: "", code: 0 });
    expect(printed.match(/stopping/g)).toHaveLength(1);
    expect(await inspect()).toHaveProperty("verdict", "free");
  }

  const id = `${first}-${second}`;

  it("the Express recipe shuts down once, and finishes its request", async () => {
    const { server, post } = await startExpressWithRoutes(60_000);
    const lease = await other.acquire(`invoice:${id}`);
    const waiting = post(`/invoices/${id}/pdf`);
    await expectOneShutdown(server, lease);
    expect(await waiting).toBe(200);
  });

  it("the BullMQ recipe shuts down once, and finishes its job", async () => {
    const queue = new Queue(id, { connection: { url } });
    onTestFinished(() => queue.close());
    const edit = (code: string) =>
      editText(setTimeLimit(waitLonger(code), 60_000), ['"invoices"', `"${id}"`]);
    const worker = await buildProgram(GUIDE, "bullmq-worker.ts", edit);
    program = spawnScript(worker, [], { REDIS_URL: url });
    const lease = await other.acquire(`customer:${id}`);
    const job = await queue.add("charge", { customer: id });
    await expectOneShutdown(program, lease);
    expect(await job.getState()).toBe("completed");
  });
});

it.each(["bullmq-worker.ts", "express-server.ts"])(
  "the recipe %s finishes its shutdown although Ctrl-C has stopped the reader of its log",
  async (name) => {
    const log =
      'for (const line of "abc") await sleep(10, [console.log(line), console.error(line)]);';
    const edit = (code: string) =>
      `${editText(code, ["await redlock.close(", `${log} $&`])} console.log("ready");`;
    const env = { REDIS_URL: url, PORT: String(await freePort()) };
    program = spawnScript(await buildProgram(GUIDE, name, edit), [], env);
    await once(program.stdout, "data");
    program.stdout.destroy();
    program.stderr.destroy();
    program.kill("SIGINT");
    expect(await once(program, "exit")).toEqual([0, null]);
  },
);

it.each(["bullmq-worker.ts", "express-server.ts"])(
  "the recipe %s throws without REDIS_URL, instead of locking on its own machine",
  async (name) => {
    const stub = 'class Redis { constructor() { throw new Error("it connects"); } }';
    const edit = (code: string) => editText(code, [/^import .* from "ioredis";$/m, stub]);
    program = spawnScript(await buildProgram(GUIDE, name, edit), [], { REDIS_URL: "" });
    expect(await text(program.stderr)).toContain("Error: REDIS_URL is missing");
  },
);
