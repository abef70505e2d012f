import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import Redlock from "../src/index.ts";

type Callback = (error: null, reply: number) => void;

it("`quit` closes no client before the release has reached its server", async () => {
  const order: string[] = [];
  const createClient = (delayMs: number) => {
    const run = async (...args: unknown[]) => {
      await sleep(delayMs);
      order.push("answer");
      (args.at(-1) as Callback)(null, 1);
    };
    return { eval: run, evalsha: run, quit: async () => order.push("quit") };
  };
  const redlock = new Redlock([0, 0, 100].map(createClient) as never[]);
  await (await redlock.lock("a", 10_000)).unlock();
  await redlock.quit();
  expect(order).toEqual([...Array(6).fill("answer"), "quit", "quit", "quit"]);
});

it("`quit` does not wait for a release that would only be repeated later", async () => {
  const createClient = (delayMs: number) => {
    const run = async (...args: unknown[]) => {
      await sleep(delayMs);
      (args.at(-1) as Callback)(null, 1);
    };
    return { eval: run, evalsha: run, quit: async () => {} };
  };
  const redlock = new Redlock([0, 0, 20].map(createClient) as never[]);
  await (await redlock.lock("a", 10_000)).unlock();
  await sleep(100);
  const startedMs = performance.now();
  await redlock.quit();
  expect(performance.now() - startedMs).toBeLessThan(500);
});
