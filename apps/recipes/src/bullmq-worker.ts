import { setTimeout as sleep } from "node:timers/promises";
import { DelayedError, type Job, Worker } from "bullmq";
import { Redis } from "ioredis";
import { isRedlockError, Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";

// This worker processes ten jobs concurrently, but only one per customer. A job that cannot get its lock within a
// second, for whatever reason, goes back to the queue, so that it does not occupy one of the ten slots.

const url = process.env["REDIS_URL"];
if (!url) throw new Error("REDIS_URL is missing: redis://host:port");
// BullMQ needs `maxRetriesPerRequest: null`, which makes no difference to Redlatch, so both use this client.
const redis = new Redis(url, { maxRetriesPerRequest: null });
const redlock = new Redlock([ioredisNode(redis)]);

let nextLogAt = 0;

async function charge(job: Job<{ customer: string; invoice: string }>, token?: string) {
  const resource = `customer:${job.data.customer}`;
  try {
    // A large backlog delays other customers, because each job ahead of theirs can occupy a slot for `waitMs`. Do not
    // set it to 0, though: a backlog of short jobs then takes many times as long.
    return await redlock.using(resource, { waitMs: 1_000 }, async (lease) => {
      lease.assertHeld();
      // A job can be added twice or run twice, so give the provider `job.data.invoice` as an idempotency key.
      console.log(`charging ${job.data.customer}`);
    });
  } catch (error) {
    if (!isRedlockError(error) || error.workStarted) throw error;
    // During a backlog, many jobs find their lock taken, so log that only every ten seconds.
    if (error.code !== "RESOURCE_HELD" || Date.now() >= nextLogAt) {
      nextLogAt = Date.now() + 10_000;
      console.warn(`job ${job.id} is delayed: ${error.message}`);
    }
    // This does not use up the job's `attempts`, but counts towards the worker's `limiter` and `maxStartedAttempts`.
    await job.moveToDelayed(Date.now() + 1_000, token);
    throw new DelayedError();
  }
}

const worker = new Worker("invoices", charge, { connection: redis, concurrency: 10 });

let nextErrorLogAt = 0;
// Only the message, at most once a second: BullMQ's errors can contain your password, and flood the log.
worker.on("error", (error) => {
  if (Date.now() < nextErrorLogAt) return;
  nextErrorLogAt = Date.now() + 1_000;
  console.error(`worker error: ${error.message}`);
});

let isStopping = false;
async function shutDown() {
  // Ctrl-C can arrive twice: from the terminal and from npm.
  if (isStopping) return;
  isStopping = true;
  // Ctrl-C also stops the reader of a piped log.
  for (const log of [process.stdout, process.stderr]) log.on("error", () => {});
  const stopped = worker.close();
  await Promise.race([stopped, sleep(10_000)]);
  await redlock.close({ graceMs: 5_000 });
  // BullMQ must record the jobs that just finished, or it runs them again.
  await Promise.race([stopped, sleep(1_000)]);
  redis.disconnect();
  // Otherwise a job that still runs would go on without its lock.
  process.exit();
}
process.on("SIGINT", shutDown).on("SIGTERM", shutDown);
