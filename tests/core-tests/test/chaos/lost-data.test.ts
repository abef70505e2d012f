import { expect, it } from "vitest";
import { isExcused, KEYS_BACK_WITHIN_MS, PAUSE_MS } from "../../tools/chaos/excuses.ts";
import { Occupancy, type Stay } from "../../tools/chaos/occupancy.ts";
import { drawRestarts } from "../../tools/chaos/plan.ts";
import { findFailures, summarize } from "../../tools/chaos/report.ts";
import { runChaos } from "../../tools/chaos/run-chaos.ts";
import { chosenSeed } from "../../tools/chaos/seed.ts";

const RUN = { scenario: "lost-data", seconds: 45 } as const;

it.concurrent("with default options, only a process that asks before the keys are back meets their holder, although the only server keeps losing its data", async ({
  expect,
}) => {
  const report = await runChaos({ ...RUN, seed: chosenSeed(process.env["SEED"] || "1") });
  const summary = summarize(report);
  console.log(summary);
  expect(findFailures(report), summary).toEqual([]);
  expect(report.faults["restart"], summary).toBeGreaterThan(4);
  expect(report.newcomers, summary).toBeGreaterThan(8);
  expect(report.outageNewcomers, summary).toBeGreaterThan(2);
  expect(report.unstoppable, summary).toBeGreaterThan(0);
  expect(report.returnsMs.length, summary).toBeGreaterThan(0);
});

it.concurrent("with restartGuard: false, a server that keeps losing its data admits second holders without an excuse", async ({
  expect,
}) => {
  const report = await runChaos({ ...RUN, seed: 1, restartGuard: false });
  expect(report.overlaps.length, summarize(report)).toBeGreaterThan(0);
});

it("the plan of restarts depends only on its seed, has outages that are shorter and longer than the TTL, and starts processes from immediately after a restart until after the pause", () => {
  const size = { durationMs: 300_000, ttlMs: 1_500 };
  const plan = drawRestarts(7, size);
  expect(drawRestarts(7, size)).toEqual(plan);
  expect(drawRestarts(8, size)).not.toEqual(plan);
  const outagesMs = plan.map(({ downMs }) => downMs);
  expect(Math.min(...outagesMs)).toBeLessThan(100);
  expect(Math.max(...outagesMs)).toBeGreaterThan(size.ttlMs);
  const delaysMs = plan.flatMap(({ newcomerDelaysMs }) => newcomerDelaysMs);
  expect(Math.min(...delaysMs)).toBeLessThan(20);
  expect(Math.max(...delaysMs)).toBeGreaterThan(2_000);
});

const KILLED_MS = 10_000;
const READY_MS = 10_050;
const DUE_MS = READY_MS + KEYS_BACK_WITHIN_MS;

function createStay(token: string, startedMs: number, askedMs: number): Stay {
  const times = { startedMs, askedMs, fromMs: askedMs, untilMs: 20_000 };
  return { client: 0, token, resources: ["ledger"], ...times };
}

const seen = (token: string, ...times: number[]) =>
  times.map((atMs) => ({ atMs, tokens: new Map([["ledger", token]]) }));

const USUAL = {
  holderAskedMs: KILLED_MS - 1,
  startedMs: READY_MS,
  askedMs: READY_MS + 100,
  samples: seen("nobody"),
};
const TAKEN = seen("other", DUE_MS - 100, DUE_MS + 500);
const AFTER_PAUSE = { startedMs: 0, askedMs: KILLED_MS + PAUSE_MS };

it.each([
  ["is excused if a new process asks before keys that are never seen", true, {}],
  ["is excused if it asks before they are seen", true, { samples: seen("holder", READY_MS + 101) }],
  ["is not excused if they were seen before", false, { samples: seen("holder", READY_MS + 99) }],
  ["is not excused if the keys are overdue", false, { askedMs: DUE_MS }],
  ["is not excused by late keys", false, { askedMs: DUE_MS, samples: seen("holder", DUE_MS + 9) }],
  ["is not excused if the process should have paused", false, { startedMs: KILLED_MS - 1 }],
  ["is excused after the pause if the lock was taken", true, { ...AFTER_PAUSE, samples: TAKEN }],
  ["is not excused after the pause if the lock was free", false, AFTER_PAUSE],
  ["is not excused if both asked after the restart", false, { holderAskedMs: READY_MS }],
  ["is not excused before a restart", false, { holderAskedMs: 1, startedMs: 2, askedMs: 3 }],
])("an overlap %s", (_, expected, change) => {
  const { holderAskedMs, startedMs, askedMs, samples } = { ...USUAL, ...change };
  const restart = { killedMs: KILLED_MS, readyMs: READY_MS, samples };
  const holder = createStay("holder", 0, holderAskedMs);
  const rival = createStay("rival", startedMs, askedMs);
  expect(isExcused({ stays: [holder, rival], forMs: 1 }, [restart])).toBe(expected);
  expect(isExcused({ stays: [rival, holder], forMs: 1 }, [restart])).toBe(expected);
});

it("an overlap is never excused if one of its processes has started during an outage", () => {
  const restart = { killedMs: KILLED_MS, readyMs: READY_MS, samples: USUAL.samples };
  const holder = createStay("holder", 0, USUAL.holderAskedMs);
  const rival = { ...createStay("rival", KILLED_MS, USUAL.askedMs), startedInOutage: true };
  expect(isExcused({ stays: [holder, rival], forMs: 1 }, [restart])).toBe(false);
  expect(isExcused({ stays: [rival, holder], forMs: 1 }, [restart])).toBe(false);
});

it.each([
  ["ends with its lease if its work obeys the signal", false, 0],
  ["outlasts its lease if its work ignores the signal", true, 1],
])("a stay %s", (_, isUnstoppable, overlaps) => {
  const occupancy = new Occupancy();
  const visit = { resources: ["ledger"], startedMs: 0, askedMs: 0, deadlineMs: 900, held: true };
  occupancy.enter(0, 0, { ...visit, token: "holder", isUnstoppable }, 0);
  occupancy.enter(1, 0, { ...visit, token: "rival" }, 200);
  occupancy.leave(1, 0, { deadlineMs: 900, held: true }, 300);
  occupancy.leave(0, 0, { deadlineMs: 900, held: false, lostMs: 100 }, 400);
  expect(occupancy.overlaps).toHaveLength(overlaps);
});
