import { reportOf, simulateSharedLocks } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";

Error.stackTraceLimit = 0;

// The check of the mutations simulates further seeds with the unchanged core.
it.each([
  ["semaphore", [2, 3]],
  ["weights", [6]],
  ["read-write lock", [0, 7]],
] as const)(
  "the simulated kind %j keeps its promises under all faults, seeds %j",
  async (kind, seeds) => {
    for (const seed of seeds) {
      const result = await simulateSharedLocks({ seed, kind });
      if (result.violations.length > 0) expect.fail(reportOf(result));
      expect(result.acquisitions).toBeGreaterThan(10);
    }
  },
);
