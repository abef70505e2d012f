import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import Redlock from "../src/index.ts";

it("a lock costs each server one command, and its release another one", async () => {
  const sent: string[] = [];
  const run = async (script: string) => {
    sent.push(script);
    return 1;
  };
  const redlock = new Redlock([{ eval: run, evalsha: run } as never]);
  for (let cycle = 1; cycle <= 2; cycle++) {
    const lock = await redlock.acquire(["a"], 10_000);
    await lock.release();
    expect(sent).toHaveLength(2 * cycle);
  }
});

it("`quit` closes no client before the release has reached its server", async () => {
  const order: string[] = [];
  const createClient = (delayMs: number) => {
    const run = async () => {
      await sleep(delayMs);
      order.push("answer");
      return 1;
    };
    return { eval: run, evalsha: run, quit: async () => order.push("quit") };
  };
  const redlock = new Redlock([0, 0, 100].map(createClient) as never[]);
  await (await redlock.acquire(["a"], 10_000)).release();
  await redlock.quit();
  expect(order).toEqual([...Array(6).fill("answer"), "quit", "quit", "quit"]);
});

it("`quit` does not wait for a release that would only be repeated later", async () => {
  const createClient = (delayMs: number) => {
    const run = async () => {
      await sleep(delayMs);
      return 1;
    };
    return { eval: run, evalsha: run, quit: async () => {} };
  };
  const redlock = new Redlock([0, 0, 20].map(createClient) as never[]);
  await (await redlock.acquire(["a"], 10_000)).release();
  await sleep(100);
  const startedMs = performance.now();
  await redlock.quit();
  expect(performance.now() - startedMs).toBeLessThan(500);
});
