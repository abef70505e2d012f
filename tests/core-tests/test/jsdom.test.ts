import { TextDecoder, TextEncoder } from "node:util";
import { runInNewContext } from "node:vm";
import type { RedisNode } from "@redlatch/core";
import { startCluster, startServers } from "@redlatch/test-servers";
import { Redis as Upstash } from "@upstash/redis";
import { Cluster, Redis } from "ioredis";
import { createClient } from "redis";
import { expect, it, onTestFinished, vi } from "vitest";
import { CALLS, type CallName, compete, loadCopy } from "./memory/every-kind.ts";

type Callback = (error: unknown, reply?: unknown) => void;

const MISSING_GLOBALS = [
  "TextEncoder",
  "TextDecoder",
  "setImmediate",
  "clearImmediate",
  "structuredClone",
  "MessageChannel",
  "BroadcastChannel",
  "ReadableStream",
  "fetch",
  "Request",
  "Response",
];

/** Removes what the environment `jsdom` of Jest 30 lacks, until the test ends. Packages have to be loaded afterwards. */
function imitateJsdom(): void {
  const remove = (owner: object, name: string): void => {
    const property = Object.getOwnPropertyDescriptor(owner, name) as PropertyDescriptor;
    Reflect.deleteProperty(owner, name);
    onTestFinished(() => void Object.defineProperty(owner, name, property));
  };
  for (const name of MISSING_GLOBALS) remove(globalThis, name);
  // Bluebird, which redlock 4 uses, needs no setImmediate if it finds this class.
  vi.stubGlobal("MutationObserver", class {});
  const startTimer = setTimeout;
  vi.stubGlobal("setTimeout", (callback: () => void, ms: number) =>
    Number(startTimer(callback, ms)),
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.resetModules();
}

/** Adds what docs/guides/testing.md tells users to add. Call it after `imitateJsdom`. */
function addPolyfills(): void {
  Object.assign(globalThis, { TextDecoder, TextEncoder });
}

/** In Jest, a driver's buffers come from another realm. */
const OtherBytes: typeof Uint8Array = runInNewContext("Uint8Array");

const replyWithBytes = (node: RedisNode): RedisNode => ({
  ...node,
  async send(command, options) {
    const reply = await node.send(command, options);
    return typeof reply === "string" ? OtherBytes.from(Buffer.from(reply)) : reply;
  },
});

it("every kind of lock sends the same commands and ends in the same way in jsdom", async () => {
  async function competeForAll(): Promise<string[][]> {
    const copy = await loadCopy();
    const histories: string[][] = [];
    for (const call of Object.keys(CALLS) as CallName[])
      histories.push(await compete(call, { copies: [copy, copy] }));
    return histories;
  }
  const expected = await competeForAll();
  imitateJsdom();
  expect(await competeForAll()).toEqual(expected);
});

it("names, owners and values that are not ASCII work with a memory node in jsdom", async () => {
  imitateJsdom();
  const { once, Redlock } = await loadCopy();
  const { memoryNode, virtualClock } = await import("@redlatch/testing");
  const clock = virtualClock();
  const redlock = new Redlock([memoryNode({ clock })], { clock });
  const text = "\ufeff100% Zürich 🔒 \ud800";
  const { holder } = await clock.runUntil(
    redlock.using(text, { owner: text }, () => redlock.inspect(text)),
  );
  expect(holder?.owner).toBe("\ufeff100% Zürich 🔒 \ufffd");
  const run = (key: string, value: string) =>
    clock.runUntil(once(redlock, key, { keepMs: 1_000 }, () => value));
  await run(text, text);
  expect(await run(text, "")).toEqual({ ran: false, value: text });
  await expect(run("b", "%é".repeat(90_000))).rejects.toThrow("more than 262144 bytes");
});

it("a driver that returns bytes works in jsdom with the polyfills", async () => {
  imitateJsdom();
  addPolyfills();
  const { once, Redlock } = await loadCopy();
  const { memoryNode, virtualClock } = await import("@redlatch/testing");
  const clock = virtualClock();
  const redlock = new Redlock([replyWithBytes(memoryNode({ clock }))], { clock });
  const run = (value: string) => clock.runUntil(once(redlock, "a", { keepMs: 1_000 }, () => value));
  await run("100% Zürich 🔒");
  expect(await run("")).toEqual({ ran: false, value: "100% Zürich 🔒" });
});

it("the conformance cases count and decode bytes in jsdom", async () => {
  imitateJsdom();
  const { memoryNode } = await import("@redlatch/testing");
  const { conformanceCases } = await import("@redlatch/testing/conformance");
  const textCase = conformanceCases.find(({ name }) => name.startsWith("passes values on"))!;
  await textCase.run(replyWithBytes(memoryNode()));
});

it("the adapters load and name their nodes in jsdom", async () => {
  const upstash = new Upstash({ url: "https://db.test", token: "token" });
  imitateJsdom();
  const { nodeRedisNode } = await import("@redlatch/redis");
  const { upstashNode } = await import("@redlatch/upstash");
  expect(nodeRedisNode(createClient({ url: "redis://127.0.0.1:1" })).name).toBe("127.0.0.1:1");
  expect(upstashNode(upstash).name).toBe("db.test");
});

it("a Cluster grants a lock with a fencing token in jsdom with the polyfills", async () => {
  const pool = await startCluster();
  onTestFinished(() => pool.stop());
  imitateJsdom();
  addPolyfills();
  const { Redlock } = await loadCopy();
  const { ioredisNode } = await import("@redlatch/ioredis");
  const client = new Cluster([pool.servers[0]!.url], { keyPrefix: "café:" });
  onTestFinished(() => client.disconnect());
  const redlock = new Redlock([ioredisNode(client, { timeoutMs: 5_000 })], { fencing: true });
  const lease = await redlock.acquire("Zürich 🔒}", { ttlMs: 30_000 });
  expect(lease.fencingToken).toBeGreaterThan(0);
  await lease.release();
  await redlock.close();
});

it("the reply of a server that cannot store locks is the cause of the error in jsdom", async () => {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const [server] = pool.servers;
  await server!.command("CONFIG", "SET", "min-replicas-to-write", "1");
  imitateJsdom();
  const { Redlock } = await loadCopy();
  const { ioredisNode } = await import("@redlatch/ioredis");
  const client = new Redis(server!.url);
  onTestFinished(() => client.disconnect());
  const redlock = new Redlock([ioredisNode(client, { timeoutMs: 5_000 })]);
  await expect(redlock.acquire("a", { ttlMs: 30_000, waitMs: 0 })).rejects.toThrow("NOREPLICAS");
  await redlock.close({ graceMs: 0 });
});

it("a process waits for a busy lock through ioredis in jsdom, also with minReplicas", async () => {
  const pool = await startServers(2);
  onTestFinished(() => pool.stop());
  const [primary, replica] = pool.servers;
  await primary!.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
  await replica!.command("REPLICAOF", "127.0.0.1", String(primary!.port));
  await expect.poll(() => primary!.command("INFO", "replication")).toContain("state=online");
  imitateJsdom();
  const { Redlock } = await loadCopy();
  const { ioredisNode } = await import("@redlatch/ioredis");
  const order: string[] = [];
  const work = async (): Promise<void> => {
    const client = new Redis(primary!.url);
    onTestFinished(() => client.disconnect());
    const redlock = new Redlock([ioredisNode(client, { minReplicas: 1, timeoutMs: 5_000 })]);
    await redlock.using("a", { ttlMs: 30_000, waitMs: 30_000 }, async () => {
      order.push("begin");
      await new Promise((resolve) => setTimeout(resolve, 100));
      order.push("end");
    });
    await redlock.close();
  };
  await Promise.all([work(), work()]);
  expect(order).toEqual(["begin", "end", "begin", "end"]);
});

it("the replacements wait for a busy lock in jsdom", async () => {
  imitateJsdom();
  const node = (await import("@redlatch/testing")).memoryNode();
  const send =
    (name: string) =>
    (...args: unknown[]) => {
      // redlock 4 passes a callback.
      const callback = typeof args.at(-1) === "function" && (args.pop() as Callback);
      const reply = node.send([name, ...args.flat().map(String)]);
      return callback ? reply.then((value) => callback(null, value), callback) : reply;
    };
  const client = { eval: send("EVAL"), evalsha: send("EVALSHA") } as never;
  const { default: Redlock5 } = await import("@redlatch/redlock");
  const { default: Redlock4 } = await import("@redlatch/redlock-4");
  const { Mutex, Semaphore } = await import("@redlatch/redis-semaphore");
  const retries = { retryDelay: 10, retryCount: 1_000 };
  // With this interval, the holder refreshes with a timer of its own.
  const options = { lockTimeout: 30_000, refreshInterval: 60_000 };
  async function hold(lock: InstanceType<typeof Mutex | typeof Semaphore>) {
    await lock.acquire();
    return () => lock.release();
  }
  const ways = [
    () =>
      new Redlock5([client], retries).acquire(["a"], 30_000).then((lock) => () => lock.release()),
    () => new Redlock4([client], retries).lock("b", 30_000).then((lock) => () => lock.unlock()),
    () => hold(new Mutex(client, "c", options)),
    () => hold(new Semaphore(client, "d", 1, options)),
  ];
  for (const acquire of ways) {
    const release = await acquire();
    const onAcquired = vi.fn((releaseNext: () => unknown) => releaseNext());
    const waiting = (async () => onAcquired(await acquire()))();
    await new Promise((resolve) => setTimeout(resolve, 30));
    expect(onAcquired).not.toHaveBeenCalled();
    await release();
    await waiting;
  }
});
