import { expect, it } from "vitest";
import { simulateOnce } from "../../tools/simulation/simulate-once.ts";

Error.stackTraceLimit = 0;

it("all callers of once get the same value under faults, seeds 0 to 99", async () => {
  let runs = 0;
  for (let seed = 0; seed < 100; seed++) {
    const { violations, acquisitions } = await simulateOnce({ seed });
    expect(violations, `seed ${seed}`).toEqual([]);
    runs += acquisitions;
  }
  expect(runs).toBeGreaterThan(100);
});
