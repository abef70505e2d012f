import { QuorumUnreachableError, type Redlock } from "@redlatch/core";
import { beforeAll, beforeEach, expect, it, vi } from "vitest";
import { createSetup, type TestSetup } from "../memory/test-setup.ts";
import { runBlock } from "./run-block.ts";

interface Recipe {
  everyNight(redlock: Redlock, job: () => Promise<void>): Promise<void>;
}

/** After this time, the `minHoldMs` of the recipe is over. */
const EXPIRED_MS = 31_000;

let recipe: Recipe;
let setup: TestSetup;
let redlock: Redlock;

vi.mock("node:timers/promises", () => ({
  setTimeout: (ms: number) => new Promise<void>((resolve) => setup.clock.after(ms, resolve)),
}));

beforeAll(async () => {
  recipe = await runBlock<Recipe>("docs/operations/restart-guard.md", "guarded-job.ts");
});

beforeEach(async () => {
  setup = createSetup(3);
  redlock = setup.redlock({ restartGuard: { maxTtlMs: 30_000 } });
  await setup.run(redlock.trustNodes());
});

it("the recipe for a scheduled job with the restart guard runs it once, hours after a restart", async () => {
  for (const { memory } of setup.nodes) memory.restart();
  await setup.clock.advance(12 * 3_600_000);
  const job = vi.fn(async () => {});
  const machines = [redlock, setup.redlock({ restartGuard: { maxTtlMs: 30_000 } })];
  await setup.run(Promise.all(machines.map((machine) => recipe.everyNight(machine, job))));
  expect(job).toHaveBeenCalledOnce();
  await setup.clock.advance(EXPIRED_MS);
});

it("the recipe for a scheduled job with the restart guard does not repeat a job that fails at another lock", async () => {
  const cause = new Error("quarantined");
  const vote = { node: "other", outcome: "failed", cause, quarantinedMs: 40_000 } as const;
  const error = new QuorumUnreachableError(["inner"], [vote], 1);
  const job = vi.fn(() => Promise.reject(error));
  expect(await setup.failure(recipe.everyNight(redlock, job))).toBe(error);
  expect(job).toHaveBeenCalledOnce();
  await setup.clock.advance(EXPIRED_MS);
});

it("inspect begins the quarantine, so a rolling restart with it leaves no node that abstains", async () => {
  for (const { memory } of setup.nodes) {
    memory.restart();
    await setup.run(redlock.inspect("any"));
    await setup.clock.advance(30_000);
  }
  const { nodes } = await setup.run(redlock.inspect("any"));
  expect(nodes.map(({ state }) => state)).toEqual(["free", "free", "free"]);
});

it("the recipe for a scheduled job with the restart guard runs it once if the servers restart when it is due", async () => {
  for (const { memory } of setup.nodes) {
    memory.kill();
    setup.clock.after(3_000, () => memory.restart());
  }
  const job = vi.fn(async () => {});
  const machines = [redlock, setup.redlock({ restartGuard: { maxTtlMs: 30_000 } })];
  await setup.run(Promise.all(machines.map((machine) => recipe.everyNight(machine, job))));
  expect(job).toHaveBeenCalledOnce();
  await setup.clock.advance(EXPIRED_MS);
});
