import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { startServers } from "@redlatch/test-servers";
import { Queue } from "bullmq";
import { expect, it } from "vitest";
import { spawnWorker } from "./bullmq-process.ts";

// What the BullMQ recipe logs when its worker fails.

// Unlike version 6, ioredis 5 attaches the password to the error of a refused login.
const adapterManifest = new URL("../../../packages/ioredis/package.json", import.meta.url);
const ioredis5 = pathToFileURL(createRequire(adapterManifest).resolve("ioredis5"));

/** Starts the worker, and returns a function that reads the lines of its log. */
function startWorker(url: string): () => string[] {
  const worker = spawnWorker({ REDIS_URL: url }, ['from "ioredis"', `from "${ioredis5}"`]);
  let log = "";
  worker.stderr.on("data", (text) => {
    log += text;
  });
  // The last part is empty, or an unfinished line.
  return () => log.split("\n").slice(0, -1);
}

it("the BullMQ recipe keeps logging that Redis is full, but at most one line a second", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  const queue = new Queue("invoices", { connection: { url: server.url } });
  await queue.add("charge", { customer: "ann" });
  await queue.close();
  await server.command("CONFIG", "SET", "maxmemory", "1");

  const startMs = performance.now();
  const readLog = startWorker(server.url);
  await expect.poll(() => readLog().length).toBeGreaterThan(0);
  // A worker that logs every error needs this time to exceed the limit, which includes its start-up.
  await sleep(1_000);
  await expect.poll(() => readLog().length).toBeGreaterThan(1);
  expect(readLog().length).toBeLessThanOrEqual(1 + (performance.now() - startMs) / 1_000);
  for (const line of readLog()) expect(line).toMatch(/^worker error: OOM /);
});

it("the BullMQ recipe logs a refused login without the password", async () => {
  await using pool = await startServers(1, { password: "right-secret" });
  const readLog = startWorker(`redis://:wrong-secret@127.0.0.1:${pool.servers[0]!.port}`);
  // The first error can come from the shared client, whose password the adapter removes. BullMQ also has its own client.
  const listRefusals = () => readLog().filter((line) => line.includes("WRONGPASS"));
  await expect.poll(() => listRefusals().length).toBeGreaterThan(1);
  expect(readLog().join("\n")).not.toContain("secret");
  for (const line of readLog()) expect(line).toMatch(/^worker error: /);
});
