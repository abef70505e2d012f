// Nests locks, waits in line and shuts down while work is running. Prints the results.
import { Redlock, type RedlockEvents, Semaphore } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { reentrant } from "@redlatch/reentrant";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

// With one server, no result depends on the order of replies.
const redis = new Redis(process.argv[2] as string);
const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 20_000, freeShare: 0 };
const redlock = new Redlock([ioredisNode(redis)], options);
const other = new Redlock([ioredisNode(redis)], options);

const locks = reentrant(redlock);
await record("a nested call gets its caller's lease", () =>
  locks.using("account", (outer) => locks.using("account", ({ token }) => token === outer.token)),
);
await record("a nested tryUsing", () =>
  locks.using("account", () => locks.tryUsing("account", () => 1)),
);
await record("a nested call for another resource", () =>
  locks.using("account", () => locks.using("ledger", ({ resources }) => resources)),
);
await record("others stay out after a nested call", () =>
  locks.using("account", async () => {
    await locks.using("account", () => {});
    return other.tryAcquire("account");
  }),
);

const lease = await redlock.acquire("busy");
await record("extend to a ttlMs", async () => {
  await lease.extend({ ttlMs: 60_000 });
  return lease.remainingMs() > 30_000;
});
const waiting = new Promise<RedlockEvents["waiting"]>((resolve) => other.on("waiting", resolve));
const waiter = other.using("busy", () => "its turn");
await record("the event of a waiter", async () => {
  const { resources, ahead } = await waiting;
  return [resources, ahead];
});
await record("inspect counts the waiters", async () => (await redlock.inspect("busy")).waiters);
await lease.release();
await record("the waiter", () => waiter);

await record("the defaults of a semaphore", () =>
  new Semaphore(redlock, "api", 2, { ttlMs: 20_000 }).using((held) => held.remainingMs() < 20_000),
);

let closed: Promise<void> | undefined;
await record("work during a draining close", () =>
  redlock.using("job", async ({ signal }) => {
    closed = redlock.close({ drain: true, graceMs: 20_000 });
    await redis.ping();
    return signal.aborted;
  }),
);
await closed;
await other.close();
redis.disconnect();
printResults();
