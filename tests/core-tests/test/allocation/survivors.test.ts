import { text } from "node:stream/consumers";
import { spawnScript } from "@redlatch/test-servers";
import { beforeAll, expect, it } from "vitest";

// Bytes that survive a collection are what makes collecting slow, and they can be counted without a clock.

async function countSurvivors(...args: string[]): Promise<number> {
  const child = spawnScript(new URL("count-survivors.ts", import.meta.url), args);
  const bytes = Number(await text(child.stdout));
  expect(bytes).toBeGreaterThan(0);
  return bytes;
}

let usualBytes: number;
beforeAll(async () => {
  usualBytes = await countSurvivors();
});

it("locks with options leave about as much to the garbage collector as locks without", async () => {
  expect(await countSurvivors("options")).toBeLessThan(2 * usualBytes);
});

it("a burst of 200 locks does not keep later locks in memory", async () => {
  expect(await countSurvivors("burst")).toBeLessThan(2 * usualBytes);
});

it("a burst on three nodes does not keep later locks in memory", async () => {
  const withoutBurst = await countSurvivors("three-nodes");
  expect(await countSurvivors("three-nodes", "burst")).toBeLessThan(2 * withoutBurst);
});
