import { Redlock, runScheduled } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { CronJob } from "cron";
import { Cron } from "croner";
import { schedule } from "node-cron";
import { scheduleJob } from "node-schedule";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { readSchedulerRow } from "./scheduler-table.ts";

type Run = Date | string;

/** Each function starts a job, and returns a function that stops it. */
const SCHEDULERS: Record<
  string,
  (rule: string, zone: string, callback: () => void) => () => unknown
> = {
  "node-cron 4"(rule, timezone, callback) {
    const task = schedule(rule, callback, { timezone });
    return () => task.destroy();
  },
  "node-schedule"(rule, tz, callback) {
    const job = scheduleJob({ rule, tz }, callback);
    return () => job.cancel();
  },
  croner(rule, timezone, callback) {
    const job = new Cron(rule, { timezone }, callback);
    return () => job.stop();
  },
  cron(cronTime, timeZone, callback) {
    const job = CronJob.from({ cronTime, timeZone, start: true, onTick: callback });
    return () => job.stop();
  },
};

/** Makes the callback that the guide's table prints for a scheduler. It passes its `run` to `start`. */
function createCallback(scheduler: string, start: (run: Run) => unknown): () => void {
  const { callback, run } = readSchedulerRow(scheduler);
  return new Function("start", `return ${callback.replace("…", `start(${run})`)}`)(start);
}

/** Starts a job on three machines that share a node. Returns what each call has resulted in, as a list for each run. */
function startMachines(scheduler: string, rule: string, zone: string) {
  const node = memoryNode();
  const results = new Map<string, string[]>();
  const workTimes: string[] = [];
  const work = () => workTimes.push(new Date().toISOString().slice(11, 16));
  for (let machine = 0; machine < 3; machine++) {
    const redlock = new Redlock([node]);
    const callback = createCallback(scheduler, async (run) => {
      const result = await runScheduled(redlock, "job", run, work);
      const others = results.get(JSON.stringify(run)) ?? [];
      results.set(JSON.stringify(run), [...others, result.ran ? "ran" : result.reason].sort());
    });
    const stop = SCHEDULERS[scheduler]!(rule, zone, callback);
    onTestFinished(async () => {
      await stop();
      await redlock.close();
    });
  }
  return { workTimes, listResults: () => [...results.values()] };
}

const RAN_ONCE = ["duplicate", "duplicate", "ran"];

/** In Berlin, clocks go back from 03:00 to 02:00 at 01:00 UTC on this night. */
const EVENING = "2027-10-30T23:50:00.123Z";
const EACH_HALF_HOUR = ["00:00", "00:30", "01:00", "01:30", "02:00", "02:30"];

/** Resolves with the times at which the work ran, in UTC. */
async function runNight(scheduler: string, rule: string, zone: string): Promise<string[]> {
  vi.useFakeTimers({ now: new Date(EVENING) });
  onTestFinished(() => void vi.useRealTimers());
  const { workTimes, listResults } = startMachines(scheduler, rule, zone);
  await vi.advanceTimersByTimeAsync(3 * 3_600_000);
  expect(listResults()).toEqual(workTimes.map(() => RAN_ONCE));
  return workTimes;
}

describe.each(Object.keys(SCHEDULERS))("with the guide's row for %s", (scheduler) => {
  it("one of three machines does each run of a job that is due each second", async () => {
    using warnings = vi.spyOn(console, "warn").mockReturnValue();
    const { listResults } = startMachines(scheduler, "* * * * * *", "UTC");
    const countRunsOfAll = () => listResults().filter((run) => `${run}` === `${RAN_ONCE}`).length;
    await expect.poll(countRunsOfAll).toBeGreaterThan(1);
    for (const run of listResults()) expect(run.indexOf("ran")).toBe(run.lastIndexOf("ran"));
    expect(String(warnings.mock.calls)).not.toContain("[redlatch]");
  });

  it("each run that the scheduler starts on the night when clocks go back happens once", async () => {
    // The reference says that node-cron leaves out the repeated hour.
    const expected = EACH_HALF_HOUR.filter(
      (time) => scheduler !== "node-cron 4" || !time.startsWith("01"),
    );
    expect(await runNight(scheduler, "*/30 * * * *", "Europe/Berlin")).toEqual(expected);
  });

  it("a daily job in the repeated hour runs once", async () => {
    expect(await runNight(scheduler, "30 2 * * *", "Europe/Berlin")).toEqual(["00:30"]);
  });

  it("a schedule in UTC loses no run on that night", async () => {
    expect(await runNight(scheduler, "*/30 * * * *", "UTC")).toEqual(EACH_HALF_HOUR);
  });
});

it("the guide's row for croner also names the last run of a schedule", async () => {
  expect(await runNight("croner", "2027-10-31T00:15:00", "UTC")).toEqual(["00:15"]);
});
