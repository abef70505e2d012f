// Locks over a driver of its own that has a key prefix and watches acquisitions. Prints what the driver has seen.
import { defineNode, once, Redlock } from "@redlatch/core";
import { supervisedNode } from "@redlatch/driver";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

const url = process.argv[2] as string;
const keyPrefix = "app:";
const node = supervisedNode(
  "own",
  async ({ onClose }) => {
    const client = new Redis(url, { keyPrefix, lazyConnect: true, retryStrategy: null });
    client.on("error", onClose).on("end", onClose);
    await client.connect();
    return {
      send: ([name, ...args]) => client.call(name.toLowerCase(), args),
      close: () => client.disconnect(),
    };
  },
  { keyPrefix, colocate: (key) => `${key}:colocated` },
);

const acquisitions: unknown[] = [];
const watchingNode = defineNode("watching", async (command, options) => {
  const reply = await node.send(command, options);
  const { acquisition } = options;
  if (acquisition) {
    acquisitions.push({
      startsWork: acquisition.startsWork(reply),
      hasTimeLeft: acquisition.leftMs() > 0,
    });
  }
  return reply;
});

/** Records the acquisitions that a call causes. */
const recordAcquisitions = (name: string, call: () => Promise<unknown>) =>
  record(name, async () => {
    await call();
    return acquisitions.splice(0);
  });

const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 20_000 };
const holder = new Redlock([node], options);
const watcher = new Redlock([watchingNode], options);
const observer = new Redis(url);

await record("the prefix of the node", () => node.keyPrefix);
await holder.acquire("taken", { fencing: true });
await record("the keys of a lock", async () => (await observer.keys("*taken*")).sort());

await recordAcquisitions("a free lock", () => watcher.using("free", (lease) => lease.extend()));
await recordAcquisitions("a held lock", () => watcher.tryAcquire("taken"));
await once(holder, "stored", { keepMs: 60_000 }, () => 1);
await recordAcquisitions("a stored result", () =>
  once(watcher, "stored", { keepMs: 60_000 }, () => 2),
);

await Promise.all([holder.close(), watcher.close()]);
node.close();
observer.disconnect();
printResults();
