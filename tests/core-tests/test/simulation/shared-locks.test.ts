import { reportOf, simulateSharedLocks } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";

Error.stackTraceLimit = 0;

it("simulated semaphores and read-write locks keep their promises under all faults, seeds 0 to 11", {
  timeout: 240_000,
}, async () => {
  let acquisitions = 0;
  for (let seed = 0; seed < 12; seed++) {
    const result = await simulateSharedLocks({ seed });
    if (result.violations.length > 0) expect.fail(reportOf(result));
    acquisitions += result.acquisitions;
  }
  expect(acquisitions).toBeGreaterThan(200);
});
