import { reportOf, simulateElections } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { crashLeaders, TIMES } from "../../tools/simulation/leader-crashes.ts";

Error.stackTraceLimit = 0;

it("simulated elections have at most one leader, growing terms and progress under all faults, seeds 0 to 29", async () => {
  let terms = 0;
  for (let seed = 0; seed < 30; seed++) {
    const result = await simulateElections({ seed });
    if (result.violations.length > 0) expect.fail(reportOf(result));
    terms += result.acquisitions;
  }
  expect(terms).toBeGreaterThan(60);
});

it("simulated elections have a new leader in time after a crash, in 99 of 100", async () => {
  const gapsMs = await crashLeaders(100);
  const { leaseMs, retryPeriodMs, nodeTimeoutMs } = TIMES;
  expect(gapsMs[98]).toBeLessThan(leaseMs + retryPeriodMs + nodeTimeoutMs);
});
