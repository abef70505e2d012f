import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { runCycles } from "../src/measure/cycles.ts";
import { holdLocks } from "../src/measure/held-locks.ts";
import { NO_ANSWER, within } from "../src/measure/limit.ts";
import { overlapsIn } from "../src/measure/overlaps.ts";
import { rotated, Trials } from "../src/measure/rounds.ts";
import { median, percentile } from "../src/measure/statistics.ts";
import { leastToMean, runWaiters } from "../src/measure/waiters.ts";
import { countCommandsIn } from "../src/measure/wire-meter.ts";
import type { Locker } from "../src/subject.ts";

const never: Locker = { acquire: () => new Promise(() => {}), close: () => {} };
const broken: Locker = { acquire: () => Promise.reject(new Error("no")), close: () => {} };
const open: Locker = { acquire: async () => async () => {}, close: () => {} };

it("percentiles are values that occurred", () => {
  expect(median([3, 1, 2])).toBe(2);
  expect(percentile([5, 1, 4, 2, 3], 0.9)).toBe(5);
  expect(percentile([1], 0.99)).toBe(1);
});

it("percentiles of no values are not numbers", () => expect(median([])).toBeNaN());

describe("trials", () => {
  /** Runs the items "a" and "b" in three rounds. The nth trial has the nth speed and the nth use by other programs. */
  async function run(
    repeatShare: number,
    speeds: number[],
    shares: number[],
    findsOutliers = true,
  ) {
    const trials = new Trials(repeatShare, () => () => shares.shift() ?? 0);
    const results = await trials.runRounds({
      items: ["a", "b"],
      rounds: 3,
      run: async () => speeds.shift() ?? 100,
      speeds: (speed) => (findsOutliers ? [speed] : []),
    });
    return { ...Object.fromEntries(results), ...trials.counts };
  }

  it("quiet trials are not repeated, although one item is much slower than another", async () => {
    expect(await run(1, [100, 10, 11, 90, 80, 12], [])).toEqual({
      a: [100, 90, 80],
      b: [10, 11, 12],
      planned: 6,
      repeated: 0,
      unreliable: 0,
    });
  });

  it("a trial that other programs disturbed is replaced, until one is quiet", async () => {
    const shares = [0.9, 0, 0, 0, 0, 0, 0.9];
    expect(await run(1, [70], shares)).toMatchObject({
      a: [100, 100, 100],
      repeated: 2,
      unreliable: 0,
    });
  });

  it("a very slow trial is repeated once, and counts if it is slow again", async () => {
    const speeds = [16, 100, 100, 100, 100, 100, 20];
    expect(await run(1, speeds, [])).toMatchObject({ a: [20, 100, 100], repeated: 1 });
  });

  it("a very slow trial counts if the scenario does not look for outliers", async () => {
    expect(await run(1, [16], [], false)).toMatchObject({ a: [16, 100, 100], repeated: 0 });
  });

  it("on a machine that stays busy the repeats end, and the items are unreliable", async () => {
    expect(await run(0.5, [], Array(100).fill(1))).toMatchObject({ repeated: 3, unreliable: 2 });
  });

  it("the last repeat goes to the item whose median is in doubt", async () => {
    expect(await run(0.1, [], [1, 1, 1])).toMatchObject({ repeated: 1, unreliable: 0 });
  });
});

it("each round begins with another subject", () => {
  expect(rotated(["a", "b", "c"], 1)).toEqual(["b", "c", "a"]);
  expect(rotated(["a", "b", "c"], 3)).toEqual(["a", "b", "c"]);
  expect(rotated([], 2)).toEqual([]);
});

it("a limit ends the wait for a promise that never settles", async () => {
  expect(await within(5, never.acquire("key"))).toBe(NO_ANSWER);
});

it("a limit passes an error on", async () => {
  await expect(within(1_000, broken.acquire("key"))).rejects.toThrow("no");
});

describe("cycles", () => {
  const wish = { keyPrefix: "key", concurrency: 2, durationMs: 10, graceMs: 10 };

  it("lanes that hang are counted as such, and the measurement ends", async () => {
    const slice = await runCycles(never, wish);
    expect(slice).toMatchObject({ stuck: 2, failed: 0, perSecond: 0 });
  });

  it("failures are counted, and the text of the first one is kept", async () => {
    const slice = await runCycles(broken, { ...wish, graceMs: 5_000 });
    expect(slice).toMatchObject({ stuck: 0, firstError: "Error: no" });
    expect(slice.failed).toBeGreaterThan(0);
  });
});

it("locks that are acquired evenly are not early, and keep up although each one takes a while", async () => {
  vi.stubGlobal("gc", () => {});
  onTestFinished(() => {
    vi.unstubAllGlobals();
  });
  const askedAfterMs: number[] = [];
  const startMs = performance.now();
  const using: Locker["using"] = async (_, work) => {
    askedAfterMs.push(performance.now() - startMs);
    await sleep(10);
    await work({ aborted: false });
  };
  const held = await holdLocks({ ...open, using }, { locks: 1_000, spreadMs: 200 });
  held.end();
  expect(askedAfterMs).toHaveLength(1_000);
  // A timer can fire a little early.
  expect(askedAfterMs.filter((ms, index) => ms < index * 0.2 - 2)).toEqual([]);
  // One after the other, they would take 10 s.
  expect(held.acquiredAfterMs).toBeLessThan(4_000);
});

it("overlaps are sections that begin before all earlier ones have ended, in whatever order they are reported", () => {
  expect(
    overlapsIn([
      [4, 6],
      [0, 2],
      [2, 3],
    ]),
  ).toBe(0);
  expect(
    overlapsIn([
      [5, 6],
      [0, 10],
      [1, 2],
    ]),
  ).toBe(2);
  expect(overlapsIn([])).toBe(0);
});

describe("waiters", () => {
  const wish = { key: "key", waiters: 2, holdMs: 1, durationMs: 20, limitMs: 10 };

  it("the measurement shows if a lock lets two waiting clients in", async () => {
    const { spans } = await runWaiters(open, wish);
    expect(overlapsIn(spans)).toBeGreaterThan(0);
  });

  it("calls that get no answer count as timeouts, and the measurement ends", async () => {
    expect(await runWaiters(never, wish)).toMatchObject({ timeouts: 2, locks: 0 });
  });

  it("calls that give up count as timeouts, and with their waits", async () => {
    const { timeouts, waitsMs } = await runWaiters(broken, wish);
    expect(timeouts).toBeGreaterThanOrEqual(2);
    expect(waitsMs).toHaveLength(timeouts);
  });

  it("the waiting client with the fewest turns is compared with the mean", () => {
    expect(leastToMean([1, 3])).toBe(0.5);
    expect(leastToMean([0, 0])).toBe(0);
  });
});

it("commands on the wire are those that INFO reports, without the commands that scripts call", () => {
  const info = [
    "cmdstat_evalsha:calls=3,usec=1",
    "cmdstat_get:calls=4,usec=1",
    "cmdstat_client|setinfo:calls=2,usec=1",
  ].join("\r\n");
  expect(countCommandsIn(info)).toBe(5);
});
