import { json } from "node:stream/consumers";
import { spawnScript } from "@redlatch/test-servers";
import { beforeAll, expect, it } from "vitest";

// The size is 3,930 bytes on Node 26, and runs differ by less than 1 %. An extension adds about 110.

let heap: { readonly acquiredBytes: number; readonly extendedBytes: number };
beforeAll(async () => {
  const child = spawnScript(new URL("count-held-bytes.ts", import.meta.url));
  heap = (await json(child.stdout)) as typeof heap;
});

it("a lock that `using` holds takes about 4 kB of the heap", () => {
  expect(heap.acquiredBytes).toBeGreaterThan(1_000);
  expect(heap.acquiredBytes).toBeLessThan(4_050);
});

it("an automatic extension leaves little more than its deadline in memory", () => {
  expect(heap.extendedBytes - heap.acquiredBytes).toBeLessThan(200);
});
