import { collectGarbage, collectGarbageUntil } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import Redlock from "../src/index.ts";

const LOCKS = 2_000;
const DAY_MS = 86_400_000;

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
  await collectGarbage();
  const beforeBytes = process.memoryUsage().heapUsed;
  await acquireAll();
  await collectGarbageUntil(
    "each lock keeps less than 2,000 bytes",
    () => process.memoryUsage().heapUsed - beforeBytes < LOCKS * 2_000,
  );
  expect(commands).toBe(2 * LOCKS);
});
