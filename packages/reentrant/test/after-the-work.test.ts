import { type Lease, Redlock } from "@redlatch/core";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { expect, it } from "vitest";
import { reentrant } from "../src/index.ts";

/** How often a background loop runs. Without an end of the outer call, two of them keep it for 1,000 ms. */
const STEPS = 50;

function setUp() {
  const clock = virtualClock();
  const locks = reentrant(new Redlock([memoryNode({ clock })], { clock }));
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
  let running = 0;
  /** Takes 10 ms, and fails beside another step. */
  const step = async (lease: Lease): Promise<void> => {
    expect([++running, lease.isHeld()]).toEqual([1, true]);
    await sleep(10);
    running--;
  };
  const loop = async (call: () => Promise<unknown>): Promise<void> => {
    for (let count = 0; count < STEPS; count++) await call();
  };
  return { clock, locks, sleep, step, loop };
}

type Setup = ReturnType<typeof setUp>;

it.each<[string, (setup: Setup, id: number) => Promise<unknown>]>([
  ["for its resource", ({ locks, loop, step }) => loop(() => locks.using("a", step))],
  [
    "for further resources",
    ({ locks, loop, step }, id) => loop(() => locks.using(["a", `own:${id}`], step)),
  ],
  [
    "that take another lock first",
    ({ locks, loop, step }, id) =>
      loop(() => locks.using(`own:${id}`, () => locks.using("a", step))),
  ],
  [
    "that run under another lock",
    ({ locks, loop, step }, id) =>
      locks.using(`own:${id}`, () => loop(() => locks.using("a", step))),
  ],
  [
    "that a nested call has started",
    async ({ locks, loop, step }) => {
      const [looping] = await locks.using("a", () => [loop(() => locks.using("a", step))]);
      await looping;
    },
  ],
])("background loops %s do not keep the outer call from returning", async (_, start) => {
  const setup = setUp();
  const { clock, locks, sleep } = setup;
  const outer = locks.using(["a", "b"], async () => {
    const loops = [start(setup, 1), start(setup, 2)];
    await sleep(25);
    return loops;
  });
  const loops = await clock.runUntil(outer);
  expect(clock.now).toBeLessThan(100);
  await clock.runUntil(Promise.all(loops));
});

it("loops of a nested call that has ended take turns with the calls of the outer work", async () => {
  const { clock, locks, loop, step } = setUp();
  const outer = locks.using("a", async (lease) => {
    const stepUnderOuter = (inner: Lease) => {
      expect(inner).toBe(lease);
      return step(inner);
    };
    const start = () => loop(() => locks.using("a", stepUnderOuter));
    const loops = await locks.using("a", () => [start(), start()]);
    await locks.using("a", step);
    expect(clock.now).toBeLessThan(100);
    await Promise.all(loops);
  });
  await clock.runUntil(outer);
});

it("calls that wait when the work ends keep their turn, and a later one acquires anew", async () => {
  const { clock, locks, sleep } = setUp();
  const call = () => locks.using("a", (lease) => sleep(10).then(() => lease));
  const { outer, calls } = await clock.runUntil(
    locks.using("a", (outer) => ({ outer, calls: [call(), call(), call(), sleep(5).then(call)] })),
  );
  const leases = await clock.runUntil(Promise.all(calls));
  expect(leases.map((lease) => lease === outer)).toEqual([true, true, true, false]);
});

it.each([[["a"]], [["a", "c"]]])(
  "a nested call for %j that gets its turn after the work has ended can still use all outer resources",
  async (names) => {
    const { clock, locks, sleep } = setUp();
    const useBoth = () => sleep(10).then(() => locks.using("a", () => locks.using("b", (b) => b)));
    const { outer, calls } = await clock.runUntil(
      locks.using(["a", "b"], (outer) => ({
        outer,
        calls: [locks.using("a", () => sleep(10)), locks.using(names, useBoth)],
      })),
    );
    expect(await calls[1]).toBe(outer);
  },
);

it("a nested call that outlives two callers can still use the resources of the outermost", async () => {
  const { clock, locks, sleep } = setUp();
  const useOther = () => sleep(10).then(() => locks.using("b", (lease) => lease));
  const { outer, middle } = await clock.runUntil(
    locks.using(["a", "b"], (outer) => ({
      outer,
      middle: locks.using("a", () => [locks.using("a", useOther)]),
    })),
  );
  const [innermost] = await middle;
  expect(await innermost).toBe(outer);
});
