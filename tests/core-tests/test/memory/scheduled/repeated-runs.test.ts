import { Redlock, runScheduled } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, expect, it, type MockInstance, onTestFinished, vi } from "vitest";

let warn: MockInstance<typeof console.warn>;
beforeEach(() => {
  warn = vi.spyOn(console, "warn").mockReturnValue();
});
afterEach(() => warn.mockRestore());

function createMachine(node = memoryNode()) {
  const redlock = new Redlock([node]);
  onTestFinished(() => redlock.close());
  const start = async (name: string, run: Date | string, options = {}) =>
    (await runScheduled(redlock, name, run, options, () => {})).ran;
  return { redlock, start };
}

const expectWarningFor = (name: string) =>
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`the job "${name}" got`));

it.each<[string, (Date | string)[], boolean[]]>([
  ["never changes", Array(4).fill(new Date(60_000)), [true, false, false, false]],
  ["is the minute, for a job of every 30 s", ["1", "1", "2", "2"], [true, false, true, false]],
])("a run that %s causes one warning, and the same results", async (_, runs, expected) => {
  const { start } = createMachine();
  const results = [];
  for (const run of runs) {
    results.push(await start("cleanup", run));
    await start("report", run);
  }
  expect(results).toEqual(expected);
  expectWarningFor("cleanup");
});

it("the warning names the run and the fix, and escapes the job's name", async () => {
  const { start } = createMachine();
  await Promise.all([start("a\nb", "2027-W01"), start("a\nb", "2027-W01")]);
  expectWarningFor("a\\nb");
  expect(warn.mock.lastCall![0]).toMatch(/"2027-W01" twice in a row.*pass .* a different run/);
});

it("a machine warns even if another machine has taken the repeated run", async () => {
  const node = memoryNode();
  const [first, second] = [createMachine(node), createMachine(node)];
  await first.start("cleanup", "1");
  await second.start("cleanup", "1");
  await second.start("cleanup", "1");
  expectWarningFor("cleanup");
});

it("a run that several machines or several jobs get causes no warning", async () => {
  const node = memoryNode();
  const machines = [createMachine(node), createMachine(node)];
  for (const run of ["1", "2", "3"]) {
    for (const { start } of machines) await Promise.all([start("cleanup", run), start("a", run)]);
  }
  expect(warn).not.toHaveBeenCalled();
});

it("a retry of a call that could not reach Redis causes no warning", async () => {
  const node = memoryNode();
  const { redlock, start } = createMachine(node);
  redlock.on("nodeFailed", () => {});
  const send = vi.spyOn(node, "send").mockRejectedValue(new Error("connection lost"));
  await expect(start("cleanup", "1", { outageWaitMs: 0 })).rejects.toThrow("no quorum");
  send.mockRestore();
  expect(await start("cleanup", "1")).toBe(true);
  expect(warn).not.toHaveBeenCalled();
});

it.each([
  ["the first job of a long list", "tenant:0"],
  ["the job that first exceeds the limit of 1,000 jobs", "tenant:1000"],
  ["the last job of a long list", "tenant:1099"],
])("a repeated run of %s causes the warning, but a forgotten job's does not", async (_, name) => {
  const { start } = createMachine();
  for (let tenant = 0; tenant < 1_100; tenant++) await start(`tenant:${tenant}`, "1");
  await start("tenant:700", "1");
  expect(warn).not.toHaveBeenCalled();
  await start(name, "1");
  expectWarningFor(name);
});
