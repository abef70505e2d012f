import { expect, it } from "vitest";
import { SharedTimer } from "../src/runtime/shared-timer.ts";

function setUp(options?: ConstructorParameters<typeof SharedTimer>[1]) {
  let nowMs = 0;
  let wallLeadMs = 0;
  const timers = new Set<{ atMs: number; callback: () => void }>();
  const timer = new SharedTimer(
    {
      monotonicMs: () => nowMs,
      wallMs: () => nowMs + wallLeadMs,
      after(delayMs, callback) {
        const entry = { atMs: nowMs + delayMs, callback };
        timers.add(entry);
        return () => void timers.delete(entry);
      },
    },
    options,
  );
  /** Runs one turn of the event loop. */
  const turn = (lateMs = 0) => {
    expect(timers.size).toBe(1);
    const [entry] = timers;
    timers.clear();
    nowMs = entry!.atMs + lateMs;
    entry!.callback();
  };
  const stepWallClock = (ms: number) => {
    wallLeadMs += ms;
  };
  return { timer, timers, turn, stepWallClock, now: () => nowMs };
}

it("one timer calls each callback at its time, unless it was cancelled", () => {
  const { timer, timers, turn, now } = setUp();
  const delays = Array.from({ length: 300 }, (_, index) => (index * 7_919) % 211);
  const calledAt: (number | undefined)[] = delays.map(() => undefined);
  const cancels = delays.map((ms, index) =>
    timer.after(ms, () => calledAt.splice(index, 1, now())),
  );
  for (const cancel of cancels.filter((_, index) => index % 3 === 0)) cancel();
  for (let count = 0; count < 300 && timers.size > 0; count++) turn();
  expect(calledAt).toEqual(delays.map((ms, index) => (index % 3 === 0 ? undefined : ms)));
});

it.each([
  [0, 100],
  [5_000, 600],
])("a turn that is %i ms late runs %i of 1,000 callbacks", (lateMs, expected) => {
  const { timer, turn } = setUp();
  let calls = 0;
  for (let count = 0; count < 1_000; count++) timer.after(5, () => calls++);
  turn(lateMs);
  expect(calls).toBe(expected);
});

it.each([
  [0, 100],
  [90, 109],
  [100, 1_000],
])(
  "with runsAllAfterBlock, a turn that is %i ms late runs %i of 1,000 callbacks",
  (lateMs, expected) => {
    const { timer, turn } = setUp({ runsAllAfterBlock: true });
    let calls = 0;
    for (let count = 0; count < 1_000; count++) timer.after(5, () => calls++);
    timer.after(500, () => calls++);
    turn(lateMs);
    expect(calls).toBe(expected);
  },
);

it("a callback that is set during a turn waits for the next one", () => {
  const { timer, turn } = setUp();
  let calls = 0;
  timer.after(0, () => timer.after(0, () => calls++));
  turn();
  expect(calls).toBe(0);
  turn();
  expect(calls).toBe(1);
});

it("no timer is left after the last alarm was cancelled", () => {
  const { timer, timers } = setUp();
  timer.after(5, () => {})();
  expect(timers.size).toBe(0);
});

it("a step of the wall clock moves alarms only if it goes forward, and never delays one", () => {
  const { timer, turn, now, stepWallClock } = setUp();
  const calledAt: number[] = [];
  timer.after(5_000, () => calledAt.push(now()));
  stepWallClock(-60_000);
  timer.after(4_000, () => calledAt.push(now()));
  turn();
  stepWallClock(1_500);
  for (let count = 0; count < 3; count++) turn();
  expect(calledAt).toEqual([2_500, 3_500]);
});
