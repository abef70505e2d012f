import { Election, type LeaderWork, type RedlockOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import { late, only } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const TIMES = { leaseMs: 9_000, renewDeadlineMs: 6_000, retryPeriodMs: 500 };

const untilTold: LeaderWork = ({ signal }) =>
  new Promise<void>((resolve) => void signal.addEventListener("abort", () => resolve()));

/** Has a leader resign while another candidate waits; gives how long nobody led, in milliseconds. */
async function gapMs(
  setup: TestSetup,
  options: RedlockOptions,
  resigns: () => void,
): Promise<number> {
  const elections = [options, {}].map((each) => new Election(setup.redlock(each), "a", TIMES));
  const stops = elections.map(() => new AbortController());
  const electedAtMs: number[] = [];
  const running = elections.map(async (election, index) => {
    await setup.clock.settle();
    election.on("elected", () => electedAtMs.push(setup.clock.now));
    return setup.watch(election.run(untilTold, { signal: stops[index]!.signal }));
  });
  await Promise.all(running);
  // The other one has looked, and sleeps.
  await setup.clock.advance(2_600);
  expect(electedAtMs).toHaveLength(1);
  const resignedAtMs = setup.clock.now;
  resigns();
  stops[0]!.abort();
  await setup.clock.advance(10_000);
  for (const stop of stops) stop.abort();
  await setup.clock.advance(100);
  return (electedAtMs[1] ?? Infinity) - resignedAtMs;
}

it("a leader that has resigned is followed at once, even if its releases reach a majority after a first notification", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const gap = await gapMs(setup, {}, () => {
    for (const node of setup.nodes.slice(1)) node.fault = only("release", late(setup.clock, 20));
  });
  expect(gap).toBeLessThan(50);
});

it("a leader that has resigned is followed within a few retry periods if no candidate hears of it", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.subscribe = async () => async () => {};
  expect(await gapMs(setup, {}, () => {})).toBeLessThanOrEqual(3.2 * TIMES.retryPeriodMs);
});

it("a leader that has resigned is followed within a few retry periods if it publishes nothing", async () => {
  const gap = await gapMs(createSetup(3, { canSubscribe: true }), { wakeUp: false }, () => {});
  expect(gap).toBeLessThanOrEqual(3.2 * TIMES.retryPeriodMs);
});
