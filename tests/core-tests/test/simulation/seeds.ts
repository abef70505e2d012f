import { reportOf, shrink, simulate } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";

// Thousands of errors are made and thrown away; a replay (`pnpm simulate --seed N`) shows where one came from.
Error.stackTraceLimit = 0;

/** Small, so that a batch stays far below the timeout on a slow machine. */
const BATCH = 25;

/** Defines tests for the seeds from `from` to below `until`. A failure shows the seed's plan and timeline. */
export function testSeeds(from: number, until: number): void {
  for (let first = from; first < until; first += BATCH) {
    const last = Math.min(first + BATCH, until) - 1;
    it(`simulated locks keep all promises, seeds ${first} to ${last}`, async () => {
      for (let seed = first; seed <= last; seed++) await expectSeed(seed);
    });
  }
}

/** Fails with the plan and timeline of a seed if it has a violation. */
export async function expectSeed(seed: number): Promise<void> {
  const result = await simulate({ seed });
  if (result.violations.length > 0) expect.fail(reportOf(await shrink({ seed }, result)));
  expect(result.acquisitions).toBeGreaterThanOrEqual(20);
  expect(result.faults.length).toBeGreaterThanOrEqual(5);
}
