// Stops work in each way, and prints what the errors say about it.
import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type Lease, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

const redis = new Redis(process.argv[2]!);
const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 0 };
const redlock = new Redlock([ioredisNode(redis)], options);

function describeError(error: unknown) {
  if (!isRedlockError(error)) throw error;
  return {
    code: error.code,
    workStarted: error.workStarted,
    workError: (error.workError as Error | undefined)?.name,
    value: error.value,
  };
}

const recordError = (name: string, call: () => Promise<unknown>): Promise<void> =>
  record(name, () => call().catch(describeError));

const untilAborted = ({ signal }: Lease): Promise<void> => sleep(30_000, undefined, { signal });

await redlock.using("taken", async () => {
  await recordError("a refused call", () => redlock.using("taken", () => 1));
  await recordError("a refused call inside work", () =>
    redlock.using("job", () => redlock.using("taken", () => 1)),
  );
});

await recordError("work that stops after a loss", () =>
  redlock.using("job", async (lease) => {
    await redis.del("lock:job");
    await lease.extend().catch(() => {});
    await untilAborted(lease);
  }),
);
await recordError("work that stops at maxHoldMs", () =>
  redlock.using("job", { maxHoldMs: 1_000 }, untilAborted),
);
await recordError("work that returns early at the caller's signal", () => {
  const caller = new AbortController();
  return redlock.using("another job", { signal: caller.signal }, (lease) => {
    caller.abort();
    return lease.signal.aborted ? "half" : "all";
  });
});
await recordError("work that stops at close", () =>
  redlock.using("a third job", (lease) => {
    void redlock.close();
    return untilAborted(lease);
  }),
);

await redlock.close();
redis.disconnect();
printResults();
