import { reportOf, type SimulationOptions, simulate } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";

const TTL_MS = 200;

/** A seed in which little happens but that nodes forget and cannot be reached. */
const forgetful = (seed: number, isGuarded: boolean): SimulationOptions => ({
  seed,
  nodes: 3,
  acquisitions: 40,
  faults: { count: 20, weights: { "crash-node": 3, "fail-over": 2, flush: 2, partition: 4 } },
  options: {
    ttlMs: TTL_MS,
    nodeTimeoutMs: 20,
    retryDelayMs: 10,
    fencing: false,
    ...(isGuarded && { restartGuard: { maxTtlMs: 2 * TTL_MS } }),
  },
  traits: {
    resources: ["a"],
    link: { leastDelayMs: 0.2, typicalDelayMs: 1, ordered: false, honoursAbort: false, rejects: 0 },
  },
  // Without the guard nothing excuses a second holder either.
  ...(!isGuarded && { excusesLostData: false }),
});

it("nodes that lose their data make two holders without the restart guard, and only one with it", async () => {
  let overlaps = 0;
  for (let seed = 1; seed <= 3 || (overlaps === 0 && seed <= 10); seed++) {
    const without = await simulate(forgetful(seed, false));
    overlaps += without.violations.filter(({ invariant }) => invariant === "exclusion").length;
    const guarded = await simulate(forgetful(seed, true));
    if (guarded.violations.length > 0) expect.fail(reportOf(guarded));
    expect(guarded.acquisitions).toBeGreaterThanOrEqual(40);
  }
  expect(overlaps).toBeGreaterThan(0);
});
