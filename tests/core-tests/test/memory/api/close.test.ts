import { type CloseOptions, type Lease, RedlockClosedError } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createLock, KINDS } from "../deployment.ts";
import { afterMicrotasks } from "../microtasks.ts";
import { type Fault, first, late, lost, only } from "../recording-node.ts";
import { suspecting } from "../suspicion.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";
import type { Watched } from "../watched.ts";

const pause = (setup: TestSetup, ms: number) =>
  new Promise<void>((resolve) => void setup.clock.after(ms, resolve));

const setupFailure = (options: CloseOptions) => {
  const setup = createSetup();
  return setup.failure(setup.redlock().close(options));
};

it("close of an idle Redlock resolves at once and leaves no timer", async () => {
  const setup = createSetup();
  await setup.run(setup.redlock().close());
  expect(setup.clock.now).toBe(0);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close rejects calls that wait in the queue, in a pause or for a command", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 60_000);
  const redlock = setup.redlock();
  const paused = setup.watch(redlock.acquire("a"));
  const inLine = setup.watch(redlock.acquire("a"));
  await setup.clock.settle();
  for (const node of setup.nodes) node.fault = only("acquire", lost);
  const commanding = setup.watch(redlock.acquire("b"));
  const trying = setup.watch(redlock.tryAcquire("c"));
  const working = setup.watch(redlock.using("d", () => 1));
  await setup.clock.advance(10);
  const closed = setup.watch(redlock.close());
  await setup.clock.settle();
  for (const seen of [paused, inLine, commanding, trying, working]) {
    expect(seen.error).toBeInstanceOf(RedlockClosedError);
    expect(seen).toMatchObject({ atMs: 10, error: { code: "CLOSED" } });
  }
  await setup.clock.advance(1_000);
  expect(closed.state).toBe("resolved");
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close resolves only after the nodes have undone an acquisition that it ended", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = late(setup.clock, 10);
  const redlock = setup.redlock();
  const ended = setup.watch(redlock.acquire("a"));
  await setup.clock.advance(5);
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(9);
  expect(ended.error).toBeInstanceOf(RedlockClosedError);
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  expect(closed.state).toBe("pending");
  await setup.clock.advance(1);
  expect(closed).toMatchObject({ state: "resolved", atMs: 15 });
  expect(setup.values()).toEqual([null, null, null]);
});

it("close by a listener of the winning attempt rejects the acquisition and releases the keys", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  let closed = setup.watch(Promise.resolve());
  redlock.on("attempt", ({ verdict }) => {
    if (verdict === "won") closed = setup.watch(redlock.close());
  });
  const error = await setup.failure(redlock.acquire("a"));
  expect(error).toBeInstanceOf(RedlockClosedError);
  await setup.clock.settle();
  expect(closed).toMatchObject({ state: "resolved", atMs: 0 });
  expect(setup.keys()).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close at any moment before a restored lease is reported rejects the restore", async () => {
  const told: boolean[] = [];
  for (let count = 0; count < 30; count++) {
    const setup = createSetup(3);
    const handle = (await setup.run(setup.redlock().acquire("a"))).handOver();
    const redlock = setup.redlock();
    const acquired = heard(redlock, "acquired");
    // The second of three answers decides; the closing comes ever later after it.
    const decide: Fault = async (sent, execute) => {
      const reply = await late(setup.clock, 10)(sent, execute);
      afterMicrotasks(count, () => {
        told.push(acquired.length > 0);
        setup.watch(redlock.close());
      });
      return reply;
    };
    setup.node(1).fault = only("restore", first(1, decide));
    setup.node(2).fault = only("restore", lost);
    const seen = setup.watch(redlock.restore(handle));
    await setup.clock.advance(10);
    if (told[count]) expect(seen.state, `${count}`).toBe("resolved");
    else expect(seen.error, `${count}`).toBeInstanceOf(RedlockClosedError);
    for (const node of setup.nodes) node.fault = undefined;
    await setup.clock.advance(1_000);
    await setup.release(seen.value ?? (await setup.run(setup.redlock().restore(handle))));
  }
  expect(told).toEqual(told.toSorted());
  expect(new Set(told).size).toBe(2);
});

it("close leaves no key of the calls that waited", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = only("acquire", late(setup.clock, 30));
  const redlock = setup.redlock();
  const waiter = setup.watch(redlock.acquire("a"));
  await setup.clock.advance(10);
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(100);
  expect(waiter.error).toMatchObject({ code: "CLOSED" });
  expect(closed.state).toBe("resolved");
  expect(setup.keys()).toEqual([]);
});

it("close aborts every lease.signal with RedlockClosedError", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const closed = setup.watch(redlock.close());
  expect(lease.signal.reason).toBeInstanceOf(RedlockClosedError);
  expect(lease.signal.reason).toMatchObject({ code: "CLOSED", resources: ["a"] });
  await setup.clock.settle();
  expect(closed.state).toBe("resolved");
  await setup.release(lease);
});

it("close waits for work that ends in time, and releases its lock", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const work = setup.watch(
    redlock.using("a", async (lease) => {
      await new Promise<void>((resolve) => {
        lease.signal.addEventListener("abort", () => resolve());
      });
      await pause(setup, 700);
      expect(lease.isHeld()).toBe(true);
      return "ended";
    }),
  );
  await setup.clock.advance(10);
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(699);
  expect(closed.state).toBe("pending");
  expect(setup.values()).toContain("t1");
  await setup.clock.advance(1);
  expect(work).toMatchObject({ error: { code: "CLOSED", value: "ended" }, atMs: 710 });
  expect(closed).toMatchObject({ state: "resolved", atMs: 710 });
  expect(setup.keys()).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close goes on extending the lease of work that it waits for", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 1_000 });
  const work = setup.watch(
    redlock.using("a", async (lease) => {
      await pause(setup, 4_000);
      return lease.isHeld();
    }),
  );
  await setup.clock.settle();
  setup.watch(redlock.close());
  await setup.clock.advance(4_000);
  expect(work.value).toBe(true);
});

it("close leaves the keys of work that still runs after graceMs to expire, and never deletes them", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const work = setup.watch(redlock.using("a", () => pause(setup, 60_000)));
  await setup.clock.settle();
  const closed = setup.watch(redlock.close({ graceMs: 2_000 }));
  await setup.clock.advance(1_999);
  expect(closed.state).toBe("pending");
  await setup.clock.advance(1);
  expect(closed.state).toBe("resolved");
  expect(setup.values()).toEqual(Array(5).fill("t1"));
  expect(setup.sent("release")).toEqual([]);
  const extensions = setup.sent("extend").length;
  // Only the work's own timer is left.
  expect(setup.clock.pendingTimers).toBe(1);
  await setup.clock.advance(3_001);
  expect(setup.sent("release")).toEqual([]);
  expect(setup.sent("extend")).toHaveLength(extensions);
  expect(setup.keys()).toEqual([]);
  await setup.clock.advance(60_000);
  expect(work.error).toMatchObject({ code: "LEASE_LOST" });
});

it("close waits 5 s by default for a lease that is not released", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  await setup.run(redlock.acquire("a"));
  const closed = setup.watch(redlock.close({ waitForLeases: true }));
  await setup.clock.advance(10_000);
  expect(closed).toMatchObject({ state: "resolved", atMs: 5_000 });
  await setup.clock.advance(20_000);
});

it("close with graceMs 0 does not wait", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  setup.watch(redlock.using("a", () => pause(setup, 500)));
  await setup.clock.settle();
  const closed = setup.watch(redlock.close({ graceMs: 0 }));
  await setup.clock.advance(0);
  expect(closed).toMatchObject({ state: "resolved", atMs: 0 });
  expect(setup.values()).toContain("t1");
  await setup.clock.advance(500);
  await setup.clock.advance(10_001);
});

it("close waits for work whose lease was won at the moment of closing", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  let closed = setup.watch(Promise.resolve());
  redlock.on("acquired", () => {
    closed = setup.watch(redlock.close());
  });
  const work = setup.watch(redlock.using("a", () => pause(setup, 300)));
  await setup.clock.advance(299);
  const state = closed.state;
  await setup.clock.advance(1);
  // Either the work never ran, or close waited for it.
  if (work.state === "resolved") expect(state).toBe("pending");
  else expect(work.error).toMatchObject({ code: "CLOSED" });
  expect(closed.state).toBe("resolved");
  expect(setup.keys()).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close leaves an unreleased lease to its owner, until it expires or is released", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(redlock.close());
  expect(setup.values()).toContain("t1");
  expect(setup.clock.pendingTimers).toBe(0);
  await setup.clock.advance(1_000);
  expect(lease.isHeld()).toBe(true);
  expect(await setup.release(lease)).toBe("released");
  expect(setup.keys()).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close with waitForLeases ends as soon as the holders have released, and others follow at once", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const leases = await setup.run(Promise.all([redlock.acquire("a"), redlock.tryAcquire("b")]));
  for (const [index, lease] of leases.entries()) {
    lease?.signal.addEventListener("abort", async () => {
      await pause(setup, 100 * (index + 1));
      await lease.release();
    });
  }
  const next = setup.watch(setup.redlock().acquire("b"));
  await setup.clock.settle();
  const closed = setup.watch(redlock.close({ waitForLeases: true }));
  await setup.clock.advance(199);
  expect(closed.state).toBe("pending");
  await setup.clock.advance(1);
  expect(closed).toMatchObject({ state: "resolved", atMs: 200 });
  // No later than a client that polls looks again.
  await setup.clock.advance(1_500);
  await setup.release(next.value);
  expect(setup.keys()).toEqual([]);
});

it("close with waitForLeases goes on extending a lease, and after graceMs leaves it to expire", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const lease = await setup.run(redlock.acquire("a"));
  const closed = setup.watch(redlock.close({ waitForLeases: true, graceMs: 4_000 }));
  await setup.clock.advance(3_999);
  expect(closed.state).toBe("pending");
  expect(lease.isHeld()).toBe(true);
  await setup.clock.advance(1);
  expect(closed.state).toBe("resolved");
  expect(setup.values()).toEqual(Array(5).fill("t1"));
  await setup.clock.advance(3_001);
  expect(setup.sent("release")).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("close with waitForLeases does not wait for a lease that was handed over or has expired", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const given = await setup.run(redlock.acquire("a"));
  await setup.run(redlock.acquire("b", { ttlMs: 1_000 }));
  const closed = setup.watch(redlock.close({ waitForLeases: true }));
  const handle = given.handOver();
  await setup.clock.advance(1_000);
  expect(closed).toMatchObject({ state: "resolved" });
  await setup.release(await setup.run(setup.redlock().restore(handle)));
});

it("close leaves no timer for a straggler of a won acquisition", async () => {
  const setup = createSetup();
  setup.node(4).fault = lost;
  const redlock = setup.redlock();
  await setup.run(redlock.acquire("a"));
  await setup.run(redlock.close());
  expect(setup.clock.pendingTimers).toBe(0);
  setup.node(4).fault = undefined;
  await setup.clock.advance(10_001);
});

it("close leaves no timer for an extension in flight", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) node.fault = lost;
  const extension = setup.watch(lease.extend());
  await setup.clock.advance(10);
  await setup.run(redlock.close());
  expect(setup.clock.pendingTimers).toBe(0);
  await setup.clock.advance(10_001);
  expect(extension.state).not.toBe("pending");
});

it("close leaves no timer for releases that go on in the background, and ends within a bounded time", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) node.fault = lost;
  expect(await setup.release(lease)).toBe("unreachable");
  const startMs = setup.clock.now;
  await setup.clock.advance(700);
  await setup.run(redlock.close());
  expect(setup.clock.now - startMs).toBeLessThanOrEqual(700 + 500);
  expect(setup.clock.pendingTimers).toBe(0);
  await setup.clock.advance(10_001);
});

it("close leaves no timer for an inspection in flight", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = lost;
  const redlock = setup.redlock();
  const seen = setup.watch(redlock.inspect("a"));
  await setup.clock.advance(10);
  await setup.run(redlock.close());
  expect(setup.clock.pendingTimers).toBe(0);
  await setup.clock.advance(1_000);
  expect(seen.state).not.toBe("pending");
});

it("after close, no automatic extension begins, not even one that waited for a manual one", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) node.fault = only("extend", late(setup.clock, 100));
  await setup.clock.advance(950);
  const manual = setup.watch(lease.extend());
  await setup.clock.advance(60);
  const closed = setup.watch(redlock.close());
  await setup.clock.advance(200);
  expect([manual.state, closed.state]).toEqual(["resolved", "resolved"]);
  expect(setup.sent("extend")).toHaveLength(5);
  await setup.release(lease);
});

it("after close, a manual extension rejects without a command", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(redlock.close());
  for (const by of [undefined, 20_000, { addMs: 5_000 }]) {
    expect(await setup.failure(lease.extend(by))).toBeInstanceOf(RedlockClosedError);
  }
  expect(setup.sent("extend")).toEqual([]);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it("a second call of close waits for the first one", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  setup.watch(redlock.using("a", () => pause(setup, 100)));
  await setup.clock.settle();
  const both = [setup.watch(redlock.close()), setup.watch(redlock.close({ graceMs: 0 }))];
  await setup.clock.advance(99);
  expect(both.map(({ state }) => state)).toEqual(["pending", "pending"]);
  await setup.clock.advance(1);
  expect(both.map(({ state }) => state)).toEqual(["resolved", "resolved"]);
});

it("a listener of lease.signal that calls close waits for the first call, and does not end it early", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const again: Watched<void>[] = [];
  lease.signal.addEventListener("abort", () => again.push(setup.watch(redlock.close())));
  const closing = setup.watch(redlock.close({ waitForLeases: true }));
  await setup.clock.advance(1_000);
  expect([closing.state, again[0]?.state]).toEqual(["pending", "pending"]);
  await setup.release(lease);
  await setup.clock.settle();
  expect([closing.state, again[0]?.state]).toEqual(["resolved", "resolved"]);
});

it("a call by a listener of lease.signal is refused after close has begun", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const calls: Watched<Lease>[] = [];
  lease.signal.addEventListener("abort", () => calls.push(setup.watch(redlock.acquire("b"))));
  await setup.run(redlock.close());
  expect(calls).toMatchObject([{ error: { code: "CLOSED" } }]);
  await setup.release(lease);
});

it("close refuses a wrong graceMs", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  for (const [graceMs, type] of [
    [-1, RangeError],
    [Number.NaN, RangeError],
    ["5s", TypeError],
    [null, TypeError],
  ] as const) {
    const error = await setup.failure(redlock.close({ graceMs: graceMs as never }));
    expect(error).toBeInstanceOf(type);
    expect((error as Error).message).toMatch(/graceMs must be/);
  }
  const lease = await setup.run(redlock.acquire("a"));
  await setup.release(lease);
});

it("close refuses a waitForLeases that is not true or false", async () => {
  const error = await setupFailure({ waitForLeases: "yes" as never });
  expect(error).toBeInstanceOf(TypeError);
  expect((error as Error).message).toMatch(/waitForLeases must be true or false/);
});

it("after close, every call rejects without I/O", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const giver = await setup.run(redlock.acquire("z"));
  const handle = giver.handOver();
  await setup.run(redlock.close());
  const before = setup.sent().length;
  const calls = [
    () => redlock.acquire("a"),
    () => redlock.tryAcquire("a"),
    () => redlock.using("a", () => 1),
    () => redlock.tryUsing("a", () => 1),
    () => redlock.restore(handle),
    () => redlock.inspect("a"),
    () => redlock.forceRelease("a"),
  ];
  for (const call of calls) expect(await setup.failure(call())).toBeInstanceOf(RedlockClosedError);
  expect(setup.sent()).toHaveLength(before);
  await setup.clock.advance(10_001);
});

describe.each(KINDS)("if a %s is left to expire", (kind) => {
  it.each(["hung", "suspected"])("close aborts its attempt on a %s node", async (state) => {
    const setup = createSetup(3);
    const redlock = state === "hung" ? setup.redlock() : await suspecting(setup, [0]);
    setup.node(0).fault = lost;
    await setup.run(createLock(kind, redlock).acquire());
    const { signal } = setup.node(0).sent.at(-1)!.options;
    expect(signal.aborted).toBe(false);
    await setup.run(redlock.close());
    expect(signal.aborted).toBe(true);
    await setup.clock.advance(30_000);
  });
});

it("close lets a slow node store a lock that is still held, which can be released later", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  setup.node(0).fault = async ({ options }, execute) => {
    await pause(setup, 100);
    options.signal.throwIfAborted();
    return execute();
  };
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(redlock.close());
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  expect(await setup.release(lease)).toBe("released");
  await setup.clock.advance(100);
});
