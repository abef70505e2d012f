import { startServers, type TextEdit } from "@redlatch/test-servers";
import { Queue } from "bullmq";
import { Redis } from "ioredis";
import { Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";
import { expect, it, onTestFinished } from "vitest";
import { spawnWorker } from "./bullmq-process.ts";

// Which jobs the BullMQ recipe returns to the queue, and which it fails.

/** Records when a job starts and ends. A job's data can make it fail in between. */
const WORK = `
  await redis.rpush(job.data.customer, "start");
  await sleep(10);
  if (job.data.error) throw new Error(job.data.error);
  if (job.data.secondLock) await redlock.using(job.data.secondLock, { waitMs: 0 }, () => {});
  if (job.data.losesLock) await redlock.forceRelease(resource);
  await redis.rpush(job.data.customer, "end");`;

const EDITS: TextEdit[] = [
  [/console\.log\(.*/, WORK],
  ["ioredisNode(redis)", "ioredisNode(new Redis(process.env.LOCK_URL))"],
  // Like `instrument`, this listener turns Redlatch's own warning off.
  ["const worker =", 'redlock.on("nodeFailed", () => {}); $&'],
];

/** Starts the workers, with one server for the queue and another for the locks. */
async function setUp(workerCount: number) {
  const pool = await startServers(2);
  onTestFinished(() => pool.stop());
  const [queueServer, lockServer] = [pool.servers[0]!, pool.servers[1]!];
  const queue = new Queue("invoices", { connection: { url: queueServer.url } });
  onTestFinished(() => queue.close());
  const client = new Redis(lockServer.url);
  onTestFinished(() => client.disconnect());
  const other = new Redlock([ioredisNode(client)], { ttlMs: 120_000, nodeTimeoutMs: 5_000 });
  onTestFinished(() => other.close());
  let log = "";
  for (let index = 0; index < workerCount; index++) {
    const env = { REDIS_URL: queueServer.url, LOCK_URL: lockServer.url };
    const worker = spawnWorker(env, ...EDITS);
    worker.stderr.on("data", (text) => {
      log += text;
    });
  }
  await expect.poll(() => queue.getWorkersCount()).toBe(workerCount);
  const listSteps = (customer: string) => queueServer.command("LRANGE", customer, "0", "-1");
  const readLog = () => log.split("\n").filter(Boolean);
  return { queue, lockServer, other, listSteps, readLog };
}

it("two workers of the BullMQ recipe serve another customer during a backlog, whose jobs then run once and one at a time", async () => {
  const { queue, other, listSteps } = await setUp(2);
  const lease = await other.acquire("customer:ann");
  // More jobs than both workers have slots.
  const backlog = Array.from({ length: 25 }, () => ({ name: "charge", data: { customer: "ann" } }));
  await queue.addBulk(backlog);
  const job = await queue.add("charge", { customer: "bob" });
  await expect.poll(() => job.getState()).toBe("completed");
  expect(await listSteps("ann")).toEqual([]);
  await lease.release();
  await expect
    .poll(() => queue.getJobCounts("completed", "failed"))
    .toEqual({ completed: 26, failed: 0 });
  expect(await listSteps("ann")).toEqual(backlog.flatMap(() => ["start", "end"]));
});

it("the BullMQ recipe delays a job while Redis does not answer, without using up its attempts", async () => {
  const { queue, lockServer, listSteps } = await setUp(1);
  await lockServer.hang();
  const { id } = await queue.add("charge", { customer: "ann" });
  const readJob = () => queue.getJob(id!);
  await expect.poll(async () => (await readJob())?.attemptsStarted).toBeGreaterThan(1);
  expect(await readJob()).toHaveProperty("attemptsMade", 0);
  await lockServer.resume();
  await expect.poll(() => queue.getJobState(id!)).toBe("completed");
  expect(await listSteps("ann")).toEqual(["start", "end"]);
});

it("the BullMQ recipe fails a job whose work throws, even if the error comes from a second lock", async () => {
  const { queue, other, listSteps } = await setUp(1);
  await other.acquire("ledger");
  await queue.add("charge", { customer: "ann", error: "card declined" });
  await queue.add("charge", { customer: "bob", secondLock: "ledger" });
  const listReasons = async () => (await queue.getFailed()).map((job) => job.failedReason);
  await expect
    .poll(listReasons)
    .toEqual(expect.arrayContaining(["card declined", expect.stringContaining('"ledger"')]));
  expect([await listSteps("ann"), await listSteps("bob")]).toEqual([["start"], ["start"]]);
});

it("the BullMQ recipe fails a job that finishes without its lock, and does not repeat it by itself", async () => {
  const { queue, listSteps } = await setUp(1);
  const job = await queue.add("charge", { customer: "ann", losesLock: true });
  await expect.poll(() => job.getState()).toBe("failed");
  expect(await listSteps("ann")).toEqual(["start", "end"]);
});

it("the BullMQ recipe logs why it delays a job if Redis refuses its lock for good", async () => {
  const { queue, lockServer, readLog } = await setUp(1);
  await lockServer.command("ACL", "SETUSER", "default", "resetkeys");
  const { id } = await queue.add("charge", { customer: "ann" });
  await expect.poll(readLog).toContainEqual(expect.stringMatching(`job ${id} .*NOPERM`));
});

it("the BullMQ recipe keeps logging a lock that never becomes free, but not each job that returns to the queue", async () => {
  const { queue, other, readLog } = await setUp(1);
  await other.acquire("customer:ann");
  const startMs = performance.now();
  // So many that no job starts a second time during this test.
  const backlog = Array.from({ length: 500 }, () => ({
    name: "charge",
    data: { customer: "ann" },
  }));
  await queue.addBulk(backlog);
  await expect.poll(() => readLog().length).toBeGreaterThan(1);
  expect(readLog().length).toBeLessThanOrEqual(1 + (performance.now() - startMs) / 10_000);
  for (const line of readLog()) expect(line).toMatch(/job \d+ is delayed: "customer:ann"/);
});
