import {
  CounterElection,
  Election,
  type Lease,
  once,
  ReadWriteLock,
  type Redlock,
  type RedlockEvents,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { first, lost, only, refused, slowReply } from "../../recording-node.ts";
import { heard } from "../../test-setup.ts";
import { CheckedSetup } from "./checked-setup.ts";

type Work = (lease: Lease) => Promise<void>;

const KINDS: Record<string, (redlock: Redlock, work: Work) => Promise<unknown>> = {
  "a lock": (redlock, work) => redlock.using("a", { waitMs: 0 }, work),
  "a fenced lock of two resources": (redlock, work) =>
    redlock.using(["a", "b"], { waitMs: 0, fencing: true }, work),
  "a permit": (redlock, work) => new Semaphore(redlock, "a", 1).using({ waitMs: 0 }, work),
  "two permits": (redlock, work) =>
    new Semaphore(redlock, "a", 3).using({ waitMs: 0, weight: 2 }, work),
  "a writer": (redlock, work) => new ReadWriteLock(redlock, "a").write.using({ waitMs: 0 }, work),
};

it.each(Object.entries(KINDS))(
  "%s is lost in a restart, but keeps others out until its work returns",
  async (_, call) => {
    const setup = new CheckedSetup();
    const { lease, finish } = await setup.startCall((work) => call(setup.redlock(), work));
    const rival = () => call(setup.redlock(), async () => {});
    await setup.restart();
    expect(lease.signal.aborted).toBe(true);
    await setup.clock.advance(60_000);
    expect(await setup.failure(rival())).toMatchObject({ code: "RESOURCE_HELD" });
    expect(lease.isHeld()).toBe(false);
    expect(await finish()).toBe("LEASE_LOST");
    await setup.run(rival());
  },
);

it("each reader comes back, and keeps writers out until its work returns", async () => {
  const setup = new CheckedSetup();
  const read = (work: Work) => new ReadWriteLock(setup.redlock(), "a").read.using(work);
  const readers = [await setup.startCall(read), await setup.startCall(read)];
  await setup.restart();
  for (const { finish } of readers) {
    await setup.clock.advance(30_000);
    expect(await setup.redlock().tryAcquire("a")).toBeNull();
    expect(await finish()).toBe("LEASE_LOST");
  }
  expect(setup.values()).toEqual([null]);
});

it("a caller of once waits for the work that has lost its lock in a restart, and gets its result", async () => {
  const setup = new CheckedSetup();
  const options = { keepMs: 1_000, waitMs: 60_000 };
  const { finish } = await setup.startCall((work) =>
    once(setup.redlock(), "a", options, (lease) => work(lease).then(() => "first")),
  );
  await setup.restart();
  const second = setup.watch(once(setup.redlock(), "a", options, () => "second"));
  await setup.clock.advance(30_000);
  expect(await finish()).toBe("resolved");
  await setup.clock.advance(30_000);
  expect(second.value).toMatchObject({ value: "first" });
});

it("the lock of a scheduled job comes back, but not the key of its run", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startCall((work) =>
    runScheduled(setup.redlock(), "a", "1", work),
  );
  await setup.restart();
  expect(setup.keys()).toEqual([`node-1 lock:a=${lease.token}`]);
  await finish();
});

it("locks by owner and handles in transit do not come back", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  await tryAcquireOrExtendByOwner(redlock, "a", { owner: "me", ttlMs: 5_000 });
  (await redlock.acquire("b")).handOver();
  await setup.restart();
  expect(setup.keys()).toEqual([]);
});

it("the leader of a CounterElection does not listen for restarts", async () => {
  const setup = new CheckedSetup();
  const election = new CounterElection(setup.node(0), "a", { clock: setup.clock });
  const counts: number[] = [];
  await setup.run(election.run(() => void counts.push(setup.listenerCount), { once: true }));
  expect(counts).toEqual([0]);
  // Its counter never expires.
  setup.node(0).memory.flush();
});

it("the keys of a deposed leader that hangs stay until the deadline of its lease", async () => {
  const setup = new CheckedSetup();
  const election = new Election(setup.redlock(), "a", { leaseMs: 9_000, renewDeadlineMs: 6_000 });
  const { finish } = await setup.startCall((work) =>
    election.run((leadership) => work(leadership as never), { once: true }),
  );
  await setup.restart();
  await setup.clock.advance(8_000);
  expect(setup.values()).not.toEqual([null]);
  await setup.clock.advance(1_000);
  expect(setup.values()).toEqual([null]);
  expect(await finish()).toBe("LEASE_LOST");
});

it("the keys of a lost lease from acquire stay until the deadline that it had", async () => {
  const setup = new CheckedSetup();
  const lease = await setup.redlock({ onLost: "return" }).acquire("a");
  await setup.clock.advance(4_000);
  await setup.restart();
  await setup.clock.advance(lease.deadline - setup.clock.wallMs() - 5);
  expect(setup.values()).toEqual([lease.token]);
  await setup.clock.advance(10);
  expect(setup.values()).toEqual([null]);
});

it.each([
  { limit: "autoExtend: false", options: { autoExtend: false }, lastMs: 10_000 },
  { limit: "maxHoldMs", options: { maxHoldMs: 20_000 }, lastMs: 30_000 },
])("keys that have come back expire under hung work with $limit", async ({ options, lastMs }) => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork(options);
  await setup.restart();
  await setup.clock.advance(lastMs - 4_000);
  expect(setup.values()).toEqual([lease.token]);
  await setup.clock.advance(3_950);
  expect([setup.values(), setup.listenerCount]).toEqual([[null], 0]);
  await setup.restart();
  expect(setup.values()).toEqual([null]);
  await finish();
});

it("keys that have come back are renewed while close waits, and expire after it", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const { lease, finish } = await setup.startWork({}, redlock);
  await setup.restart();
  await setup.run(redlock.close({ graceMs: 20_000 }));
  expect(setup.values()).toEqual([lease.token]);
  await setup.clock.advance(10_001);
  expect(setup.values()).toEqual([null]);
  await finish();
});

it("keys that have come back stay for minHoldMs", async () => {
  const setup = new CheckedSetup();
  const { finish } = await setup.startWork({ minHoldMs: 30_000 });
  await setup.restart();
  await finish();
  expect(setup.ttlMs).toBe(30_000 - setup.clock.monotonicMs());
  await setup.clock.advance(30_000);
});

it.each([1, 3])(
  "on %i servers, minHoldMs also holds if the work stops at its signal",
  async (count) => {
    const setup = new CheckedSetup(count);
    const work = ({ signal }: Lease) =>
      new Promise((resolve) => signal.addEventListener("abort", resolve));
    const call = setup.watch(setup.redlock().tryUsing("a", { minHoldMs: 60_000 }, work));
    await setup.clock.advance(10);
    for (const node of setup.nodes) node.fault = slowReply(setup.clock, 200);
    await Promise.all([...setup.nodes.keys()].map((index) => setup.restart(index)));
    await setup.clock.advance(2_000);
    expect(call.error).toMatchObject({ code: "LEASE_LOST" });
    expect(setup.values()).toEqual(Array(count).fill("t1"));
    expect(setup.ttlMs).toBeGreaterThan(57_000);
    expect(setup.listenerCount).toBe(0);
    await setup.clock.advance(60_000);
  },
);

it("minHoldMs does not bring back a deleted key if the work stops at its signal", async () => {
  const setup = new CheckedSetup();
  const work = ({ signal }: Lease) =>
    new Promise((resolve) => signal.addEventListener("abort", resolve));
  const call = setup.redlock().tryUsing("a", { minHoldMs: 60_000 }, work);
  await setup.clock.advance(10);
  setup.delete(0);
  expect(await setup.failure(call)).toMatchObject({ code: "LEASE_LOST" });
  expect(setup.values()).toEqual([null]);
});

it.each(["before", "during"])(
  "a draining close waits for the release of a lease whose keys came back %s it",
  async (when) => {
    const setup = new CheckedSetup();
    const redlock = setup.redlock();
    const lease = await redlock.acquire("a", { ttlMs: 600_000 });
    if (when === "before") await setup.restart();
    const closing = setup.watch(redlock.close({ drain: true }));
    if (when === "during") await setup.restart();
    await setup.clock.advance(1_000);
    expect([closing.state, setup.values()]).toEqual(["pending", [lease.token]]);
    lease.release();
    await setup.clock.settle();
    expect([closing.state, setup.values()]).toEqual(["resolved", [null]]);
  },
);

it("a draining close does not wait for a lost lease whose keys were deleted", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const lease = await redlock.acquire("a");
  setup.delete(0);
  await expect(lease.extend()).rejects.toMatchObject({ code: "LEASE_LOST" });
  await setup.run(redlock.close({ drain: true }), 1);
});

it("the release of a lost lease from acquire deletes its keys, whatever its minHoldMs", async () => {
  const setup = new CheckedSetup();
  const lease = await setup.redlock().acquire("a", { minHoldMs: 60_000 });
  await setup.restart();
  expect(setup.values()).toEqual([lease.token]);
  await setup.release(lease);
  expect(setup.values()).toEqual([null]);
});

it("close right after a loss without a restart still releases the remaining keys", async () => {
  const setup = new CheckedSetup(3);
  const redlock = setup.redlock();
  const lease = await redlock.acquire("a", { ttlMs: 3_600_000 });
  setup.delete(0, 1);
  setup.node(2).fault = only("extend", slowReply(setup.clock, 40));
  await expect(lease.extend()).rejects.toMatchObject({ code: "LEASE_LOST" });
  await setup.run(redlock.close());
  expect(setup.values()).toEqual([null, null, null]);
});

it("work with a long TTL finds a hidden restart within a second of a long outage", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork({ ttlMs: 60_000 });
  setup.cutOff();
  await setup.clock.advance(100_000);
  await setup.restart(0, { isHidden: true });
  await setup.clock.advance(1_000);
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it("a call that a lost lease of its own Redlock blocks is told to release that", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock({ waitMs: 0 });
  const lease = await redlock.acquire("a");
  await setup.restart();
  await expect(redlock.acquire("a")).rejects.toThrow(/by a lost lease of this Redlock.*release/);
  await expect(setup.redlock().acquire("a", { waitMs: 0 })).rejects.toThrow(
    /unless its holder extends it\)$/,
  );
  await setup.release(lease);
  await setup.release(await redlock.acquire("a"));
});

it("in a long outage, only some of many lost keys ask the node, and all come back after it", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const working = new Promise<void>((resolve) => setup.clock.after(30_000, resolve));
  const names = Array.from({ length: 500 }, (_, index) => `${index}`);
  const calls = names.map((name) => redlock.using(name, () => working).catch(() => {}));
  await setup.clock.advance(10);
  setup.node(0).fault = refused;
  await setup.clock.advance(15_000);
  const before = setup.sent().length;
  await setup.clock.advance(5_000);
  expect((setup.sent().length - before) / 5).toSatisfy((rate) => rate > 50 && rate < 150);
  setup.node(0).fault = undefined;
  await setup.restart();
  expect(setup.keys()).toHaveLength(names.length);
  await setup.run(Promise.all(calls));
});

it("keys are put back again and again while a replaced server fails every extension", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  setup.cutOff();
  await setup.clock.advance(15_000);
  setup.node(0).fault = refused;
  await setup.restart();
  setup.node(0).fault = only("extend", refused);
  await setup.clock.advance(1_000);
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it("with keepLostKeys, keys that have come back expire after the work", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork({ keepLostKeys: true });
  await setup.restart();
  await finish();
  expect([setup.values(), setup.listenerCount]).toEqual([[lease.token], 0]);
  await setup.clock.advance(10_000);
  expect(setup.values()).toEqual([null]);
});

it.each([{ isHidden: false }, { isHidden: true }])(
  "the keys come back after outages that outlast the lease (isHidden: $isHidden)",
  async (restart) => {
    const setup = new CheckedSetup();
    const { lease, finish } = await setup.startWork();
    for (let outage = 0; outage < 2; outage++) {
      setup.cutOff();
      await setup.clock.advance(60_000);
      await setup.restart(0, restart);
      if (restart.isHidden) await setup.clock.advance(1_000);
      expect(setup.values()).toEqual([lease.token]);
      await setup.clock.advance(20_000);
      expect(setup.values()).toEqual([lease.token]);
    }
    expect(await finish()).toBe("LEASE_LOST");
  },
);

it("a key that has just outlived its expired lease through a restart is renewed", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  setup.cutOff();
  await setup.clock.advance(9_920);
  expect(lease.isHeld()).toBe(false);
  await setup.restart(0, { keepsData: true });
  await setup.clock.advance(20_000);
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it("the keys do not come back after a partition, nor at a later restart", async () => {
  const setup = new CheckedSetup();
  const { finish } = await setup.startWork();
  setup.cutOff();
  await setup.clock.advance(20_000);
  setup.reconnect();
  await setup.clock.advance(1_000);
  await setup.restart();
  expect([setup.values(), setup.listenerCount]).toEqual([[null], 0]);
  await finish();
});

it("the keys come back at once after a second restart", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  await setup.restart();
  await setup.clock.advance(1_000);
  await setup.restart();
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it("a holder takes nothing from one that has got the lock first", async () => {
  const setup = new CheckedSetup();
  const { finish } = await setup.startWork();
  await setup.restart(0, { isHidden: true });
  setup.occupy([0], 8_000);
  await setup.clock.advance(7_000);
  expect(setup.values()).toEqual(["other"]);
  await finish();
  expect([setup.values(), setup.listenerCount]).toEqual([["other"], 0]);
});

it.each([1, 3])(
  "on %i servers, the keys come back once when one that has got the lock first has left",
  async (count) => {
    const setup = new CheckedSetup(count);
    const all = setup.nodes.map((_, index) => index);
    const { lease, finish } = await setup.startWork();
    for (const index of all) await setup.restart(index, { isHidden: true });
    setup.occupy(all, 20_000);
    await setup.clock.advance(21_100);
    expect(setup.values()).toEqual(all.map(() => lease.token));
    setup.delete(...all);
    await setup.clock.advance(10_000);
    expect([setup.values(), setup.listenerCount]).toEqual([all.map(() => null), 0]);
    await finish();
  },
);

it("the keys of a lease from acquire wait for another holder only until the deadline", async () => {
  const setup = new CheckedSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  await setup.restart(0, { isHidden: true });
  setup.occupy([0], 11_000);
  await setup.clock.advance(10_000);
  expect([lease.isHeld(), setup.listenerCount]).toEqual([false, 0]);
  await setup.clock.advance(3_000);
  expect(setup.values()).toEqual([null]);
});

it("a repair that has failed is repeated", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  setup.node(0).fault = only("acquire", first(2, refused));
  await setup.restart();
  await setup.clock.advance(1_000);
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it.each([
  { when: "before any restart", restarts: [] },
  { when: "after a restart that lost nothing", restarts: [{ keepsData: true }] },
  { when: "after it has come back", restarts: [{}] },
])("a key that is deleted $when stays deleted, also at a later restart", async ({ restarts }) => {
  const setup = new CheckedSetup();
  const { finish } = await setup.startWork();
  for (const restart of restarts) await setup.restart(0, restart);
  setup.delete(0);
  await setup.clock.advance(3_400);
  expect(setup.values()).toEqual([null]);
  await setup.restart();
  expect([setup.values(), setup.listenerCount]).toEqual([[null], 0]);
  await finish();
});

it.each([0, 150])(
  "forceRelease in the holder's process lasts, %i ms after a restart",
  async (ms) => {
    const setup = new CheckedSetup();
    const redlock = setup.redlock();
    const { finish } = await setup.startWork({}, redlock);
    setup.node(0).fault = only("extend", slowReply(setup.clock, 150));
    await setup.restart();
    await setup.clock.advance(ms);
    await setup.run(redlock.forceRelease("a"));
    await setup.clock.advance(1_000);
    expect(setup.values()).toEqual([null]);
    await finish();
  },
);

// This is a limit that the JSDoc of `forceRelease` states.
it.each([
  { holder: "has not noticed", delayMs: 100, keys: [expect.any(String)] },
  { holder: "has noticed", delayMs: 5_000, keys: [null] },
])(
  "a lock that another process released by force comes back at a restart only if its holder is unaware: it $holder",
  async ({ delayMs, keys }) => {
    const setup = new CheckedSetup();
    const { finish } = await setup.startWork({ ttlMs: 10_000 });
    expect(await setup.run(setup.redlock().forceRelease("a"))).toBe("released");
    await setup.clock.advance(delayMs);
    await setup.restart();
    await setup.clock.advance(1_000);
    expect(setup.values()).toEqual(keys);
    await finish();
  },
);

it("work that returns before the reading arrives leaves no key", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  setup.node(0).fault = only("extend", slowReply(setup.clock, 40));
  await setup.restart();
  expect([lease.isHeld(), setup.values()]).toEqual([false, [null]]);
  await finish();
  await setup.clock.advance(1_000);
  expect(setup.values()).toEqual([null]);
});

it("on three servers, the keys come back if the restart of one has cost the majority", async () => {
  const setup = new CheckedSetup(3);
  setup.occupy([2], 20);
  const { lease, finish } = await setup.startWork();
  await setup.clock.advance(100);
  await setup.restart();
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(30_000);
  expect(setup.values()).toEqual([lease.token, lease.token, lease.token]);
  await finish();
});

it("on three servers, two that have restarted get the keys without waiting for one that hangs", async () => {
  const setup = new CheckedSetup(3);
  const { lease, finish } = await setup.startWork();
  setup.node(2).fault = lost;
  await setup.restart(0, { isHidden: true });
  await setup.restart(1);
  expect(setup.values()).toEqual([lease.token, lease.token, lease.token]);
  setup.node(2).fault = undefined;
  await finish();
});

it("on three servers, the restart of one does not bring back a lock that was deleted on all", async () => {
  const setup = new CheckedSetup(3);
  const { finish } = await setup.startWork();
  setup.delete(0, 1, 2);
  await setup.restart();
  expect(setup.values()).toEqual([null, null, null]);
  await finish();
});

it("the events show one acquisition, one loss and an expired release", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const names: (keyof RedlockEvents)[] = ["attempt", "acquired", "extended", "lost", "released"];
  const events = names.map((name) => heard(redlock, name));
  const { finish } = await setup.startWork({}, redlock);
  for (let count = 0; count < 2; count++) {
    await setup.restart();
    await setup.clock.advance(20_000);
  }
  await finish();
  expect(events.map(({ length }) => length)).toEqual([1, 1, 0, 1, 1]);
  expect(events.at(-1)).toMatchObject([{ outcome: "expired" }]);
});
