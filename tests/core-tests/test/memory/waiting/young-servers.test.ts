import {
  Election,
  extendByOwner,
  forget,
  once,
  ReadWriteLock,
  type Redlock,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import type { SendOptions } from "@redlatch/core/internal";
import { afterEach, describe, expect, it, vi } from "vitest";
import { findYoungError } from "../../../../../packages/connection/src/server-check/abstention.ts";
import { first, late, only, pause, refused, slowReply } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/**
 * Lets a node's scripts abstain until `untilMs`, as on a server that has just started.
 *
 * @param longestMs - The most that the server says it lacks.
 */
function startNode(setup: TestSetup, index: number, untilMs: number, longestMs = Infinity): void {
  const node = setup.node(index);
  const send = node.send.bind(node);
  node.send = async (command, options: SendOptions) => {
    const leftMs = Math.min(Math.ceil(untilMs - setup.clock.monotonicMs()), longestMs);
    const check = options.serverCheck;
    if (leftMs <= 0 || !check?.pauseMs || check.report) return send(command, options);
    return send([...command, "abstains", "1"], options).catch((error) => {
      if (!error.message.includes("ABSTAINS")) throw error;
      throw findYoungError(new Error(`ABSTAINS for ${leftMs} ms after its start`), check);
    });
  };
}

/** One node for each time at which its server is old enough. */
function startNodes(...untilMs: number[]): TestSetup {
  const setup = createSetup(untilMs.length);
  for (const [index, ms] of untilMs.entries()) startNode(setup, index, ms);
  return setup;
}

function flush({ nodes }: TestSetup): void {
  for (const { memory } of nodes) memory.execute(["FLUSHALL"]);
}

const KEEP = { keepMs: 60_000 };
const NO_WAIT = { waitMs: 0 };
const ANN = { owner: "ann", ttlMs: 5_000 };

const CALLS: Record<string, (redlock: Redlock, work: () => void) => Promise<unknown>> = {
  using: (redlock, work) => redlock.using("a", work),
  "using with waitMs: 0": (redlock, work) => redlock.using("a", NO_WAIT, work),
  "using with a short waitMs": (redlock, work) => redlock.using("a", { waitMs: 50 }, work),
  "using with a short ttlMs": (redlock, work) => redlock.using("a", { ttlMs: 100 }, work),
  "using with two resources": (redlock, work) => redlock.using(["a", "b"], NO_WAIT, work),
  "using with fencing": (redlock, work) => redlock.using("a", { fencing: true }, work),
  tryUsing: (redlock, work) => redlock.tryUsing("a", work),
  "tryUsing with a short minHoldMs": (redlock, work) =>
    redlock.tryUsing("a", { minHoldMs: 200 }, work),
  "tryUsing with a short outageWaitMs": (redlock, work) =>
    redlock.tryUsing("a", { outageWaitMs: 100 }, work),
  runScheduled: (redlock, work) => runScheduled(redlock, "a", "monday", work),
  "a try of a semaphore": (redlock, work) => new Semaphore(redlock, "a", 3).tryUsing(work),
  "a try of a reader": (redlock, work) => new ReadWriteLock(redlock, "a").read.tryUsing(work),
  "a try of a writer": (redlock, work) => new ReadWriteLock(redlock, "a").write.tryUsing(work),
  "once with waitMs: 0": (redlock, work) => once(redlock, "a", { ...KEEP, ...NO_WAIT }, work),
  "an election": (redlock, work) => new Election(redlock, "a").run(work, { once: true }),
  "a lock by owner": (redlock, work) => tryAcquireOrExtendByOwner(redlock, "a", ANN).then(work),
};

afterEach(() => vi.restoreAllMocks());

describe.each([[[1_400]], [[400, 1_400, 2_400]], [[1_400, 1_400, 0]]])(
  "servers that are old enough after %j ms",
  (untilMs) => {
    it.each(Object.entries(CALLS))(
      "%s gets its lock as soon as a majority is old enough, and reports nothing before",
      async (_, call) => {
        const warn = vi.spyOn(console, "warn");
        const setup = startNodes(...untilMs);
        const redlock = setup.redlock();
        const events = ["nodeFailed", "nodeRecovered", "waiting", "refused"] as const;
        const reports = events.map((name) => heard(redlock, name));
        const attempts = heard(redlock, "attempt");
        const acquired = heard(redlock, "acquired");
        let workedMs = 0;
        await setup.run(
          call(redlock, () => {
            workedMs = setup.clock.monotonicMs();
          }),
        );
        expect(workedMs).toBe(1_400);
        expect(reports.flat()).toEqual([]);
        expect(attempts.filter(({ verdict }) => verdict === "lost")).toEqual([]);
        expect(acquired[0]).toMatchObject({ attempts: 1, waitedMs: 1_400 });
        expect(warn).not.toHaveBeenCalled();
        flush(setup);
      },
    );
  },
);

it("a holder that puts its key back during the delay keeps a new process out", async () => {
  const setup = startNodes(1_000);
  const trying = setup.redlock().tryAcquire("a");
  await setup.clock.advance(300);
  setup.occupy([0]);
  expect(await setup.run(trying)).toBeNull();
});

it.each([1, 3])("%i young servers that name a holder refuse a try immediately", async (nodes) => {
  const setup = startNodes(...Array(nodes).fill(1_000));
  setup.occupy(nodes === 1 ? [0] : [1, 2]);
  expect(await setup.run(setup.redlock().tryAcquire("a"))).toBeNull();
  expect(setup.clock.monotonicMs()).toBe(0);
});

it("an attempt that two servers deny is reported, although a young server has answered first", async () => {
  const setup = startNodes(1_000, 0, 0);
  setup.occupy([1, 2]);
  setup.node(1).fault = slowReply(setup.clock, 5);
  setup.node(2).fault = slowReply(setup.clock, 10);
  const redlock = setup.redlock();
  const attempts = heard(redlock, "attempt");
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
  expect(attempts).toMatchObject([{ verdict: "lost" }]);
});

it("a try beside a stale key waits for a young server that is also slow", async () => {
  const setup = startNodes(0, 0, 1_000);
  setup.occupy([0]);
  setup.node(2).fault = late(setup.clock, 50);
  await setup.release(await setup.run(setup.redlock().tryAcquire("a")));
  await setup.clock.advance(100);
});

it("a try has its outageWaitMs after the delay", async () => {
  const setup = startNodes(1_400);
  const trying = setup.redlock().tryAcquire("a", { outageWaitMs: 1_000 });
  await setup.clock.advance(1_000);
  setup.node(0).fault = only("acquire", first(1, refused));
  await setup.release(await setup.run(trying));
});

it("a try does not wait for a young server if the others are down", async () => {
  const setup = startNodes(1_000, 0, 0);
  for (const index of [1, 2]) setup.node(index).fault = only("acquire", refused);
  expect(await setup.failure(setup.redlock().tryAcquire("a"))).toMatchObject({ reason: "outage" });
  expect(setup.clock.monotonicMs()).toBe(0);
});

it.each<[string, (setup: TestSetup) => void]>([
  ["is down", (setup) => Object.assign(setup.node(1), { fault: only("acquire", refused) })],
  ["has a stale key", (setup) => setup.occupy([1])],
])("a try waits for a young server if another one %s", async (_, prepare) => {
  const setup = startNodes(1_000, 0, 0);
  prepare(setup);
  await setup.release(await setup.run(setup.redlock().tryAcquire("a")));
  expect(setup.clock.monotonicMs()).toBe(1_000);
});

it.each([0, 20])(
  "a young minority that answers after %i ms delays nothing, and gets the keys of the lease",
  async (replyMs) => {
    const setup = startNodes(0, 0, 1_000);
    const { send } = setup.node(2);
    if (replyMs > 0)
      setup.node(2).send = (...args) => send(...args).finally(() => pause(setup.clock, replyMs));
    const lease = await setup.run(setup.redlock({ onNodeListMismatch: "ignore" }).acquire("a"));
    expect(setup.clock.monotonicMs()).toBe(0);
    await setup.clock.advance(100);
    expect(setup.values()).toEqual(Array(3).fill(lease.token));
    await setup.release(lease);
    await setup.clock.advance(100);
  },
);

it("extensions, restore, and the hits, stores and forget of once do not wait for a young server", async () => {
  const setup = createSetup(1);
  const earlier = setup.redlock();
  const handle = (await setup.run(earlier.acquire("handed-over"))).handOver();
  await setup.run(tryAcquireOrExtendByOwner(earlier, "owned", ANN));
  await setup.run(once(earlier, "a", KEEP, async () => startNode(setup, 0, 1_000)));

  const redlock = setup.redlock();
  const lease = await setup.run(redlock.restore(handle));
  await setup.run(lease.extend());
  expect(await setup.run(extendByOwner(redlock, "owned", ANN))).toBe(true);
  expect(await setup.run(tryAcquireOrExtendByOwner(redlock, "owned", ANN))).toBe(true);
  expect(await setup.run(once(redlock, "a", KEEP, () => {}))).toMatchObject({ ran: false });
  await setup.run(forget(redlock, "a"));
  expect(setup.clock.monotonicMs()).toBe(0);
  await setup.release(lease);
  flush(setup);
});

it("calls in the local queue do not count the delay against their waitMs", async () => {
  const setup = startNodes(1_400);
  const redlock = setup.redlock({ waitMs: 100 });
  const call = () => redlock.using("a", () => pause(setup.clock, 30));
  const calls = [call(), call()];
  await setup.clock.advance(700);
  await setup.run(Promise.all([...calls, call()]));
  expect(setup.clock.monotonicMs()).toBe(1_490);
});

it("a call has its waitMs after the delay, and a later call has no more than that", async () => {
  const setup = startNodes(1_400);
  const redlock = setup.redlock({ waitMs: 100 });
  const delayed = setup.failure(redlock.acquire("a"));
  setup.clock.after(300, () => setup.occupy([0]));
  expect(await delayed).toMatchObject({ code: "RESOURCE_HELD" });
  expect(setup.clock.monotonicMs()).toBe(1_500);
  await setup.failure(redlock.acquire("a"));
  expect(setup.clock.monotonicMs()).toBe(1_600);
});

it("concurrent calls with waitMs: 0 all get a permit if there is room", async () => {
  const setup = startNodes(1_400);
  const semaphore = new Semaphore(setup.redlock(), "a", 3);
  const calls = [1, 2, 3].map((id) => semaphore.using(NO_WAIT, () => id));
  expect(await setup.run(Promise.all(calls))).toEqual([1, 2, 3]);
});

it("of two tries that overlap in the delay, exactly one runs", async () => {
  const setup = startNodes(1_400, 1_400, 400);
  const call = () => setup.redlock().tryUsing("a", () => pause(setup.clock, 50));
  const earlier = call();
  await setup.clock.advance(700);
  const results = await setup.run(Promise.all([earlier, call()]));
  expect(results.filter(({ ran }) => ran)).toHaveLength(1);
});

it("a try still outlasts a stall after the delay", async () => {
  const setup = startNodes(1_400);
  const trying = setup.redlock().tryAcquire("a");
  await setup.clock.advance(1_000);
  setup.node(0).fault = only("acquire", late(setup.clock, 1_500));
  await setup.release(await setup.run(trying));
});

it("a signal ends the delay, and the rest of it adds nothing to a later waitMs", async () => {
  const setup = startNodes(1_400);
  const redlock = setup.redlock();
  const controller = new AbortController();
  setup.clock.after(200, () => controller.abort("late"));
  expect(await setup.failure(redlock.tryAcquire("a", { signal: controller.signal }))).toBe("late");
  setup.occupy([0]);
  await setup.failure(redlock.acquire("a", { waitMs: 100 }));
  expect(setup.clock.monotonicMs()).toBe(300);
});

it("close ends the delay", async () => {
  const setup = startNodes(1_400);
  const redlock = setup.redlock();
  setup.clock.after(200, () => redlock.close());
  expect(await setup.failure(redlock.tryAcquire("a"))).toMatchObject({ code: "CLOSED" });
  expect(setup.clock.monotonicMs()).toBe(200);
});

describe("a server that never gets old", () => {
  function startForever(): TestSetup {
    const setup = createSetup(1);
    startNode(setup, 0, Infinity, 1_400);
    return setup;
  }

  it("a server that never gets old is an outage for a try after 6 seconds", async () => {
    const setup = startForever();
    const redlock = setup.redlock();
    const failed = heard(redlock, "nodeFailed");
    expect(await setup.failure(redlock.tryAcquire("a"))).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      reason: "outage",
      message: expect.stringContaining("it keeps restarting or its clock stands still"),
    });
    expect(setup.clock.monotonicMs()).toBe(6_000);
    expect(failed).toHaveLength(1);
  });

  it("a server that never gets old is also an outage if the clock stands still", async () => {
    const setup = createSetup(1);
    startNode(setup, 0, Infinity, 2_000);
    const clock = {
      monotonicMs: () => 0,
      wallMs: () => 0,
      after: setup.clock.after.bind(setup.clock),
    };
    const trying = setup.redlock({ clock }).tryAcquire("a");
    expect(await setup.failure(trying)).toMatchObject({ reason: "outage" });
    expect(setup.clock.monotonicMs()).toBe(6_000);
  });

  it("a server that never gets old adds 6 seconds to a waitMs, however many other calls it delays", async () => {
    const setup = startForever();
    const redlock = setup.redlock({ waitMs: 1_000 });
    for (let index = 0; index < 8; index++)
      setup.clock.after(index * 1_000, () => redlock.tryAcquire(`b${index}`).catch(() => {}));
    const calls = [1, 2, 3].map(() => redlock.acquire("a").catch(({ reason }) => reason));
    expect(await setup.run(Promise.all(calls))).toEqual(Array(3).fill("outage"));
    expect(setup.clock.monotonicMs()).toBe(7_000);
    await setup.clock.advance(10_000);
  });
});
