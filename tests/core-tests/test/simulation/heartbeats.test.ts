import { reportOf } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { simulateHeartbeats } from "../../tools/simulation/simulate-heartbeats.ts";

Error.stackTraceLimit = 0;

// The check of the mutations simulates further seeds with the unchanged core.
it.each([
  [1, [0, 1, 2]],
  [3, [3, 5]],
  [5, [7, 10]],
])(
  "simulated leases on %i nodes share beats and keep their promises, seeds %j",
  async (nodes, seeds) => {
    for (const seed of seeds) {
      const result = await simulateHeartbeats({ seed, nodes });
      if (result.violations.length > 0) expect.fail(reportOf(result));
      expect(result.beats, `beats with several leases in seed ${seed}`).toBeGreaterThan(2 * nodes);
    }
  },
);
