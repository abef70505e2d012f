import { Redlock, runScheduled } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { CronJob } from "cron";
import { Cron } from "croner";
import { schedule, shutdown } from "node-cron";
import { scheduleJob } from "node-schedule";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { readSection } from "../procedures/manual.ts";
import { createCallback, type Run, readSchedulerCode } from "./scheduler-table.ts";

/** A job as its scheduler starts it. The callback passes its `run` to `start`. Returns a function that stops the job. */
type StartJob = (rule: string, zone: string, start: (run: Run) => void) => () => unknown;

/** The row of `cron` prints the constructor's call, which this class completes. */
const cronJobIn = (zone: string) =>
  class extends CronJob {
    constructor(time: string | Date, onTick: () => void) {
      // Like Sentry's wrapper, this calls the callback without `this`.
      super(time, () => onTick(), null, true, zone);
    }
  };

const SCHEDULERS: Record<string, StartJob> = {
  "node-cron 4"(rule, timezone, start) {
    const task = schedule(rule, createCallback("node-cron 4", start), { timezone });
    return () => task.destroy();
  },
  "node-schedule"(rule, tz, start) {
    const job = scheduleJob({ rule, tz }, createCallback("node-schedule", start));
    return () => job.cancel();
  },
  croner(rule, timezone, start) {
    const job = new Cron(rule, { timezone }, createCallback("croner", start));
    return () => job.stop();
  },
  cron(rule, zone, start) {
    const code = `${readSchedulerCode("cron")}; return job`;
    const job = new Function("CronJob", "rule", "start", code)(cronJobIn(zone), rule, start);
    return () => job.stop();
  },
};

const SINGLE_DATE_SCHEDULERS: Record<string, StartJob> = {
  "node-schedule with a single Date"(time, _, start) {
    const callback = createCallback("node-schedule with a single Date", start);
    const job = scheduleJob(new Date(time), callback);
    return () => job.cancel();
  },
  "cron with a single Date"(time, zone, start) {
    const code = `return ${readSchedulerCode("cron with a single Date")}`;
    const job = new Function("CronJob", "date", "start", code)(
      cronJobIn(zone),
      new Date(time),
      start,
    );
    return () => job.stop();
  },
  croner(time, _, start) {
    const job = new Cron(new Date(time), createCallback("croner", start));
    return () => job.stop();
  },
};

/** Starts a job on three machines that share a node. Returns what each call has resulted in, as a list for each run. */
function startMachines(startJob: StartJob, rule: string, zone: string, node = memoryNode()) {
  const stops: (() => unknown)[] = [];
  const results = new Map<string, string[]>();
  const workTimes: string[] = [];
  const work = () => workTimes.push(new Date().toISOString().slice(11, 16));
  for (let machine = 0; machine < 3; machine++) {
    const redlock = new Redlock([node]);
    const stop = startJob(rule, zone, async (run) => {
      const result = await runScheduled(redlock, "job", run, work);
      const others = results.get(JSON.stringify(run)) ?? [];
      results.set(JSON.stringify(run), [...others, result.ran ? "ran" : result.reason].sort());
    });
    stops.push(stop);
    onTestFinished(async () => {
      await stop();
      await redlock.close();
    });
  }
  const stop = () => Promise.all(stops.map((stopJob) => stopJob()));
  return { workTimes, stop, listResults: () => [...results.values()] };
}

const RAN_ONCE = ["duplicate", "duplicate", "ran"];

/** In Berlin, clocks go back from 03:00 to 02:00 at 01:00 UTC on this night. */
const EVENING = "2027-10-30T23:50:00.123Z";
const EACH_HALF_HOUR = ["00:00", "00:30", "01:00", "01:30", "02:00", "02:30"];

function useFakeTime(now: string): void {
  vi.useFakeTimers({ now: new Date(now) });
  onTestFinished(() => void vi.useRealTimers());
}

/** Resolves with the times at which the work ran, in UTC. */
async function runNight(startJob: StartJob, rule: string, zone: string): Promise<string[]> {
  useFakeTime(EVENING);
  const { workTimes, listResults } = startMachines(startJob, rule, zone);
  await vi.advanceTimersByTimeAsync(3 * 3_600_000);
  expect(listResults()).toEqual(workTimes.map(() => RAN_ONCE));
  return workTimes;
}

describe.each(Object.entries(SCHEDULERS))("with the guide's row for %s", (scheduler, startJob) => {
  it("one of three machines does each run of a job that is due each second", async () => {
    using warnings = vi.spyOn(console, "warn").mockReturnValue();
    const { listResults } = startMachines(startJob, "* * * * * *", "UTC");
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
    expect(await runNight(startJob, "*/30 * * * *", "Europe/Berlin")).toEqual(expected);
  });

  it("a daily job in the repeated hour runs once", async () => {
    expect(await runNight(startJob, "30 2 * * *", "Europe/Berlin")).toEqual(["00:30"]);
  });

  it("a schedule in UTC loses no run on that night", async () => {
    expect(await runNight(startJob, "*/30 * * * *", "UTC")).toEqual(EACH_HALF_HOUR);
  });
});

it("the guide's row for croner also names the last run of a schedule", async () => {
  expect(await runNight(SCHEDULERS["croner"]!, "2027-10-31T00:15:00", "UTC")).toEqual(["00:15"]);
});

it.each(Object.entries(SINGLE_DATE_SCHEDULERS))(
  "the guide's row for %s runs the job once, although its time has milliseconds",
  async (_, startJob) => {
    expect(await runNight(startJob, "2027-10-31T00:15:00.500Z", "UTC")).toEqual(["00:15"]);
  },
);

it("the guide's row for Nitro runs each tick once on croner, which Nitro's scheduled tasks use", async () => {
  const startTask: StartJob = (rule, _, start) => {
    const job = new Cron(rule, createCallback("Nitro", start));
    return () => job.stop();
  };
  expect(await runNight(startTask, "*/30 * * * *", "UTC")).toEqual(EACH_HALF_HOUR);
});

const LIMITS = readSection("guides/scheduled-jobs.md", "Skipped or unfinished runs");

it.each([
  ["croner", ["00:15", "00:30", "01:00"]],
  ["cron", ["00:15", "00:30", "01:00"]],
  ["node-schedule", ["00:15", "00:30", "00:45", "01:00"]],
])("with the row for %s, a job that was hourly runs at %j after a change", async (name, times) => {
  expect(LIMITS).toContain("one of its extra runs may be skipped");
  useFakeTime(EVENING);
  const node = memoryNode();
  const hourly = startMachines(SCHEDULERS[name]!, "0 * * * *", "UTC", node);
  await vi.advanceTimersByTimeAsync(15 * 60_000);
  await hourly.stop();
  const quarterly = startMachines(SCHEDULERS[name]!, "*/15 * * * *", "UTC", node);
  await vi.advanceTimersByTimeAsync(60 * 60_000);
  expect(hourly.workTimes).toEqual(["00:00"]);
  expect(quarterly.workTimes).toEqual(times);
});

it.each([
  { lateMs: 1_900, options: {}, runs: 1 },
  { lateMs: 2_000, options: {}, runs: 0 },
  { lateMs: 30_000, options: { missedExecutionTolerance: 30_000 }, runs: 1 },
])(
  "node-cron with $options starts $runs runs if its timer is $lateMs ms late",
  async ({ lateMs, options, runs }) => {
    expect(LIMITS).toMatch(/two seconds late or more.*`missedExecutionTolerance`/);
    using _warnings = vi.spyOn(console, "warn").mockReturnValue();
    useFakeTime("2027-01-01T08:04:50Z");
    const start = vi.fn();
    const task = schedule("* * * * *", createCallback("node-cron 4", start), options);
    onTestFinished(() => task.destroy());
    // This moves the clock, but not the timers.
    vi.setSystemTime(Date.now() + lateMs);
    await vi.advanceTimersByTimeAsync(15_000);
    expect(start).toHaveBeenCalledTimes(runs);
  },
);

it("the guide's row for cron throws under runOnInit, and works with fireOnTick", async () => {
  expect(readSection("guides/scheduled-jobs.md", "Other schedulers")).toMatch(
    /`runOnInit`.*`job.fireOnTick\(\)`/,
  );
  const [start, errorHandler] = [vi.fn(), vi.fn()];
  function EagerJob(cronTime: string, onTick: () => void) {
    return CronJob.from({ cronTime, onTick, errorHandler, runOnInit: true });
  }
  const code = `${readSchedulerCode("cron")}; return job`;
  const job: CronJob = new Function("CronJob", "rule", "start", code)(EagerJob, "0 * * * *", start);
  await job.fireOnTick();
  expect(errorHandler).toHaveBeenCalledExactlyOnceWith(expect.any(ReferenceError));
  expect(start).toHaveBeenCalledExactlyOnceWith(expect.any(Date));
});

it.each([
  { awaited: "the pending calls", outcome: "finished" },
  { awaited: "only stop()", outcome: "CLOSED" },
  { awaited: "only shutdown()", outcome: "CLOSED" },
])(
  "if a process awaits $awaited before it drains, a long job of node-cron with a second lock ends as $outcome",
  async ({ awaited, outcome }) => {
    useFakeTime(EVENING);
    const redlock = new Redlock([memoryNode()]);
    const outcomes: string[] = [];
    async function work() {
      // The job outlasts `shutdown()`, which waits up to five seconds.
      await new Promise((resolve) => setTimeout(resolve, 7_000));
      outcomes.push(await redlock.using("second", () => "finished").catch(({ code }) => code));
    }
    const calls: Promise<unknown>[] = [];
    const task = schedule("* * * * * *", ({ date }) => {
      const call = runScheduled(redlock, "job", date, work);
      calls.push(call);
      return call;
    });
    onTestFinished(() => task.destroy());
    await vi.advanceTimersByTimeAsync(2_000);
    expect(await calls[1]).toEqual({ ran: false, reason: "overlap" });

    async function stop() {
      if (awaited === "only shutdown()") await shutdown();
      else await task.stop();
      if (awaited === "the pending calls") await Promise.allSettled(calls);
      await redlock.close({ drain: true, graceMs: 5_000 });
    }
    await Promise.all([stop(), vi.advanceTimersByTimeAsync(10_000)]);
    expect(outcomes).toEqual([outcome]);
  },
);
