import { once } from "node:events";
import { text } from "node:stream/consumers";
import {
  type ScriptProcess,
  type ServerPool,
  startServers,
  type TextEdit,
} from "@redlatch/test-servers";
import { Queue } from "bullmq";
import { Redis } from "ioredis";
import { Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { spawnWorker } from "./bullmq-process.ts";

// How the BullMQ recipe starts and stops.

let pool: ServerPool;
let url: string;
let redis: Redis;
/** Another process, which also takes locks. */
let other: Redlock;

beforeAll(async () => {
  pool = await startServers(1);
  url = pool.servers[0]!.url;
  redis = new Redis(url);
  other = new Redlock([ioredisNode(redis)], { ttlMs: 120_000, nodeTimeoutMs: 5_000 });
});
afterAll(async () => {
  redis?.disconnect();
  await pool?.stop();
});

/** Keeps a job waiting for its lock, so that a signal finds it there even on a busy machine. */
const WAIT_LONGER: TextEdit = ["waitMs: 1_000", "waitMs: 50_000"];

/** On a busy machine, BullMQ may need longer to record its last jobs. */
const RECORD_LONGER: TextEdit = ["sleep(1_000)", "sleep(30_000)"];

/** Gives the shutdown another time limit, and has the worker print "stopping" when that time begins. */
const limitShutdownTo = (ms: number): TextEdit => [
  "sleep(10_000)",
  `(console.log("stopping"), sleep(${ms}))`,
];

/** Starts a worker with its own queue. */
function start(name: string, ...edits: TextEdit[]) {
  const queue = new Queue(name, { connection: { url } });
  onTestFinished(() => queue.close());
  const worker = spawnWorker({ REDIS_URL: url }, ['"invoices"', `"${name}"`], ...edits);
  let printed = "";
  worker.stdout.on("data", (data) => {
    printed += data;
  });
  return { queue, worker, getPrinted: () => printed };
}

/** Stops a worker as a platform does, and returns how it exited. */
async function stop(worker: ScriptProcess, signal: NodeJS.Signals = "SIGTERM"): Promise<unknown> {
  worker.kill(signal);
  const [complaints, [code]] = await Promise.all([text(worker.stderr), once(worker, "close")]);
  return { complaints, code };
}

it("the BullMQ recipe works on one job of a customer at a time, and ends in order", async () => {
  const lease = await other.acquire("customer:ann");
  const { queue, worker, getPrinted } = start("in-order", WAIT_LONGER);
  await queue.add("charge", { customer: "ann" });
  await queue.add("charge", { customer: "bob" });
  await expect.poll(getPrinted).toContain("charging bob");
  expect(getPrinted()).not.toContain("charging ann");
  await lease.release();
  await expect.poll(getPrinted).toContain("charging ann");
  await expect.poll(() => queue.getCompletedCount()).toBe(2);
  expect(await stop(worker)).toEqual({ complaints: "", code: 0 });
});

it.each([
  ["finishes a job that gets its lock in time", 60_000, true],
  ["ends after its time limit, and returns a job that still waits to the queue", 100, false],
])("at SIGTERM the BullMQ recipe %s", async (_, timeLimitMs, isReleased) => {
  const lease = await other.acquire("customer:cy");
  const edits = [WAIT_LONGER, limitShutdownTo(timeLimitMs), RECORD_LONGER];
  const { queue, worker } = start(`limit-${timeLimitMs}`, ...edits);
  const job = await queue.add("charge", { customer: "cy" });
  await expect.poll(() => other.inspect("customer:cy")).toHaveProperty("waiters", 1);
  const startMs = performance.now();
  const stopped = stop(worker);
  if (!isReleased) await stopped;
  await lease.release();
  expect(await stopped).toMatchObject({ code: 0 });
  expect(performance.now() - startMs).toBeLessThan(15_000);
  expect(await job.getState()).toBe(isReleased ? "completed" : "delayed");
});

it.each([
  ["completed", "finishes after the time limit", "await closed;"],
  ["failed", "stops at its signal", "await closed; if (lease.signal.aborted) return;"],
])("at shutdown the BullMQ recipe marks a job as %s that %s", async (state, _, untilClose) => {
  const { queue, worker, getPrinted } = start(
    `late-${state}`,
    limitShutdownTo(100),
    ["let nextLogAt", "let onClose; const closed = new Promise((end) => (onClose = end)); $&"],
    ["await redlock.close(", "setTimeout(onClose); $&"],
    [/console\.log\(`charging.*/, `$& ${untilClose}`],
    RECORD_LONGER,
  );
  const job = await queue.add("charge", { customer: "di" });
  await expect.poll(getPrinted).toContain("charging di");
  expect(await stop(worker)).toEqual({ complaints: "", code: 0 });
  expect(await job.getState()).toBe(state);
});

it("the BullMQ recipe exits after its `graceMs` although a job never ends", async () => {
  const { queue, worker, getPrinted } = start(
    "hung",
    limitShutdownTo(100),
    ["graceMs: 5_000", "graceMs: 100"],
    [/console\.log\(`charging.*/, "$& await sleep(600_000);"],
  );
  await queue.add("charge", { customer: "ed" });
  await expect.poll(getPrinted).toContain("charging ed");
  const startMs = performance.now();
  expect(await stop(worker)).toMatchObject({ code: 0 });
  expect(performance.now() - startMs).toBeLessThan(30_000);
});

it.each([
  ["SIGINT", "SIGINT"],
  ["SIGTERM", "SIGTERM"],
  ["SIGINT", "SIGTERM"],
] as const)(
  "after %s and then %s the BullMQ recipe shuts down once, and finishes its job",
  async (first, second) => {
    const id = `${first}-${second}`;
    const lease = await other.acquire(`customer:${id}`);
    const { queue, worker, getPrinted } = start(id, WAIT_LONGER, limitShutdownTo(60_000));
    const job = await queue.add("charge", { customer: id });
    const inspect = () => other.inspect(`customer:${id}`);
    await expect.poll(inspect).toHaveProperty("waiters", 1);
    const stopped = stop(worker, first);
    await expect.poll(getPrinted).toContain("stopping");
    worker.kill(second);
    await lease.release();
    expect(await stopped).toEqual({ complaints: "", code: 0 });
    expect(getPrinted().match(/stopping/g)).toHaveLength(1);
    expect(await inspect()).toHaveProperty("verdict", "free");
    expect(await job.getState()).toBe("completed");
  },
);

it("the BullMQ recipe finishes its shutdown although Ctrl-C has stopped the reader of its log", async () => {
  const log =
    'for (const line of "abc") await sleep(10, [console.log(line), console.error(line)]);';
  const worker = spawnWorker(
    { REDIS_URL: url },
    ["await redlock.close(", `${log} $&`],
    ['.on("SIGTERM", shutDown);', '$& console.log("ready");'],
  );
  await once(worker.stdout, "data");
  worker.stdout.destroy();
  worker.stderr.destroy();
  worker.kill("SIGINT");
  expect(await once(worker, "exit")).toEqual([0, null]);
});

it("the BullMQ recipe throws without REDIS_URL, instead of locking on its own machine", async () => {
  const stub = 'class Redis { constructor() { throw new Error("it connects"); } }';
  const worker = spawnWorker({ REDIS_URL: "" }, [/^import .* from "ioredis";$/m, stub]);
  expect(await text(worker.stderr)).toContain("Error: REDIS_URL is missing");
});
