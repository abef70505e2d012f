import { expect, it } from "vitest";
import { drawRestarts } from "../../tools/chaos/plan.ts";
import { findFailures, summarize } from "../../tools/chaos/report.ts";
import { runChaos } from "../../tools/chaos/run-chaos.ts";
import { chosenSeed } from "../../tools/chaos/seed.ts";

const RUN = { scenario: "lost-data", seconds: 30 } as const;

it.concurrent("with default options, running processes exclude each other although their only server keeps losing its data", async ({
  expect,
}) => {
  const report = await runChaos({ ...RUN, seed: chosenSeed(process.env["SEED"] || "1") });
  console.log(summarize(report));
  expect(findFailures(report), summarize(report)).toEqual([]);
  expect(report.faults["restart"]).toBeGreaterThan(4);
});

it.concurrent("with restartGuard: false, a server that keeps losing its data admits second holders", async ({
  expect,
}) => {
  const report = await runChaos({ ...RUN, seed: 1, restartGuard: false });
  expect(report.overlaps.length, summarize(report)).toBeGreaterThan(0);
});

it("the plan of restarts depends only on its seed, and has outages that are shorter and longer than the TTL", () => {
  const size = { servers: 1, clients: 4, durationMs: 300_000, ttlMs: 1_500 };
  const plan = drawRestarts(7, size);
  expect(drawRestarts(7, size)).toEqual(plan);
  expect(drawRestarts(8, size)).not.toEqual(plan);
  const outagesMs = plan.map(({ startMs, endMs }) => endMs - startMs);
  expect(Math.min(...outagesMs)).toBeLessThan(100);
  expect(Math.max(...outagesMs)).toBeGreaterThan(size.ttlMs);
});
