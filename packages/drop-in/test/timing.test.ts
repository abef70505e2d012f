import { expect, it } from "vitest";
import { sleep, subdivide } from "../src/index.ts";
import { finish, useFakeTime } from "./fake-time.ts";

useFakeTime();

it.each([
  [250, 250],
  [-5, 0],
  [NaN, 0],
  [2 ** 40, 2 ** 31 - 1],
])("a sleep of %d ms takes %i ms", async (delayMs, tookMs) => {
  await finish(sleep(delayMs));
  expect(performance.now()).toBe(tookMs);
});

it.each([
  [300, 500, 300],
  [1_000, 500, 500],
  [1_200, 500, 400],
])(
  "%i ms in equal parts of at most %i ms gives parts of %i ms",
  (intervalMs, longestMs, partMs) => {
    expect(subdivide(intervalMs, longestMs)).toBe(partMs);
  },
);
