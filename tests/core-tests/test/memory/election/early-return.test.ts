import { inspect } from "node:util";
import {
  CounterElection,
  Election,
  type LeaderWork,
  Redlock,
  type RunOptions,
} from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";

/** Long enough for several terms. */
const TERMS_MS = 120_000;

const WARNING =
  '[redlatch] the work of the election "a" has returned within a second, without reading leadership.signal. The term ends when the work returns, so a timer or consumer that it has started will soon run in every process: wait until leadership.signal aborts, and then stop the job. Printed once.';

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

beforeEach(() => {
  // Not a clock of the Redlock's own: in simulated time it prints nothing.
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

/** Runs an election for a while, and then stops it. `work` can also stop it. */
async function compete(
  election: Election | CounterElection,
  work: (...args: [...Parameters<LeaderWork>, stop: () => void]) => unknown,
  options: RunOptions = {},
) {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const shutdown = new AbortController();
  const lead = vi.fn<LeaderWork>((leadership) => work(leadership, () => shutdown.abort()));
  const running = election.run(lead, { ...options, signal: shutdown.signal }).catch(() => {});
  await vi.advanceTimersByTimeAsync(TERMS_MS);
  shutdown.abort();
  await vi.advanceTimersByTimeAsync(TERMS_MS);
  await running;
  expect(lead).toHaveBeenCalled();
  return { warnings: warn.mock.calls.flat(), terms: lead.mock.calls.length };
}

describe.each([
  ["an Election", () => new Election(new Redlock([memoryNode()]), "a")],
  ["a CounterElection", () => new CounterElection(memoryNode(), "a")],
])("in %s", (_, createElection) => {
  it.each<[string, LeaderWork]>([
    ["only starts a timer", () => void setTimeout(() => {}, 5_000)],
    ["returns after 999 ms", () => sleep(999)],
    ["reads only the term", ({ term }) => term],
    ["logs its leadership", (leadership) => inspect(leadership)],
    [
      "reads the signal only in a timer",
      (leadership) => void setTimeout(() => leadership.signal, 5),
    ],
  ])("work that %s causes one warning in several terms", async (_, work) => {
    const { warnings, terms } = await compete(createElection(), work);
    expect(terms).toBeGreaterThan(1);
    expect(warnings).toEqual([WARNING]);
  });

  it.each<[string, LeaderWork]>([
    ["returns after a second", () => sleep(1_000)],
    ["reads the signal", (leadership) => leadership.signal.aborted],
    ["destructures the signal", ({ signal }) => signal],
    ["reads the signal after an await", (leadership) => sleep(10).then(() => leadership.signal)],
    ["throws", () => Promise.reject(new Error("no database"))],
  ])("work that %s causes no warning", async (_, work) => {
    expect((await compete(createElection(), work)).warnings).toEqual([]);
  });

  it("work that returns immediately causes no warning with once", async () => {
    expect((await compete(createElection(), () => {}, { once: true })).warnings).toEqual([]);
  });

  it("work that returns after resign() causes no warning", async () => {
    const election = createElection();
    expect((await compete(election, () => election.resign())).warnings).toEqual([]);
  });

  it("work that returns after the signal of run has aborted causes no warning", async () => {
    expect((await compete(createElection(), (_, stop) => stop())).warnings).toEqual([]);
  });

  it("a signal that was read in an earlier term does not prevent the warning", async () => {
    const work = vi.fn<LeaderWork>().mockImplementationOnce(({ signal }) => signal);
    expect((await compete(createElection(), work)).warnings).toEqual([WARNING]);
  });

  it("a copy of the leadership has its term, signal and progress, and nothing else", async () => {
    let copy: unknown;
    await compete(createElection(), (leadership) => {
      copy = { ...leadership };
    });
    expect(copy).toStrictEqual({
      term: expect.any(Number),
      signal: expect.any(AbortSignal),
      progress: expect.any(Function),
    });
  });
});

it("work that returns after close() causes no warning", async () => {
  const redlock = new Redlock([memoryNode()]);
  const { warnings } = await compete(new Election(redlock, "a"), () => void redlock.close());
  expect(warnings).toEqual([]);
});
