// Uses weights, `setPermits` and the event `notStored` over a driver of its own. Prints the results.
import { once, Redlock, Semaphore } from "@redlatch/core";
import { supervisedNode } from "@redlatch/driver";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

// With one server, no result depends on the order of replies.
const node = supervisedNode("own", async ({ onClose }) => {
  const client = new Redis(process.argv[2] as string, { lazyConnect: true, retryStrategy: null });
  client.on("error", onClose).on("end", onClose);
  await client.connect();
  return {
    send: ([name, ...args]) => client.call(name, args),
    close: () => client.disconnect(),
  };
});
const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 20_000 };
const redlock = new Redlock([node], options);
const other = new Redlock([node], options);
await record("the name of the node", () => node.name);

const semaphore = new Semaphore(redlock, "api", 3);
const rival = new Semaphore(other, "api", 3);
const heavy = await semaphore.acquire({ weight: 2 });
await record("the permits of a heavy call", () => heavy.resources.length);
await record("the free permits", async () => (await rival.inspect()).free);
await record("a weight that does not fit", () => rival.tryAcquire({ weight: 2 }));
await record("a weight that fits", () => rival.tryUsing({ weight: 1 }, () => 1));
await record("a weight of 0", () => rival.acquire({ weight: 0 }));
await record("a weight above the limit", () => rival.tryAcquire({ weight: 4 }));

const waiting = new Promise((resolve) => other.on("waiting", resolve));
const waiter = rival.using({ weight: 2 }, ({ resources }) => resources.length);
await waiting;
rival.setPermits(4);
await record("a waiter after the limit has grown", () => waiter);
await record("a negative limit", () => rival.setPermits(-1));
await record("release several permits", () => heavy.release());

const notStored: unknown[] = [];
redlock.on("notStored", ({ resources, error }) => notStored.push([resources, error.code]));
await record("a value that is not JSON", () =>
  once(redlock, "map", { keepMs: 60_000 }, () => new Map()),
);
await record("the event of a value that is not stored", () => notStored);

await Promise.all([redlock.close(), other.close()]);
node.close();
printResults();
