import { type SimulationResult, simulate } from "@redlatch/testing/simulator";
import { beforeAll, expect, it } from "vitest";

/** `drain` is for these tests: the published types do not have it. */
type Options = Parameters<typeof simulate>[0];

const SEEDS = Array.from({ length: 3 }, (_, index) => 9_000 + index);

/** The tests compare other runs with these. */
let results: SimulationResult[];

beforeAll(async () => {
  results = [];
  for (const seed of SEEDS) results.push(await simulate({ seed }));
});

it("a simulation has the same history for the same seed, byte for byte", async () => {
  for (const first of results) {
    expect(JSON.stringify(await simulate({ seed: first.seed }))).toBe(JSON.stringify(first));
  }
});

it("a simulation has the same history if the drawn plan is passed to it", async () => {
  for (const drawn of results) {
    const given = await simulate({ seed: drawn.seed, faults: drawn.faults });
    expect(JSON.stringify(given)).toBe(JSON.stringify(drawn));
  }
});

it("a simulation drains microtasks as thoroughly as the event loop does", async () => {
  const drain = async (activity: { active: boolean }): Promise<void> => {
    await new Promise((resolve) => setImmediate(resolve));
    activity.active = false;
  };
  for (const quick of results) {
    const thorough = await simulate({ seed: quick.seed, drain } as Options);
    expect(JSON.stringify(quick)).toBe(JSON.stringify(thorough));
  }
});

it("a simulation says so if microtasks are not drained", async () => {
  const drain = async (): Promise<void> => {
    await undefined;
  };
  await expect(simulate({ seed: 1, drain } as Options)).rejects.toThrow(/not drained/);
});

it("a simulation differs between seeds", () => {
  const [one, other] = results.map(({ history }) => JSON.stringify(history));
  expect(one).not.toBe(other);
});
