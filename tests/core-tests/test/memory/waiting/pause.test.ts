import { type Clock, Election, once, type RedisNode, Redlock, Semaphore } from "@redlatch/core";
import { markPaused, type SendOptions } from "@redlatch/core/internal";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { notSent, pause as sleep } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/** Lets a node abstain from new locks, as an adapter does after a restart. */
function pauseNode(node: RedisNode, clock: Pick<Clock, "monotonicMs">, pauseMs: number): number[] {
  const send = node.send.bind(node);
  const noticedMs = clock.monotonicMs();
  const abstentionsMs: number[] = [];
  node.send = async (command, options: SendOptions) => {
    const leftMs = noticedMs + pauseMs - clock.monotonicMs();
    if (leftMs <= 0 || !options.serverCheck) return send(command, options);
    abstentionsMs.push(clock.monotonicMs());
    throw markPaused(new Error("quarantined"), leftMs, noticedMs);
  };
  return abstentionsMs;
}

const pause = (setup: TestSetup, index: number, pauseMs: number) =>
  pauseNode(setup.node(index), setup.clock, pauseMs);

const KEEP = { keepMs: 60_000 };

const WAITING_CALLS: Record<string, (redlock: Redlock, work: () => void) => Promise<unknown>> = {
  using: (redlock, work) => redlock.using("a", work),
  "using with two resources": (redlock, work) => redlock.using(["a", "b"], work),
  "a semaphore": (redlock, work) => new Semaphore(redlock, "a", 3).using(work),
  "tryUsing with outageWaitMs": (redlock, work) =>
    redlock.tryUsing("a", { outageWaitMs: 10_000 }, work),
  "an election": (redlock, work) => new Election(redlock, "a").run(work, { once: true }),
};

it.each(Object.entries(WAITING_CALLS))(
  "%s sleeps through a pause, and gets its lock when that ends",
  async (_, call) => {
    const setup = createSetup(1);
    const abstentionsMs = pause(setup, 0, 9_000);
    let workedMs = 0;
    await setup.run(
      call(setup.redlock(), () => {
        workedMs = setup.clock.monotonicMs();
      }),
    );
    expect([abstentionsMs, workedMs]).toEqual([[0], 9_000]);
    setup.node(0).memory.execute(["FLUSHALL"]);
  },
);

it.each([
  ["waitMs", (redlock: Redlock) => redlock.using("a", { waitMs: 3_000 }, () => {})],
  ["outageWaitMs", (redlock: Redlock) => redlock.tryUsing("a", { outageWaitMs: 3_000 }, () => {})],
])("a call whose %s ends first throws at that time", async (_, call) => {
  const setup = createSetup(1);
  pause(setup, 0, 9_000);
  const error = await setup.failure(call(setup.redlock()));
  expect(setup.clock.monotonicMs()).toBe(3_000);
  expect(error).toMatchObject({ reason: "pause", votes: [{ quarantinedMs: 6_000 }] });
});

it("once looks a second time for a holder that has put its keys back, and then sleeps", async () => {
  const setup = createSetup(1);
  const abstentionsMs = pause(setup, 0, 9_000);
  await setup.run(once(setup.redlock(), "a", KEEP, () => 1));
  expect([abstentionsMs, setup.clock.monotonicMs()]).toEqual([[0, 1_000], 9_000]);
  setup.node(0).memory.execute(["FLUSHALL"]);
});

it("once keeps looking during a pause for the result of a holder that it has met", async () => {
  const setup = createSetup(1);
  const working = once(setup.redlock(), "a", KEEP, () => sleep(setup.clock, 4_000));
  await setup.clock.advance(10);
  const waiting = once(setup.redlock(), "a", KEEP, () => {});
  await setup.clock.advance(10);
  const abstentionsMs = pause(setup, 0, 9_000);
  await setup.run(Promise.all([working, waiting]));
  expect(abstentionsMs.length).toBeGreaterThanOrEqual(8);
  expect(abstentionsMs.length).toBeLessThanOrEqual(10);
  setup.node(0).memory.execute(["FLUSHALL"]);
});

it("a call sleeps only until a majority is no longer paused", async () => {
  const setup = createSetup(3);
  pause(setup, 0, 9_000);
  const abstentionsMs = pause(setup, 1, 4_000);
  await setup.run(setup.redlock().using("a", () => {}));
  expect([abstentionsMs, setup.clock.monotonicMs()]).toEqual([[0], 4_000]);
});

it("a call keeps asking if a node that is down could complete the majority", async () => {
  const setup = createSetup(3);
  pause(setup, 0, 9_000);
  setup.node(1).fault = (_, execute) =>
    setup.clock.monotonicMs() < 1_000 ? Promise.reject(notSent()) : execute();
  await setup.run(setup.redlock().using("a", () => {}));
  expect(setup.clock.monotonicMs()).toBeLessThan(2_500);
});

it("a call that gives up behind a sleeping one blames the pause, and no holder", async () => {
  const setup = createSetup(1);
  pause(setup, 0, 9_500);
  const redlock = setup.redlock();
  const sleeping = redlock.using("a", () => {});
  const error = await setup.failure(redlock.using("a", { waitMs: 9_000 }, () => {}));
  expect(error).toMatchObject({ reason: "pause" });
  await setup.run(sleeping);
});

it("an abort and close end the sleep immediately, and leave no timer", async () => {
  const setup = createSetup(1);
  pause(setup, 0, 9_000);
  const redlock = setup.redlock();
  const controller = new AbortController();
  const aborted = setup.watch(redlock.acquire("a", { signal: controller.signal }));
  const closed = setup.watch(redlock.acquire("b"));
  await setup.clock.advance(1_000);
  controller.abort("stop");
  await setup.run(redlock.close());
  await setup.clock.settle();
  expect([aborted.error, closed.error]).toMatchObject(["stop", { code: "CLOSED" }]);
  expect([setup.clock.monotonicMs(), setup.clock.pendingTimers]).toEqual([1_000, 0]);
});

it("a sleeping call keeps the process alive", async () => {
  const setup = createSetup(1);
  pause(setup, 0, 9_000);
  const calling = setup.redlock().using("a", () => {});
  await setup.clock.advance(1_500);
  const after = vi.spyOn(setup.clock, "after");
  await setup.clock.advance(1_000);
  expect(after).toHaveBeenCalledWith(expect.any(Number), expect.any(Function), false);
  await setup.run(calling);
});

it("nodeFailed is emitted once for each pause, even if the node has failed already", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const failures = heard(redlock, "nodeFailed");
  const tryLock = () => setup.failure(redlock.tryAcquire("a"));
  setup.node(0).fault = () => Promise.reject(notSent("down"));
  await tryLock();
  for (let restarts = 0; restarts < 2; restarts++) {
    await setup.clock.advance(1_000);
    pause(setup, 0, 9_000);
    await tryLock();
    await tryLock();
  }
  expect(failures.map(({ cause }) => cause.message)).toEqual([
    "down",
    "quarantined",
    "quarantined",
  ]);
});

describe("on the console", () => {
  const warn = vi.spyOn(console, "warn");
  const clock = { monotonicMs: () => performance.now() };
  let node: ReturnType<typeof memoryNode>;
  let redlock: Redlock;

  beforeEach(async () => {
    // In simulated time a Redlock prints nothing.
    vi.useFakeTimers();
    warn.mockReset().mockImplementation(() => {});
    node = memoryNode({ name: "redis-a" });
    redlock = new Redlock([node]);
    await redlock.using("earlier", () => {});
  });

  afterEach(async () => {
    await redlock.close();
    vi.useRealTimers();
  });

  async function lockThroughPause(): Promise<void> {
    pauseNode(node, clock, 9_000);
    const calls = ["a", "b", "c"].map((name) => redlock.using(name, () => {}));
    await vi.advanceTimersByTimeAsync(10_000);
    await Promise.all(calls);
  }

  it("one line for each restart says for how long new locks wait", async () => {
    await lockThroughPause();
    await lockThroughPause();
    const line = expect.stringMatching(/redis-a has restarted or failed over.* wait.* for 9000 ms/);
    expect(warn.mock.calls).toEqual([[line], [line]]);
  });

  it("a short outage before the pause is not reported after it", async () => {
    const send = node.send.bind(node);
    node.send = () => Promise.reject(notSent());
    await redlock.tryAcquire("a").catch(() => {});
    node.send = send;
    await lockThroughPause();
    expect(warn.mock.calls).toEqual([[expect.stringContaining("has restarted")]]);
  });

  it("nothing is printed about a pause if the program listens for nodeFailed", async () => {
    redlock.on("nodeFailed", () => {});
    await lockThroughPause();
    expect(warn).not.toHaveBeenCalled();
  });
});
