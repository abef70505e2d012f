import { type Lease, once, ReadWriteLock, Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { late } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const ROUND_TRIP_MS = 10;

/** One node that publishes no releases, so a waiter does not notice at once that a lock is free. */
function createDistantNode(): TestSetup {
  const setup = createSetup(1);
  setup.node(0).fault = late(setup.clock, ROUND_TRIP_MS);
  return setup;
}

const times = <Value>(count: number, call: () => Promise<Value>): Promise<Value[]> =>
  Promise.all(Array.from({ length: count }, call));

async function releaseAll(setup: TestSetup, leases: readonly Lease[]): Promise<void> {
  await setup.run(Promise.all(leases.map((lease) => lease.release())));
}

it.each([0, 1, 15])(
  "simultaneous calls with waitMs %i get the free permits after their process was refused once",
  async (waitMs) => {
    const setup = createDistantNode();
    const here = new Semaphore(setup.redlock(), "api", 10);
    const there = new Semaphore(setup.redlock(), "api", 10);
    const long = await setup.run(here.acquire());
    const others = await setup.run(times(9, () => there.acquire()));
    await setup.failure(here.acquire({ waitMs: 0 }));
    await releaseAll(setup, others);
    const leases = await setup.run(times(9, () => here.acquire({ waitMs })));
    await releaseAll(setup, [long, ...leases]);
  },
);

it.each([0, 1])(
  "simultaneous readers with waitMs %i get in after a writer that kept one out has given up",
  async (waitMs) => {
    const setup = createDistantNode();
    const { read } = new ReadWriteLock(setup.redlock(), "doc");
    const long = await setup.run(read.acquire());
    const writer = new ReadWriteLock(setup.redlock(), "doc").write.acquire({ waitMs: 200 });
    setup.watch(writer);
    await setup.clock.advance(100);
    await setup.failure(read.acquire({ waitMs: 0 }));
    await setup.failure(writer);
    await setup.clock.advance(100);
    const leases = await setup.run(times(8, () => read.acquire({ waitMs })));
    await releaseAll(setup, [long, ...leases]);
  },
);

it.each([1, 3, 20])(
  "a call with waitMs 0 gets a free one of %i permits while another task of its process pauses between attempts",
  async (permits) => {
    const setup = createDistantNode();
    const here = new Semaphore(setup.redlock(), "api", permits);
    const there = new Semaphore(setup.redlock(), "api", permits);
    const others = await setup.run(times(permits, () => there.acquire()));
    const waiter = here.acquire({ retryDelayMs: 5_000 });
    await setup.clock.advance(1_000);
    await releaseAll(setup, others);
    await setup.release(await setup.run(here.acquire({ waitMs: 0 })));
    await setup.release(await setup.run(waiter));
  },
);

it("a call with waitMs 0 sends nothing if its process holds all permits", async () => {
  const setup = createDistantNode();
  const semaphore = new Semaphore(setup.redlock(), "api", 3);
  const leases = await setup.run(times(3, () => semaphore.acquire()));
  const sent = setup.sent().length;
  const error = await setup.failure(semaphore.acquire({ waitMs: 0 }));
  expect(error).toMatchObject({ code: "RESOURCE_HELD" });
  expect(setup.sent()).toHaveLength(sent);
  await releaseAll(setup, leases);
});

/** A semaphore whose permits another process holds, and for which one task of this process has waited for a while. */
async function waitForFullSemaphore(permits: number, retryDelayMs: number) {
  const setup = createDistantNode();
  const there = new Semaphore(setup.redlock(), "api", permits, { ttlMs: 60_000 });
  const others = await setup.run(times(permits, () => there.acquire()));
  const semaphore = new Semaphore(setup.redlock(), "api", permits, { retryDelayMs });
  const waiter = semaphore.using({ waitMs: 60_000 }, () => {});
  await setup.clock.advance(1_000);
  const end = async (): Promise<void> => {
    await releaseAll(setup, others);
    await setup.run(waiter);
  };
  return { setup, semaphore, others, end };
}

it.each([
  ["each ask with a waitMs of 0", 0, 100],
  ["share one attempt if none was sent since they began", 20, 1],
])("100 calls that give up on a full semaphore %s", async (_, waitMs, commands) => {
  const { setup, semaphore, end } = await waitForFullSemaphore(3, 5_000);
  const sent = setup.sent().length;
  const errors = await setup.run(times(100, () => semaphore.acquire({ waitMs }).catch((e) => e)));
  expect(setup.sent().length - sent).toBe(commands);
  expect(new Set(errors).size).toBe(100);
  for (const error of errors)
    expect(error).toMatchObject({ code: "RESOURCE_HELD", votes: [{ outcome: "denied" }] });
  await end();
});

it("calls that keep giving up on a full semaphore cost about one attempt in 50 ms", async () => {
  const { setup, semaphore, end } = await waitForFullSemaphore(3, 100);
  const sent = setup.sent().length;
  const giveUp = (waitMs: number) => semaphore.acquire({ waitMs }).catch(() => {});
  await setup.run(Promise.all(Array.from({ length: 500 }, (_, index) => giveUp(1_000 + index))));
  expect(setup.sent().length - sent).toBeLessThan(15);
  await end();
});

it("a call gets a permit that was released after the first waiter of its process last asked during the call", async () => {
  const { setup, semaphore, others, end } = await waitForFullSemaphore(3, 5_000);
  const sent = setup.sent().length;
  const call = semaphore.acquire({ waitMs: 1_800 });
  await setup.clock.advance(1_600);
  expect(setup.sent().length).toBeGreaterThan(sent);
  await releaseAll(setup, others);
  await setup.release(await setup.run(call));
  await end();
});

it.each([3, 30])(
  "calls with a short waitMs get all of %i permits that were released after their process last asked",
  async (permits) => {
    const { setup, semaphore, others, end } = await waitForFullSemaphore(permits, 5_000);
    const calls = times(permits, () => semaphore.acquire({ waitMs: 50 }));
    await releaseAll(setup, others);
    await releaseAll(setup, await setup.run(calls));
    await end();
  },
);

it("calls that were refused together get the permits that are released just before their time is over", async () => {
  const setup = createDistantNode();
  const there = new Semaphore(setup.redlock(), "api", 5);
  const others = await setup.run(times(5, () => there.acquire()));
  const semaphore = new Semaphore(setup.redlock(), "api", 5, { retryDelayMs: 5_000 });
  const calls = times(5, () => semaphore.acquire({ waitMs: 200 }));
  await setup.clock.advance(150);
  await releaseAll(setup, others);
  await releaseAll(setup, await setup.run(calls));
});

it("calls that share their last attempt all learn in time that the node hangs", async () => {
  const { setup, semaphore, end } = await waitForFullSemaphore(3, 5_000);
  setup.node(0).memory.hang();
  const startMs = setup.clock.now;
  const options = { waitMs: 20, nodeTimeoutMs: 100 };
  const errors = await setup.run(times(10, () => semaphore.acquire(options).catch((e) => e)));
  expect(errors.map(({ code }) => code)).toEqual(Array(10).fill("QUORUM_UNREACHABLE"));
  expect(setup.clock.now - startMs).toBeLessThan(150);
  setup.node(0).memory.resume();
  await end();
});

it("a call goes on if the call whose last attempt it shares is aborted", async () => {
  const { setup, semaphore, others, end } = await waitForFullSemaphore(3, 5_000);
  const controller = new AbortController();
  const first = semaphore.acquire({ waitMs: 50, signal: controller.signal }).catch(() => "aborted");
  const second = semaphore.acquire({ waitMs: 50 });
  setup.clock.after(50 + ROUND_TRIP_MS / 2, () => controller.abort());
  await releaseAll(setup, others);
  await setup.release(await setup.run(second));
  expect(await first).toBe("aborted");
  await end();
});

it("a call that gives up does not take the calls that came with it out of the line", async () => {
  const setup = createDistantNode();
  const others = await setup.run(
    times(2, () => new Semaphore(setup.redlock(), "api", 2).acquire()),
  );
  const semaphore = new Semaphore(setup.redlock(), "api", 2, { retryDelayMs: 5_000 });
  const waiters = [semaphore.using(() => {}), semaphore.using(() => {})];
  await setup.failure(semaphore.acquire({ waitMs: 100 }));
  await setup.clock.advance(ROUND_TRIP_MS);
  expect((await setup.run(semaphore.inspect())).waiters).toBe(1);
  await releaseAll(setup, others);
  await setup.run(Promise.all(waiters));
});

it("a stream of calls with waitMs 0 does not keep a waiting task from asking for a permit", async () => {
  const setup = createDistantNode();
  const semaphore = new Semaphore(setup.redlock(), "api", 2);
  const own = await setup.run(semaphore.acquire());
  const other = await setup.run(new Semaphore(setup.redlock(), "api", 2).acquire());
  const stream = async (): Promise<void> => {
    for (let call = 0; call < 30; call++) {
      semaphore.acquire({ waitMs: 0 }).catch(() => {});
      await setup.clock.advance(ROUND_TRIP_MS / 3);
    }
  };
  await stream();
  const waiter = semaphore.acquire();
  await stream();
  expect((await setup.run(semaphore.inspect())).waiters).toBe(1);
  await releaseAll(setup, [own, other]);
  await setup.release(await setup.run(waiter));
});

it.each([0, 1])(
  "a call with waitMs %i gets a free lock while its process attempts in vain to get it together with another one",
  async (waitMs) => {
    const setup = createDistantNode();
    setup.occupy([0], 500, "other", "lock:b");
    const redlock = setup.redlock();
    const both = redlock.acquire(["a", "b"]);
    await setup.release(await setup.run(redlock.acquire("a", { waitMs })));
    await setup.release(await setup.run(both));
  },
);

it("of simultaneous calls with waitMs 0 for one lock only the first asks, so they cannot split the vote", async () => {
  const setup = createDistantNode();
  const redlock = setup.redlock();
  const first = redlock.acquire("a", { waitMs: 0 });
  await setup.run(times(5, () => redlock.acquire("a", { waitMs: 0 }).catch(() => {})));
  await setup.release(await setup.run(first));
  expect(setup.sent("acquire")).toHaveLength(1);
});

it("a call of once with waitMs 0 finds a result while another task of its process pauses between attempts", async () => {
  const setup = createSetup(1);
  const createClient = () =>
    new Redlock([setup.node(0).memory], { clock: setup.clock, wakeUp: false });
  const options = { keepMs: 1_000 };
  const work = () => new Promise((resolve) => setup.clock.after(500, () => resolve("value")));
  const runner = once(createClient(), "job", options, work);
  await setup.clock.advance(100);
  const redlock = createClient();
  const waiter = once(redlock, "job", options, work);
  await setup.run(runner);
  const result = await setup.run(once(redlock, "job", { ...options, waitMs: 0 }, work));
  expect(result).toEqual({ value: "value", ran: false });
  await setup.run(waiter);
  await setup.clock.advance(10_000);
});

it("of a burst of calls with waitMs 0 only as many ask as there are permits", async () => {
  const setup = createSetup(3);
  const semaphore = new Semaphore(setup.redlock(), "s", 2);
  const calls = Array.from({ length: 50 }, () =>
    semaphore.acquire({ waitMs: 0 }).catch(() => null),
  );
  const leases = (await setup.run(Promise.all(calls))).filter((lease) => lease !== null);
  expect(leases).toHaveLength(2);
  expect(setup.node(0).sent.length).toBeLessThanOrEqual(4);
  for (const lease of leases) await setup.release(lease);
});
