import { expect, it } from "vitest";
import { backoffMs } from "../src/waiting/backoff.ts";

const settings = { retryDelayMs: 100, retryJitter: 0.5 };
const MIDDLE = 0.5;
const ALMOST_1 = 1 - 2 ** -53;

it("the wait between two attempts doubles with each attempt up to ten times the base", () => {
  const waits = [0, 1, 2, 3, 4, 5, 50, 5_000].map((n) => backoffMs(settings, n, 0, MIDDLE));
  expect(waits).toEqual([100, 200, 400, 800, 1_000, 1_000, 1_000, 1_000]);
});

it("the wait between two attempts is based on twice the last round trip if that is longer than the requested delay", () => {
  expect(backoffMs(settings, 0, 50, MIDDLE)).toBe(100);
  expect(backoffMs(settings, 0, 51, MIDDLE)).toBe(102);
  expect(backoffMs(settings, 0, 500, MIDDLE)).toBe(1_000);
});

it("the wait after slow attempts grows to twenty times the requested delay, unless it begins above that", () => {
  const waits = (attemptMs: number) =>
    [0, 1, 2, 3, 9].map((n) => backoffMs(settings, n, attemptMs, MIDDLE));
  expect(waits(80)).toEqual([160, 320, 640, 1_280, 1_600]);
  expect(waits(200)).toEqual([400, 800, 1_600, 2_000, 2_000]);
  expect(waits(500)).toEqual([1_000, 2_000, 2_000, 2_000, 2_000]);
  expect(waits(5_000)).toEqual([10_000, 10_000, 10_000, 10_000, 10_000]);
});

it("the wait between two attempts is spread by the jitter in both directions and never beyond", () => {
  expect(backoffMs(settings, 0, 0, 0)).toBe(50);
  expect(backoffMs(settings, 0, 0, ALMOST_1)).toBeLessThanOrEqual(150);
  expect(backoffMs(settings, 0, 0, ALMOST_1)).toBeGreaterThan(149.9);
});

it("the wait between two attempts stays above 0 and finite for every jitter, attempt and round", () => {
  for (const retryJitter of [0, 0.1, 0.5, 0.99]) {
    for (const attempts of [0, 1, 5, 2_000]) {
      for (const roundMs of [0, 0.1, 1_000]) {
        for (const uniform of [0, 0.25, MIDDLE, ALMOST_1]) {
          const grownMs = Math.max(100, 2 * roundMs) * Math.min(2 ** attempts, 10);
          const baseMs = Math.min(grownMs, 2_000);
          const wait = backoffMs({ retryDelayMs: 100, retryJitter }, attempts, roundMs, uniform);
          expect(wait).toBeGreaterThan(0);
          expect(wait).toBeGreaterThanOrEqual(baseMs * (1 - retryJitter) - 1e-6);
          expect(wait).toBeLessThanOrEqual(baseMs * (1 + retryJitter) + 1e-6);
        }
      }
    }
  }
});

it("the wait between two attempts is the base itself without jitter", () => {
  const steady = { retryDelayMs: 70, retryJitter: 0 };
  for (const uniform of [0, 0.3, ALMOST_1]) expect(backoffMs(steady, 0, 0, uniform)).toBe(70);
});
