import { describe, expect, it } from "vitest";
import { drawPlan } from "../../tools/chaos/plan.ts";
import { findFailures, summarize } from "../../tools/chaos/report.ts";
import { runChaos } from "../../tools/chaos/run-chaos.ts";
import { chosenSeed } from "../../tools/chaos/seed.ts";

const seconds = Number(process.env["CHAOS_SECONDS"] ?? 30);
const ROUND_ABOUT_MS = 180_000;

it(
  "four client processes on five real servers exclude each other under all faults, and leave nothing behind",
  async () => {
    const report = await runChaos({ seed: chosenSeed(process.env["SEED"] || "2"), seconds });
    console.log(summarize(report));
    expect(findFailures(report), summarize(report)).toEqual([]);
    expect(Object.keys(report.faults).length).toBeGreaterThan(seconds >= 30 ? 6 : 0);
  },
  seconds * 1_000 + ROUND_ABOUT_MS,
);

it.concurrent.each(["no-lease", "overstays"] as const)(
  "a chaos run notices a client process that breaks the rules: %s",
  async (broken) => {
    // Starting takes its time on a busy machine, and a lease has to run out while somebody else waits.
    const report = await runChaos({ seed: 1, seconds: 15, broken });
    expect(report.overlaps.length).toBeGreaterThan(0);
    expect(findFailures(report)[0]).toMatch(/^overlap of \d+ ms: client/);
  },
  15_000 + ROUND_ABOUT_MS,
);

describe("the plan of faults", () => {
  const size = { servers: 5, clients: 4, durationMs: 300_000, ttlMs: 1_500 };

  it("the plan of faults is the same for the same seed, and another one for another seed", () => {
    expect(drawPlan(7, size)).toEqual(drawPlan(7, size));
    expect(drawPlan(8, size)).not.toEqual(drawPlan(7, size));
  });

  it("the plan of faults has every kind of fault and always leaves a majority running", () => {
    const plan = drawPlan(7, size);
    const kinds = plan.map((step) => (step.what === "node" ? step.fault.kind : step.what));
    expect(new Set(kinds).size).toBe(10);
    for (const { startMs } of plan) {
      const active = plan.filter((step) => step.startMs <= startMs && step.endMs > startMs);
      const nodes = active.filter(({ what }) => what === "node").length;
      const isOutage = active.some(({ what }) => what === "outage");
      expect(nodes).toBeLessThanOrEqual(isOutage ? 0 : 2);
    }
  });
});
