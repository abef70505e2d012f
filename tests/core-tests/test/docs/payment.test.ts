import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

const { charge } = await runBlock<{
  charge(redlock: Redlock, invoice: string): Promise<string>;
}>("docs/guides/recipes.md", "charge.ts");

afterEach(() => vi.unstubAllGlobals());

/** Two processes, and a provider that honours idempotency keys. It calls `beforeAnswer` after it has charged. */
function setUp() {
  const deployment = new Deployment(1);
  const receipts = new Map<string, string>();
  const beforeAnswer = vi.fn((_signal: AbortSignal) => deployment.sleep(100));
  vi.stubGlobal("fetch", async (_url: string, { headers, signal }: RequestInit) => {
    const key = new Headers(headers).get("idempotency-key") ?? crypto.randomUUID();
    if (!receipts.has(key)) receipts.set(key, `receipt ${receipts.size + 1}`);
    await beforeAnswer(signal!);
    return { ok: true, text: async () => receipts.get(key) };
  });
  const [first, second] = [deployment.redlock(), deployment.redlock()];
  return { deployment, first, second, beforeAnswer };
}

it("the manual's payment charges once after a double click, and charges another invoice, too", async () => {
  const { deployment, first, second } = setUp();
  const clicks = Promise.all([charge(first, "42"), charge(second, "42")]);
  expect(await deployment.run(clicks)).toEqual(["receipt 1", "receipt 1"]);
  expect(await deployment.run(charge(first, "43"))).toBe("receipt 2");
});

it("the manual's payment charges once if it is repeated after it has lost its lock during the request", async () => {
  const { deployment, first, second, beforeAnswer } = setUp();
  beforeAnswer.mockImplementationOnce(async (signal) => {
    deployment.servers[0]!.flush();
    await deployment.sleep(5_000);
    signal.throwIfAborted();
  });
  await expect(deployment.run(charge(first, "42"))).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(await deployment.run(charge(second, "42"))).toBe("receipt 1");
});

it("the manual's payment returns its receipt although it has lost its lock after the charge", async () => {
  const { deployment, first, beforeAnswer } = setUp();
  beforeAnswer.mockImplementationOnce(() => {
    deployment.servers[0]!.flush();
    return deployment.sleep(5_000);
  });
  expect(await deployment.run(charge(first, "42"))).toBe("receipt 1");
});

it("the manual's payment throws instead of returning a receipt if its lock is busy or Redis is down", async () => {
  const { deployment, first, second, beforeAnswer } = setUp();
  await deployment.run(second.acquire("invoice:42"));
  await expect(deployment.run(charge(first, "42"))).rejects.toThrow("the invoice is busy");
  deployment.servers[0]!.kill();
  await expect(deployment.run(charge(first, "43"))).rejects.toThrow("no lock from Redis");
  expect(beforeAnswer).not.toHaveBeenCalled();
});

it("the manual's payment waits out the pause after a restart of Redis", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  const redis = new Redis(server.url);
  onTestFinished(() => redis.disconnect());
  const redlock = new Redlock([ioredisNode(redis)]);
  vi.stubGlobal("fetch", async () => new Response("receipt"));
  await charge(redlock, "42");
  await server.kill();
  await server.restart();
  const tryToLock = () => redlock.tryUsing("probe", () => {}).catch((error) => error.reason);
  await expect.poll(tryToLock).toBe("pause");
  expect(await charge(redlock, "43")).toBe("receipt");
});
