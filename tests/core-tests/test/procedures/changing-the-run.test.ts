import { expect, it } from "vitest";
import { deliverRuns, type ReadRun, readRunByRow } from "../docs/deliver-runs.ts";
import { readUpgradeStep } from "./manual.ts";

const STEPS = readUpgradeStep("as the `run` of `runScheduled`");

const scheduledTime: ReadRun = (controller) => new Date(controller.scheduledTime);
const nearestMinute: ReadRun = () => String(Math.round(Date.now() / 60_000));
const date: ReadRun = () => new Date().toISOString().slice(0, 10);
const minute = readRunByRow("Vercel Cron");

it.each([
  ["scheduledTime on Cloudflare", scheduledTime, readRunByRow("Cloudflare Workers")],
  ["scheduledTime on Bun", scheduledTime, readRunByRow("Bun.cron")],
  ["the nearest minute", nearestMinute, minute],
])("replacing %s between two runs repeats and skips no run", async (_, before, after) => {
  expect(STEPS).toContain("deploy between two runs");
  const ran = await deliverRuns([
    ["08:05:00", before],
    ["08:05:00", before],
    ["08:06:00", after],
    ["08:06:20", after],
  ]);
  expect(ran).toEqual(["08:05:00", "08:06:00"]);
});

it.each([
  ["scheduledTime", scheduledTime, readRunByRow("Cloudflare Workers")],
  ["the minute", minute, date],
])("control: a run happens twice if only one process has replaced %s", async (_, before, after) => {
  const ran = await deliverRuns([
    ["08:05:00", before],
    ["08:05:00", after],
  ]);
  expect(ran).toHaveLength(2);
});

it.each([
  { outcome: "agree on a run", old: "08:05:29", current: "08:05:29", runs: 1 },
  { outcome: "repeat a run", old: "08:05:35", current: "08:05:35", runs: 2 },
  { outcome: "skip the next run", old: "08:05:40", current: "08:06:10", runs: 1 },
])("Math.round at $old and Math.floor at $current $outcome", async ({ old, current, runs }) => {
  expect(STEPS).toContain("differ only for a start in the second half of a minute");
  const ran = await deliverRuns([
    [old, nearestMinute],
    [current, minute],
  ]);
  expect(ran).toHaveLength(runs);
});
