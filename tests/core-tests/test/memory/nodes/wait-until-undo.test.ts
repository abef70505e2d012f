import {
  type Clock,
  once,
  ReadWriteLock,
  type Redlock,
  releaseByOwner,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { type Fault, first, lateAndMute, lost, mute, only, refused } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const TIMEOUT_MS = 1_000;
const TTL_MS = 300_000;

/** One database with the timeout of Upstash, and a Redlock whose background work is collected. */
function startInvocation(wrapClock = (clock: Clock) => clock) {
  const setup = createSetup(1);
  const kept: Promise<unknown>[] = [];
  const redlock = setup.redlock({
    ttlMs: TTL_MS,
    nodeTimeoutMs: TIMEOUT_MS,
    clock: wrapClock(setup.clock),
    waitUntil: (promise) => void kept.push(promise),
  });
  redlock.on("nodeFailed", () => {});
  // The undo of a scheduled run is repeated for an hour.
  setup.quietAfterMs = 2 * 3_600_000;
  /** Resolves with how much longer the platform keeps the invocation open. */
  async function finish(): Promise<number> {
    const startMs = setup.clock.now;
    await setup.run(Promise.all(kept), 2 * TTL_MS);
    return setup.clock.now - startMs;
  }
  return { setup, redlock, finish };
}

/** A gateway answers with an error, although Redis has run the command. */
const failedAfterRun: Fault = (_, execute) =>
  execute().then(() => Promise.reject(new Error("502 Bad Gateway")));

const failed: Fault = () => Promise.reject(new Error("500 Internal Server Error"));

/** A gateway answers with an error immediately, and passes the command on after `ms`. */
const failedAndLate =
  ({ clock }: TestSetup, ms: number): Fault =>
  (sent, execute) => {
    lateAndMute(clock, ms)(sent, execute);
    return failed(sent, execute);
  };

const work = () => "done";

const CALLS: Record<string, (redlock: Redlock) => Promise<unknown>> = {
  using: (redlock) => redlock.using("a", work),
  tryUsing: (redlock) => redlock.tryUsing("a", work),
  once: (redlock) => once(redlock, "a", { keepMs: 1_000 }, work),
  "a semaphore": (redlock) => new Semaphore(redlock, "a", 2).using(work),
  "a reader": (redlock) => new ReadWriteLock(redlock, "a").read.using(work),
  "a writer": (redlock) => new ReadWriteLock(redlock, "a").write.using(work),
  "a lock by owner": (redlock) =>
    tryAcquireOrExtendByOwner(redlock, "a", { owner: "tab", ttlMs: TTL_MS }),
  runScheduled: (redlock) => runScheduled(redlock, "a", "1", work),
};

describe.each(Object.entries(CALLS))("%s", (name, call) => {
  it.each(Object.entries({ failed, failedAfterRun, lost, mute }))(
    `after one bad request (%s) of ${name}, waitUntil waits for at most four timeouts`,
    async (_, fault) => {
      const { setup, redlock, finish } = startInvocation();
      setup.node(0).fault = first(1, fault);
      await setup.run(call(redlock).catch(() => {}));
      expect(await finish()).toBeLessThanOrEqual(4 * TIMEOUT_MS);
      // Results, runs and locks by owner outlast their calls.
      setup.node(0).memory.execute(["FLUSHALL"]);
    },
  );
});

it.each([500, 2_000, 2_900])(
  "waitUntil waits until a failed acquisition that arrives after %i ms is removed",
  async (lateMs) => {
    const { setup, redlock, finish } = startInvocation();
    setup.node(0).fault = first(1, failedAndLate(setup, lateMs));
    await setup.run(redlock.using("a", work));
    await setup.clock.advance(lateMs - setup.clock.now);
    expect(setup.keys()).toHaveLength(1);
    await finish();
    expect(setup.keys()).toEqual([]);
  },
);

it("a process that lives on removes a failed acquisition that arrives after waitUntil has resolved", async () => {
  const { setup, redlock, finish } = startInvocation();
  setup.node(0).fault = first(1, failedAndLate(setup, 20_000));
  await setup.run(redlock.using("a", work));
  await finish();
  await setup.clock.advance(20_000 - setup.clock.now);
  expect(setup.keys()).toHaveLength(1);
  await setup.clock.advance(20_000);
  expect(setup.keys()).toEqual([]);
});

it("waitUntil does not wait for the end of an outage after a call that got no lock", async () => {
  const { setup, redlock, finish } = startInvocation();
  setup.node(0).fault = failed;
  await setup.failure(redlock.using("a", work));
  expect(await finish()).toBeLessThanOrEqual(4 * TIMEOUT_MS);
});

it("waitUntil waits for the release of a held lock through an outage of a minute", async () => {
  const { setup, redlock, finish } = startInvocation();
  setup.node(0).fault = only("release", refused);
  setup.clock.after(60_000, () => {
    setup.node(0).fault = undefined;
  });
  await setup.run(redlock.using("a", work));
  expect(await finish()).toBeLessThan(TTL_MS / 2);
  expect(setup.keys()).toEqual([]);
});

it.each([
  { outageWaitMs: 0, outcome: "unreachable", keys: 1 },
  { outageWaitMs: 5_000, outcome: "released", keys: 0 },
])(
  "after a failed request, releaseByOwner with an outageWaitMs of $outageWaitMs leaves $keys keys when waitUntil resolves",
  async ({ outageWaitMs, outcome, keys }) => {
    const { setup, redlock, finish } = startInvocation();
    const options = { owner: "tab", ttlMs: TTL_MS };
    await setup.run(tryAcquireOrExtendByOwner(redlock, "a", options));
    // The first request only reads. Only a deletion is retried in the background.
    let requests = 0;
    setup.node(0).fault = (sent, execute) => (++requests === 2 ? failed(sent, execute) : execute());
    const releasing = releaseByOwner(redlock, "a", { ...options, outageWaitMs });
    expect(await setup.run(releasing)).toBe(outcome);
    await finish();
    expect(setup.keys()).toHaveLength(keys);
    await setup.clock.advance(TTL_MS + 1);
  },
);

it("waitUntil does not wait after a call that found the lock taken", async () => {
  const { setup, redlock, finish } = startInvocation();
  setup.occupy([0]);
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
  expect(await finish()).toBe(0);
});

it("the wait of waitUntil for the repetitions of an undo does not keep the process alive", async () => {
  let aliveUntilMs = 0;
  const { setup, redlock, finish } = startInvocation((clock) => ({
    monotonicMs: () => clock.monotonicMs(),
    wallMs: () => clock.wallMs(),
    after(ms, callback, isBackground) {
      const fire = () => {
        if (!isBackground) aliveUntilMs = clock.monotonicMs();
        callback();
      };
      return clock.after(ms, fire, isBackground);
    },
  }));
  setup.node(0).fault = first(1, failed);
  await setup.run(redlock.using("a", work));
  await finish();
  expect(aliveUntilMs).toBeLessThanOrEqual(TIMEOUT_MS);
});

it("close does not wait for the repetitions of an undo that waitUntil waits for", async () => {
  const { setup, redlock, finish } = startInvocation();
  setup.node(0).fault = first(1, failed);
  await setup.run(redlock.using("a", work));
  await setup.clock.advance(1.5 * TIMEOUT_MS);
  const closedMs = setup.clock.now;
  await setup.run(redlock.close());
  await finish();
  expect(setup.clock.now).toBe(closedMs);
});
