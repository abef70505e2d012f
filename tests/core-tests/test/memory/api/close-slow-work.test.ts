import {
  type CloseOptions,
  Election,
  once,
  ReadWriteLock,
  Redlock,
  runScheduled,
  Semaphore,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { CheckedSetup } from "../lease/restarts/checked-setup.ts";
import { late, lost } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

type Call = (redlock: Redlock, work: () => Promise<string>) => Promise<unknown>;

const TERM = { leaseMs: 9_000, renewDeadlineMs: 6_000, retryPeriodMs: 1_000 };

const CALLS: Record<string, Call> = {
  using: (redlock, work) => redlock.using("a", work),
  tryUsing: (redlock, work) => redlock.tryUsing("a", work),
  "a permit": (redlock, work) => new Semaphore(redlock, "a", 1).using(work),
  "a writer": (redlock, work) => new ReadWriteLock(redlock, "a").write.using(work),
  once: (redlock, work) => once(redlock, "a", { keepMs: 10 }, work),
  "a scheduled job": (redlock, work) =>
    runScheduled(redlock, "a", "1", { minHoldMs: 10, ttlMs: 9_000 }, work),
  "a nested lock": (redlock, work) => {
    const locks = reentrant(redlock);
    return locks.using("a", () => locks.using(["a", "b"], work));
  },
  "a leader": (redlock, work) => new Election(redlock, "a", TERM).run(work, { once: true }),
};

/** Work that takes no signal. */
const takes = (setup: TestSetup, ms: number) => () =>
  new Promise<string>((resolve) => void setup.clock.after(ms, () => resolve("done")));

const hangs = () => new Promise<never>(() => {});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

describe.each(Object.entries(CALLS))("under %s", (_, call) => {
  it.each([{}, { drain: true }])(
    "close(%o) keeps the lock until slow work returns",
    async (options) => {
      const setup = createSetup(3);
      const redlock = setup.redlock();
      const work = setup.watch(call(redlock, takes(setup, 40_000)));
      await setup.clock.settle();
      const closed = setup.watch(redlock.close(options));
      const rival = setup.redlock({ waitMs: 0 });
      const rivalWork = vi.fn(async () => "done");
      await setup.clock.advance(39_000);
      setup.watch(call(rival, rivalWork));
      await setup.clock.advance(900);
      expect(rivalWork).not.toHaveBeenCalled();
      await setup.run(rival.close());
      await setup.clock.advance(10_000);
      expect(work).toMatchObject({ state: "resolved", atMs: 40_000 });
      expect(closed).toMatchObject({ state: "resolved", atMs: 40_000 });
      expect(setup.clock.pendingTimers).toBe(0);
    },
  );

  it("close stops waiting for work whose lease expires in an outage", async () => {
    const setup = new CheckedSetup();
    const redlock = setup.redlock({ ttlMs: 9_000 });
    setup.watch(call(redlock, hangs));
    await setup.clock.advance(10);
    const closed = setup.watch(redlock.close());
    await setup.clock.advance(20_000);
    setup.cutOff();
    await setup.clock.advance(5_000);
    expect(closed.state).toBe("pending");
    await setup.clock.advance(4_100);
    expect(closed.state).toBe("resolved");
    // A leader's record outlasts its lease.
    await setup.clock.advance(90_000);
  });
});

it.each([
  { options: {}, abortMs: 0 },
  { options: { drain: true }, abortMs: 5_000 },
])(
  "close($options) aborts the signal of slow work after $abortMs ms",
  async ({ options, abortMs }) => {
    const setup = createSetup(1);
    const redlock = setup.redlock();
    let abortedMs: number | undefined;
    const work = redlock.using("a", ({ signal }) => {
      signal.addEventListener("abort", () => {
        abortedMs = setup.clock.now;
      });
      return takes(setup, 20_000)();
    });
    await setup.clock.settle();
    setup.watch(redlock.close(options));
    expect(await setup.failure(work)).toMatchObject({ code: "CLOSED", value: "done" });
    expect(abortedMs).toBe(abortMs);
  },
);

it.each([
  { name: "hangs", options: {}, work: hangs },
  { name: "hangs in a draining close", options: { drain: true }, work: hangs },
  { name: "awaits close itself", options: {}, work: (redlock: Redlock) => redlock.close() },
])("close ends two minutes after its call if the work $name", async ({ options, work }) => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  setup.watch(redlock.using("a", () => takes(setup, 10)().then(() => work(redlock))));
  await setup.clock.settle();
  const closed = setup.watch(redlock.close(options));
  await setup.clock.advance(119_999);
  expect(setup.values()).toEqual(["t1"]);
  await setup.clock.advance(10_002);
  expect(closed).toMatchObject({ state: "resolved", atMs: 120_000 });
  expect(setup.values()).toEqual([null]);
});

it("close keeps more locks than have a timer of their own", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const names = Array.from({ length: 600 }, (_, index) => `lock-${index}`);
  const work = Promise.all(names.map((name) => redlock.using(name, takes(setup, 20_000))));
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.settle();
  await setup.run(redlock.close());
  expect(await work).toEqual(names.map(() => "done"));
  expect(lease.isHeld()).toBe(false);
});

it("close waits for slow work beside work that has lost its lock and hangs", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  setup.watch(redlock.using("hung", { maxHoldMs: 1_000 }, hangs));
  const work = setup.watch(redlock.using("a", takes(setup, 30_000)));
  await setup.clock.settle();
  await setup.run(redlock.close());
  expect(work.value).toBe("done");
  expect(setup.clock.now).toBeLessThanOrEqual(30_100);
});

it("close waits until once has stored a late result on a server that stalls", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const call = setup.watch(once(redlock, "a", { keepMs: 5_000 }, takes(setup, 20_000)));
  await setup.clock.settle();
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(19_999);
  setup.node(0).fault = lost;
  await setup.clock.advance(1_200);
  expect(closed.state).toBe("pending");
  setup.node(0).fault = undefined;
  await setup.clock.advance(20_000);
  expect(call.value).toEqual({ ran: true, value: "done" });
  expect(closed.atMs).toBe(call.atMs);
});

it.each([0, 20_000])(
  "close keeps the keys that have come back after a restart at %i ms until the work returns",
  async (restartMs) => {
    const setup = new CheckedSetup();
    const redlock = setup.redlock();
    const { lease, finish } = await setup.startWork({}, redlock);
    if (restartMs === 0) await setup.restart();
    const closed = setup.watch(redlock.close());
    await setup.clock.advance(restartMs);
    if (restartMs > 0) await setup.restart();
    await setup.clock.advance(60_000);
    expect([closed.state, setup.values()]).toEqual(["pending", [lease.token]]);
    expect(await finish()).toBe("LEASE_LOST");
    await setup.clock.settle();
    expect([closed.state, setup.values()]).toEqual(["resolved", [null]]);
  },
);

it("close waits while a restarted server is slow to take the keys back", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const { lease, finish } = await setup.startWork({}, redlock);
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(20_000);
  setup.node(0).fault = late(setup.clock, 300);
  await setup.restart();
  await setup.clock.advance(30_000);
  expect([closed.state, setup.values()]).toEqual(["pending", [lease.token]]);
  await finish();
});

it.each([
  { fault: "an outage follows", cause: (setup: CheckedSetup) => setup.cutOff() },
  { fault: "they are deleted", cause: (setup: CheckedSetup) => setup.delete(0) },
])("close stops waiting for keys that have come back if $fault", async ({ cause }) => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  await setup.startWork({}, redlock);
  await setup.restart();
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(20_000);
  cause(setup);
  await setup.clock.advance(10_100);
  expect(closed.state).toBe("resolved");
});

it("close stops waiting for work whose lock another process has taken after a restart", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  await setup.startWork({}, redlock);
  await setup.restart(0, { isHidden: true });
  setup.occupy([0], 60_000);
  await setup.run(redlock.close(), 10_100);
  expect(setup.values()).toEqual(["other"]);
});

it("slow work gives a lease from acquire no further extension", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("b"));
  setup.watch(redlock.using("a", takes(setup, 30_000)));
  await setup.clock.settle();
  const closed = setup.watch(redlock.close({ waitForLeases: true }));
  await setup.clock.advance(5_001);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "CLOSED" });
  expect(lease.isHeld()).toBe(true);
  await setup.clock.advance(10_000);
  expect([setup.values("lock:a"), setup.values("lock:b")]).toEqual([["t2"], [null]]);
  await setup.clock.advance(15_000);
  expect(closed).toMatchObject({ state: "resolved", atMs: 30_000 });
});

it("a lease from acquire does not delay close after the slow work has returned", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("b", { ttlMs: 60_000 }));
  setup.watch(redlock.using("a", takes(setup, 8_000)));
  await setup.clock.settle();
  await setup.run(redlock.close({ drain: true }));
  expect(setup.clock.now).toBe(8_000);
  await setup.release(lease);
});

it.each([
  { place: "with graceMs: 5_000", options: { graceMs: 5_000 }, isWorker: false },
  { place: "in a Worker", options: {}, isWorker: true },
])("close $place leaves slow work behind after 5 s", async ({ options, isWorker }) => {
  if (isWorker) vi.stubGlobal("WebSocketPair", class {});
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const work = redlock.using("a", takes(setup, 30_000));
  await setup.clock.settle();
  await setup.run(redlock.close(options));
  expect(setup.clock.now).toBe(5_000);
  expect(await setup.failure(work)).toMatchObject({ code: "LEASE_LOST" });
});

describe("on the console", () => {
  let printed: string[];
  let redlock: Redlock;

  beforeEach(() => {
    vi.useFakeTimers();
    printed = [];
    vi.spyOn(console, "warn").mockImplementation((text) => printed.push(text));
    redlock = new Redlock([memoryNode()]);
  });

  const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

  async function closeAndAdvance(options: CloseOptions, ms: number): Promise<void> {
    await vi.advanceTimersByTimeAsync(0);
    redlock.close(options);
    await vi.advanceTimersByTimeAsync(ms);
  }

  it("close warns once of slow work, and names a few resources and graceMs", async () => {
    for (let index = 0; index < 20; index++) redlock.using(`job-${index}`, () => sleep(30_000));
    redlock.using("quick", () => sleep(1_000));
    await closeAndAdvance({}, 4_999);
    expect(printed).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    expect(printed).toEqual([expect.stringMatching(/"job-0", .* and \d+ more .* pass graceMs/)]);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(printed).toHaveLength(1);
  });

  it("close says that the process must end when it gives up after two minutes", async () => {
    redlock.using("job", hangs);
    await closeAndAdvance({}, 120_000);
    expect(printed.slice(1)).toEqual([
      expect.stringMatching(/"job" .* no longer extended. End the process now/),
    ]);
  });

  it.each([{ graceMs: 500 }, { graceMs: 500, drain: true }])(
    "close(%o) says that the process must end if it leaves work behind",
    async (options) => {
      redlock.using("job", hangs);
      await closeAndAdvance(options, 1_000);
      expect(printed).toEqual([
        expect.stringMatching(/"job" .* no longer extended. End the process now/),
      ]);
    },
  );

  it("close says that the process must end if it leaves work behind that has long lost its lock", async () => {
    redlock.using("job", { maxHoldMs: 1_000 }, hangs);
    await vi.advanceTimersByTimeAsync(20_000);
    await closeAndAdvance({}, 5_000);
    expect(printed).toEqual([expect.stringContaining("has lost its lock. End the process now")]);
  });

  it("close names work that has lost its lock while it waited", async () => {
    redlock.using("job", { maxHoldMs: 10_000 }, hangs);
    await closeAndAdvance({}, 20_000);
    expect(printed.slice(1)).toEqual([expect.stringMatching(/"job" .* has lost its lock/)]);
  });

  it.each(["release", "handOver"] as const)(
    "close does not warn of work that goes on after its own %s",
    async (method) => {
      redlock.using("job", async (lease) => {
        await lease[method]();
        await hangs();
      });
      await closeAndAdvance({}, 20_000);
      expect(printed).toEqual([]);
    },
  );

  it("close with graceMs: 0 leaves work behind without a warning", async () => {
    redlock.using("job", hangs);
    await closeAndAdvance({ graceMs: 0 }, 1_000);
    expect(printed).toEqual([]);
  });

  it.each([{ drain: true }, { drain: true, graceMs: 2_000 }])(
    "close(%o) warns neither of work that returns in time nor of a lease from acquire",
    async (options) => {
      redlock.using("job", () => sleep(1_000));
      redlock.acquire("lease");
      await closeAndAdvance(options, 30_000);
      expect(printed).toEqual([]);
    },
  );
});
