import type { Redlock, RedlockOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import type { Fault } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const DURATION_MS = 10_000;

/** Nodes that tell of releases and answer after `delayMs`. */
function slowBench(...delaysMs: readonly number[]): TestSetup {
  const setup = createSetup(delaysMs.length, { canSubscribe: true });
  setup.nodes.forEach((node, index) => {
    const delayed: Fault = async (_, execute) => {
      await pause(setup, delaysMs[index] as number);
      return execute();
    };
    Object.assign(node, { ordered: true, fault: delayed });
  });
  return setup;
}

const pause = (setup: TestSetup, ms: number): Promise<void> =>
  new Promise((resolve) => void setup.clock.after(ms, resolve));

/** Has every process acquire again as soon as it has released; gives the order in which they got the lock. */
async function attemptUntilAcquired(
  setup: TestSetup,
  processes: number,
  tasks: number,
  sectionMs: number,
  options: RedlockOptions = {},
) {
  const order: number[] = [];
  const work = async (redlock: Redlock, process: number): Promise<void> => {
    while (setup.clock.now < Math.min(DURATION_MS, 750 * sectionMs)) {
      const lease = await redlock.acquire("a", { waitMs: 60_000 });
      order.push(process);
      await pause(setup, sectionMs);
      await lease.release();
    }
  };
  const all = Array.from({ length: processes }, (_, process) => {
    const redlock = setup.redlock(options);
    return Array.from({ length: tasks }, () => work(redlock, process));
  });
  await setup.run(Promise.all(all.flat()), 10 * DURATION_MS);
  await setup.clock.advance(50);
  return order;
}

/** The fewest sections that any process got, relative to the mean. */
function leastSections(order: readonly number[], processes: number): number {
  const counts = Array.from({ length: processes }, () => 0);
  for (const process of order) counts[process]!++;
  return (Math.min(...counts) * processes) / order.length;
}

it.each([
  [2, 1, 2],
  [2, 1, 60],
  [2, 2, 2],
  [2, 2, 60],
  [2, 2, 300],
  [8, 1, 2],
  [8, 2, 2],
  [8, 1, 100],
])(
  "processes that compete for a lock get about equal shares: %i with %i tasks, sections of %i ms",
  async (processes, tasks, ms) => {
    const order = await attemptUntilAcquired(slowBench(1, 1, 1, 1, 1), processes, tasks, ms);
    expect(leastSections(order, processes)).toBeGreaterThan(0.67);
  },
);

it.each([
  [2, 1],
  [2, 2],
  [4, 1],
])(
  "processes that compete for a lock get about equal shares if the first node is slow: %i with %i tasks",
  async (processes, tasks) => {
    const order = await attemptUntilAcquired(slowBench(30, 1, 1, 1, 1), processes, tasks, 2);
    expect(leastSections(order, processes)).toBeGreaterThan(0.67);
  },
);

it("processes that compete for a lock also take turns with wakeUp: false, on nodes that could notify them", async () => {
  const options = { wakeUp: false, retryDelayMs: 10 };
  const order = await attemptUntilAcquired(slowBench(1, 1, 1), 2, 2, 2, options);
  expect(leastSections(order, 2)).toBeGreaterThan(0.5);
});

it("processes that compete for a lock take turns in the order of their last releases", async () => {
  const order = await attemptUntilAcquired(slowBench(1, 1, 1), 4, 1, 5);
  const settled = order.slice(20, 60);
  expect(settled).toEqual(settled.map((_, index) => settled[index % 4]));
  expect(new Set(settled).size).toBe(4);
});

it("processes that compete for a lock lose little time to one that has just left", async () => {
  const setup = slowBench(1, 1, 1);
  const [busy, visitor] = [setup.redlock(), setup.redlock()];
  let sections = 0;
  const work = async (): Promise<void> => {
    while (setup.clock.now < 2_000) {
      const lease = await busy.acquire("a");
      sections++;
      await pause(setup, 3);
      await lease.release();
    }
  };
  const visits = async (): Promise<void> => {
    while (setup.clock.now < 1_500) {
      await pause(setup, 300);
      await visitor.using("a", async () => {});
    }
  };
  await setup.run(Promise.all([work(), visits()]));
  await setup.clock.advance(50);
  // A section takes 5 ms with its two round trips.
  expect(sections).toBeGreaterThan(0.75 * (2_000 / 5));
});

it.each([20, 200])(
  "a process waits at most a fifth of a second for %i others that have given up",
  async (others) => {
    const setup = slowBench(0, 0, 0);
    const [redlock, other] = [setup.redlock(), setup.redlock()];
    const lease = await setup.run(redlock.acquire("a"));
    const callers = new AbortController();
    const { signal } = callers;
    const gone = Array.from({ length: others }, () => {
      return setup.watch(setup.redlock().acquire("a", { signal, retryDelayMs: 1_000 }));
    });
    await setup.clock.advance(5);
    callers.abort("enough");
    const next = setup.watch(other.acquire("a"));
    await setup.clock.advance(5);
    await setup.release(lease);
    const waiting = setup.watch(redlock.acquire("a"));
    await setup.clock.advance(5);
    await setup.release(next.value);
    const freeAtMs = setup.clock.now;
    await setup.clock.advance(10_000);
    expect(gone.every(({ state }) => state === "rejected")).toBe(true);
    expect((waiting.atMs ?? Infinity) - freeAtMs).toBeLessThanOrEqual(205);
    await setup.release(waiting.value);
    await setup.clock.advance(5);
  },
);

it("tryAcquire does not wait for its turn", async () => {
  const setup = slowBench(0, 0, 0);
  const [first, other] = [setup.redlock(), setup.redlock()];
  const lease = await setup.run(first.acquire("a"));
  const waiter = setup.watch(other.acquire("a"));
  await setup.clock.advance(5);
  const waits = heard(first, "waiting");
  await setup.release(lease);
  expect(await setup.run(first.tryAcquire("a"))).toBeNull();
  expect(waits).toEqual([]);
  await setup.clock.advance(5);
  await setup.release(waiter.value);
  await setup.clock.advance(5);
});

it("a waiting call always says when it tries again at the latest, also while it lets others go first", async () => {
  const setup = slowBench(1, 1, 1);
  const lateMs: number[] = [];
  const work = async (redlock: Redlock, process: number): Promise<void> => {
    let latestMs = Infinity;
    const check = (): void => void lateMs.push(setup.clock.now - latestMs);
    redlock.on("waiting", ({ delayMs }) => {
      check();
      latestMs = setup.clock.now + delayMs;
    });
    redlock.on("attempt", () => {
      check();
      latestMs = Infinity;
    });
    for (let turn = 0; turn < 20; turn++) {
      const lease = await redlock.acquire("a", { waitMs: 60_000 });
      await pause(setup, 10 * (process + 1));
      await lease.release();
    }
  };
  await setup.run(Promise.all([0, 1, 2, 3, 4].map((process) => work(setup.redlock(), process))));
  await setup.clock.advance(5);
  // The attempt itself takes a few milliseconds.
  expect(Math.max(...lateMs)).toBeLessThan(10);
});
