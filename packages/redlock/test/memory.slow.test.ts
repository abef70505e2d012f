import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import Redlock from "../src/index.ts";

setFlagsFromString("--expose_gc");
const collectGarbage = runInNewContext("gc") as () => void;

const LOCKS = 2_000;
const DAY_MS = 86_400_000;

/** The memory in use, in bytes. */
async function heapUsed(): Promise<number> {
  // What is found unused in one round is removed in a later one.
  for (let round = 0; round < 5; round++) {
    collectGarbage();
    await sleep(20);
  }
  return process.memoryUsage().heapUsed;
}

it("a lock that is left to expire stays on the server, and not in memory", async () => {
  let commands = 0;
  const run = async () => {
    commands++;
    return 1;
  };
  const redlock = new Redlock([{ eval: run, evalsha: run } as never]);
  const acquireAll = async () => {
    for (let job = 0; job < LOCKS; job++) await redlock.acquire([`job:${job}`], DAY_MS);
  };
  // The first locks need memory for compiled code.
  await acquireAll();
  const before = await heapUsed();
  await acquireAll();
  expect((await heapUsed()) - before).toBeLessThan(LOCKS * 2_000);
  expect(commands).toBe(2 * LOCKS);
});
