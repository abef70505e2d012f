import { format } from "node:util";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { editText, freePort, spawnScript, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished, vi } from "vitest";
import { buildService } from "./complete-service.ts";
import { disconnectClientsAfterAll } from "./disconnect-clients.ts";
import { runBlock } from "./run-block.ts";

// An example that carries on after an error logs its cause. Redlatch's own warning is no substitute, because an earlier
// failure uses it up, and a listener turns it off.

disconnectClientsAfterAll();

/** Starts a server, a Redlock that prints no warnings, and a record of the console. */
async function setUp() {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const client = new Redis(server.url);
  onTestFinished(() => client.disconnect());
  const redlock = new Redlock([ioredisNode(client)], { ttlMs: 60_000, nodeTimeoutMs: 5_000 });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  redlock.on("nodeFailed", () => {});
  redlock.on("lost", () => {});
  const lines: string[] = [];
  for (const method of ["log", "warn", "error"] as const) {
    const spy = vi.spyOn(console, method).mockImplementation((...parts) => {
      lines.push(format(...parts));
    });
    onTestFinished(() => spy.mockRestore());
  }
  const refuseWrites = () => server.command("CONFIG", "SET", "min-replicas-to-write", "1");
  return { server, redlock, refuseWrites, readLog: () => lines.join("\n") };
}

it("the Express service logs why it responds with 503", async () => {
  const { server, refuseWrites } = await setUp();
  await refuseWrites();
  const listen = (code: string) =>
    `${editText(code, ["{ owner }", "{ owner, waitMs: 0 }"])} redlock.on("nodeFailed", () => {});`;
  const port = await freePort();
  const env = { REDIS_URL: server.url, PORT: String(port) };
  const program = spawnScript(await buildService("Express", listen), [], env);
  onTestFinished(() => void program.kill("SIGKILL"));
  let log = "";
  program.stderr.on("data", (text) => {
    log += text;
  });
  const post = () => fetch(`http://127.0.0.1:${port}/invoices/42/pdf`, { method: "POST" });
  await expect.poll(async () => (await post()).status).toBe(503);
  await expect.poll(() => log).toContain("NOREPLICAS");
});

it("the recipe for a cache logs why it asks the source, and why it cannot store a price", async () => {
  const { getPrice } = await runBlock<{
    getPrice(redlock: Redlock, id: string, load: () => Promise<number>): Promise<number>;
  }>("docs/guides/once.md", "cache.ts");
  const { redlock, refuseWrites, readLog } = await setUp();
  await getPrice(redlock, "6", async () => 5);
  expect(readLog()).toBe("");
  expect(await getPrice(redlock, "7", () => refuseWrites().then(() => 5))).toBe(5);
  expect(readLog()).toMatch(/price:7.*not stored/);
  expect(await getPrice(redlock, "8", async () => 5)).toBe(5);
  expect(readLog()).toMatch(/price:8.*NOREPLICAS/);
});

it("the recipe for a webhook logs an order with another amount, and a receipt that it cannot store", async () => {
  const { handleOrder } = await runBlock<{
    handleOrder(redlock: Redlock, order: object, charge: () => Promise<string>): Promise<Response>;
  }>("docs/guides/once.md", "webhook.ts");
  const { redlock, refuseWrites, readLog } = await setUp();
  await handleOrder(redlock, { id: "7", cents: 1 }, async () => "receipt");
  expect(readLog()).toBe("");
  await handleOrder(redlock, { id: "7", cents: 2 }, async () => "receipt");
  expect(readLog()).toContain("order:7");
  await handleOrder(redlock, { id: "8", cents: 1 }, () => refuseWrites().then(() => "receipt"));
  expect(readLog()).toMatch(/order:8.*not stored/);
});

it("the AWS Lambda recipe logs a message that it gives back because its lock is taken", async () => {
  const { server, redlock, readLog } = await setUp();
  vi.stubEnv("REDIS_URLS", server.url);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { handler } = await runBlock<{
    handler(event: object, context: object): Promise<unknown>;
  }>(
    "docs/serverless/aws-lambda.md",
    "lambda.ts",
    `${import.meta.dirname}/../../.cache/docs/logged-errors`,
  );
  await redlock.acquire("invoice:42");
  const event = { Records: [{ messageId: "message-1", body: "42" }] };
  const deliver = () => handler(event, { getRemainingTimeInMillis: () => 30_000 });
  await expect.poll(() => deliver().then(readLog)).toMatch(/message-1 ResourceHeldError/);
});
