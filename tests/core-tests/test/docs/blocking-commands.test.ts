import { exec, execSync } from "node:child_process";
import { promisify } from "node:util";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished } from "vitest";

const TTL_SECONDS = 3;

/** Runs a command that outlasts the TTL under a lock. Resolves with whether the lock's key still exists afterwards. */
async function keepsLock(run: (command: string) => unknown): Promise<boolean> {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const redis = new Redis(pool.servers[0]!.url);
  onTestFinished(() => redis.disconnect());
  const redlock = new Redlock([ioredisNode(redis)], {
    ttlMs: TTL_SECONDS * 1_000,
    onLost: "return",
  });
  onTestFinished(() => redlock.close());
  return redlock.using("migrations", async () => {
    await run(`sleep ${TTL_SECONDS + 0.2}`);
    return (await redis.exists("lock:migrations")) === 1;
  });
}

it("a command that outlasts the TTL keeps its lock with an asynchronous `exec`", async () => {
  expect(await keepsLock(promisify(exec))).toBe(true);
});

it("control: with `execSync`, the lock expires while the command runs", async () => {
  expect(await keepsLock(execSync)).toBe(false);
});
