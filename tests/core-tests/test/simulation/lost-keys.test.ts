import { reportOf, type SimulationOptions, simulate } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";

Error.stackTraceLimit = 0;

const SEEDS = 20;

it("keys come back in a good share of the seeds whose connections notice a restart", async () => {
  let seedsWithKeys = 0;
  for (let seed = 0; seed < SEEDS; seed++) {
    const result = await simulate({ seed, traits: { checksServers: true } });
    if (result.violations.length > 0) expect.fail(reportOf(result));
    if (result.history.some(([, , what]) => what === "gets back the keys of")) seedsWithKeys++;
  }
  expect(seedsWithKeys).toBeGreaterThanOrEqual(SEEDS / 4);
});

it.each<[string, Partial<SimulationOptions>, boolean]>([
  ["nothing else", {}, true],
  ["a section", { section: (_, client) => client.sleep(50) }, false],
  ["options", { options: { minHoldMs: 0 } }, false],
])("a simulation with a seed and %s notices restarts: %j", async (_, options, notices) => {
  const { history } = await simulate({ seed: 3, ...options });
  expect(history.some(([, , what]) => what === "finds another server behind")).toBe(notices);
});
