// Makes the usual calls of semaphores and read-write locks, and prints their results.
import { ReadWriteLock, Redlock, Semaphore } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

// With one server, no result depends on the order of replies.
const redis = new Redis(process.argv[2] as string);
const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 0, owner: "calls", fencing: true };
const redlock = new Redlock([ioredisNode(redis)], options);
const other = new Redlock([ioredisNode(redis)], options);

const semaphore = new Semaphore(redlock, "api", 2);
const rival = new Semaphore(other, "api", 2);
await record("using", () => semaphore.using({ ttlMs: 20_000 }, (lease) => lease.isHeld()));
const permits = [await semaphore.acquire(), await semaphore.acquire()] as const;
await record("permits", () => permits.flatMap(({ resources }) => resources).sort());
await record("a permit's fencing token", () => typeof permits[0].fencingToken);
await record("acquire without a free permit", () => rival.acquire());
await record("tryAcquire without a free permit", () => rival.tryAcquire());
await record("tryUsing without a free permit", async () => (await rival.tryUsing(() => 1)).ran);
await record("inspect the permits", async () => {
  const { free, permits } = await rival.inspect();
  return [free, permits.map(({ resource, verdict, holder }) => [resource, verdict, holder?.owner])];
});
await record("release a permit", () => permits[0].release());
await record("tryUsing with a free permit", () => rival.tryUsing(() => 1));
await record("forceRelease the permits", () => rival.forceRelease());
await record("extend a permit that is gone", () => permits[1].extend());
await record("no permits", () => new Semaphore(redlock, "api", 0));

const lock = new ReadWriteLock(redlock, "catalogue");
const rivalLock = new ReadWriteLock(other, "catalogue");
const reader = await lock.read.acquire();
await record("a reader", () => [reader.resources, typeof reader.fencingToken]);
await record("read beside a reader", () => rivalLock.read.tryUsing(() => 1));
await record("write beside a reader", () => rivalLock.write.acquire());
await record("inspect the readers", async () => {
  const { verdict, holder, readers } = await rivalLock.inspect();
  return [verdict, holder?.token, readers.map(({ owner }) => owner)];
});
await record("release a reader", () => reader.release());
const writer = await lock.write.acquire({ waitMs: 10_000 });
await record("a writer", () => [writer.resources, typeof writer.fencingToken]);
await record("read beside a writer", () => rivalLock.read.acquire());
await record("forceRelease the writer", () => rivalLock.forceRelease());
await record("extend a writer that is gone", () => writer.extend());

await redlock.close({ waitForLeases: true });
await record("acquire after close", () => semaphore.acquire());
await other.close();
redis.disconnect();
printResults();
