import { once } from "node:events";
import { text } from "node:stream/consumers";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  editText,
  pollUntil,
  type ScriptProcess,
  type ServerPool,
  spawnScript,
  startServers,
} from "@redlatch/test-servers";
import { Queue } from "bullmq";
import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { buildProgram } from "./run-block.ts";
import { end, expectOneShutdown, SIGNAL_PAIRS, setTimeLimit } from "./stop-program.ts";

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

/** Keeps a job of the BullMQ recipe waiting for its lock, so that a signal finds it there even on a busy machine. */
const waitLonger = (code: string): string => editText(code, ["waitMs: 1_000", "waitMs: 50_000"]);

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

it.each(SIGNAL_PAIRS)(
  "after %s and then %s the BullMQ recipe shuts down once, and finishes its job",
  async (first, second) => {
    const id = `${first}-${second}`;
    const queue = new Queue(id, { connection: { url } });
    onTestFinished(() => queue.close());
    const edit = (code: string) =>
      editText(setTimeLimit(waitLonger(code), 60_000), ['"invoices"', `"${id}"`]);
    const worker = await buildProgram(GUIDE, "bullmq-worker.ts", edit);
    program = spawnScript(worker, [], { REDIS_URL: url });
    const lease = await other.acquire(`customer:${id}`);
    const job = await queue.add("charge", { customer: id });
    await expectOneShutdown(program, [first, second], other, lease);
    expect(await job.getState()).toBe("completed");
  },
);

it(
  "the BullMQ recipe finishes its shutdown although Ctrl-C has stopped the reader of its log",
  async () => {
    const log =
      'for (const line of "abc") await sleep(10, [console.log(line), console.error(line)]);';
    const edit = (code: string) =>
      `${editText(code, ["await redlock.close(", `${log} $&`])} console.log("ready");`;
    const env = { REDIS_URL: url };
    program = spawnScript(await buildProgram(GUIDE, "bullmq-worker.ts", edit), [], env);
    await once(program.stdout, "data");
    program.stdout.destroy();
    program.stderr.destroy();
    program.kill("SIGINT");
    expect(await once(program, "exit")).toEqual([0, null]);
  },
);

it(
  "the BullMQ recipe throws without REDIS_URL, instead of locking on its own machine",
  async () => {
    const stub = 'class Redis { constructor() { throw new Error("it connects"); } }';
    const edit = (code: string) => editText(code, [/^import .* from "ioredis";$/m, stub]);
    program = spawnScript(await buildProgram(GUIDE, "bullmq-worker.ts", edit), [], { REDIS_URL: "" });
    expect(await text(program.stderr)).toContain("Error: REDIS_URL is missing");
  },
);
