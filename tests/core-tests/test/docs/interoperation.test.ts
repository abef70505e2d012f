import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Redlock } from "@redlatch/core";
import { pollUntil, requireProgram, type ServerPool, startServers } from "@redlatch/test-servers";
import type { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { codeIn, runBlock } from "./run-block.ts";

const GUIDE = "docs/guides/interoperation.md";

/** A new Python process takes seconds on a busy machine. */
const POLLING = { timeoutMs: 30_000 };

describe("the guide's lock in Python and in JavaScript", () => {
  let pool: ServerPool;
  let ours: {
    redlock: Redlock;
    client: Redis;
    editInvoice(work: () => Promise<void>): Promise<void>;
  };

  beforeAll(async () => {
    pool = await startServers(1);
    vi.stubEnv("REDIS_URL", pool.servers[0]!.url);
    ours = await runBlock(GUIDE, "share.ts");
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    ours?.client.disconnect();
    await pool?.stop();
  });

  /** Runs the guide's Python: it locks, and works until it is told that the work is done. */
  function lockInPython() {
    const child = spawn(requireProgram("redis-py"), [
      "-c",
      codeIn(GUIDE, "python"),
      pool.servers[0]!.url,
    ]);
    onTestFinished(() => {
      child.kill("SIGKILL");
    });
    const said = { out: "", err: "" };
    child.stdout.on("data", (text) => (said.out += text));
    child.stderr.on("data", (text) => (said.err += text));
    const ended = once(child, "close").then(([code]) => ({ code, ...said }));
    return { said, ended, finish: () => child.stdin.end("\n") };
  }

  it("JavaScript gets the lock only after Python has released it", async () => {
    const theirs = lockInPython();
    await pollUntil("Python has locked", () => theirs.said.out, POLLING);
    expect(await ours.redlock.tryAcquire("invoice:42", { nodeTimeoutMs: 5_000 })).toBeNull();
    let worked = false;
    const editing = ours.editInvoice(async () => {
      worked = true;
    });
    expect(worked).toBe(false);
    theirs.finish();
    await editing;
    expect(await theirs.ended).toEqual({ code: 0, out: "locked\n", err: "" });
  });

  it("Python gets the lock only after JavaScript has released it", async () => {
    await ours.editInvoice(async () => {
      const { code, out, err } = await lockInPython().ended;
      expect([code, out]).toEqual([1, ""]);
      expect(err).toContain("Unable to acquire lock within the time specified");
    });
    const theirs = lockInPython();
    theirs.finish();
    expect(await theirs.ended).toEqual({ code: 0, out: "locked\n", err: "" });
  });
});
