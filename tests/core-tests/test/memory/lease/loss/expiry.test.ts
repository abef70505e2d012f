import type { Lease } from "@redlatch/core";
import { expect, it } from "vitest";
import { only, slowReply } from "../../recording-node.ts";
import { createSetup, heard } from "../../test-setup.ts";

it.each([10, 20, 999, 1_000, 1_001, 10_000, 3_600_000])(
  "a lease of %i ms aborts its signal exactly at the deadline",
  async (ttlMs) => {
    const setup = createSetup(3);
    setup.quietAfterMs = ttlMs + 1_000;
    const lease = await setup.run(setup.redlock({ ttlMs, autoExtend: false }).acquire("a"));
    const validityMs = ttlMs - Math.ceil(ttlMs * 0.01) - 2;
    let abortedAtMs: number | undefined;
    lease.signal.addEventListener("abort", () => {
      abortedAtMs = setup.clock.now;
    });
    await setup.clock.advance(validityMs - 1);
    expect(lease.signal.aborted).toBe(false);
    expect(lease.remainingMs()).toBe(1);
    await setup.clock.advance(1);
    expect(abortedAtMs).toBe(validityMs);
    expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST", resources: ["a"] });
    expect(lease.isHeld()).toBe(false);
    expect(lease.remainingMs()).toBe(0);
    expect(() => lease.assertHeld()).toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
  },
);

it("a lease aborts its signal exactly at the deadline while a majority hangs", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  for (const node of setup.nodes.slice(0, 3)) node.memory.hang();
  let abortedAtMs: number | undefined;
  lease.signal.addEventListener("abort", () => {
    abortedAtMs = setup.clock.now;
  });
  await setup.clock.advance(20_000);
  expect(abortedAtMs).toBe(9_898);
  for (const node of setup.nodes) node.memory.resume();
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("a lease that expires is undone on all nodes", async () => {
  const setup = createSetup();
  await setup.run(setup.redlock({ ttlMs: 1_000, autoExtend: false }).acquire("a"));
  await setup.clock.advance(988);
  expect(setup.sent("release")).toHaveLength(5);
  expect(setup.keys()).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("a lease that expires leaves its keys alone with keepLostKeys", async () => {
  const setup = createSetup();
  const lease = await setup.run(
    setup.redlock({ ttlMs: 1_000, keepLostKeys: true, autoExtend: false }).acquire("a"),
  );
  await setup.clock.advance(988);
  expect(lease.isHeld()).toBe(false);
  expect(setup.sent("release")).toEqual([]);
  expect(setup.keys()).not.toEqual([]);
  await setup.clock.advance(100);
  expect(setup.keys()).toEqual([]);
});

it("`using` leaves the keys of a lost lease alone with keepLostKeys, as another program may have extended them", async () => {
  const setup = createSetup(3);
  const options = { keepLostKeys: true, ttlMs: 1_000, autoExtend: false };
  const work = async () => {
    for (const node of setup.nodes) node.memory.execute(["PEXPIRE", "lock:a", "5000"]);
    await new Promise<void>((resolve) => void setup.clock.after(2_000, resolve));
  };
  const error = await setup.failure(setup.redlock().using("a", options, work));
  expect(error).toMatchObject({ code: "LEASE_LOST" });
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  await setup.clock.advance(3_001);
});

it("`using` waits for a release that the work has begun, also with keepLostKeys", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = only("release", slowReply(setup.clock, 100));
  const work = (lease: Lease) => void lease.release();
  await setup.run(setup.redlock().using("a", { keepLostKeys: true }, work));
  expect(setup.clock.now).toBe(100);
});

it("a lease that expires is reported by one event", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: false });
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(5_000);
  lease.isHeld();
  expect(await setup.release(lease)).toBe("expired");
  expect(losses).toHaveLength(1);
  expect(losses[0]).toMatchObject({ resources: ["a"], error: { code: "LEASE_LOST" } });
  expect(losses[0]?.error).toBe(lease.signal.reason);
});

it("an expired lease is released once, even if a release finds the loss and a listener releases it again", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const released = heard(redlock, "released");
  const lease = await setup.run(redlock.acquire("a"));
  lease.signal.addEventListener("abort", () => lease.release());
  setup.suspend(20_000);
  expect(await setup.release(lease)).toBe("expired");
  expect(released).toHaveLength(1);
});

it("a listener of lease.signal can acquire the lost lock again at once, although the nodes still have the keys", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const again: Promise<Lease | null>[] = [];
  lease.signal.addEventListener("abort", () => again.push(redlock.tryAcquire("a")));
  setup.clock.jumpWall(10_000);
  expect(lease.isHeld()).toBe(false);
  await setup.release(await setup.run(again[0] as Promise<Lease | null>));
});

it("a lease that expires keeps no process alive", async () => {
  const setup = createSetup();
  await setup.run(setup.redlock({ ttlMs: 1_000, maxHoldMs: 2_000 }).acquire("a"));
  expect(setup.clock.foregroundTimers).toBe(0);
  await setup.clock.advance(10_000);
});

it("a loss is final after the wall clock jumped forward and back", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.clock.jumpWall(3_600_000);
  expect(lease.isHeld()).toBe(false);
  setup.clock.jumpWall(-3_600_000);
  expect(lease.isHeld()).toBe(false);
  expect(lease.remainingMs()).toBe(0);
  expect(lease.signal.aborted).toBe(true);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("a loss is final even if nobody looked before the timer did", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.clock.jumpWall(3_600_000);
  await setup.clock.advance(1_000);
  expect(lease.signal.aborted).toBe(true);
  setup.clock.jumpWall(-3_600_000);
  expect(lease.isHeld()).toBe(false);
  await setup.clock.settle();
});

it("a loss is final for a lease that was extended at the same moment", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 1_000 }).acquire("a"));
  for (const node of setup.nodes) {
    node.fault = async ({ kind }, execute) => {
      const reply = await execute();
      if (kind === "extend" && node === setup.node(2)) setup.clock.freeze(990);
      return reply;
    };
  }
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
  expect(lease.isHeld()).toBe(false);
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("a lease ends by the wall clock if the machine sleeps and the monotonic clock stands still", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.suspend(9_897);
  expect(lease.isHeld()).toBe(true);
  setup.suspend(1);
  expect(lease.isHeld()).toBe(false);
  await setup.clock.settle();
  expect(lease.signal.aborted).toBe(true);
  expect(setup.sent("extend")).toEqual([]);
});

it("a lease ends by the monotonic clock if the wall clock is set back", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ autoExtend: false }).acquire("a"));
  setup.clock.jumpWall(-3_600_000);
  await setup.clock.advance(9_897);
  expect(lease.isHeld()).toBe(true);
  await setup.clock.advance(1);
  expect(lease.isHeld()).toBe(false);
  expect(lease.signal.aborted).toBe(true);
});

it("a lease reads both clocks as a pair, so that a sleep after a backward step and extensions shows at once", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.clock.jumpWall(-300_000);
  await setup.clock.advance(60_000);
  expect(lease.isHeld()).toBe(true);
  setup.suspend(60_000);
  expect(lease.isHeld()).toBe(false);
  await setup.clock.settle();
});

it("a lease ends in time in a blocked event loop, whose timers are late", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.clock.freeze(9_898);
  expect(lease.signal.aborted).toBe(false);
  expect(lease.isHeld()).toBe(false);
  expect(lease.signal.aborted).toBe(true);
  expect(() => lease.assertHeld()).toThrow();
  await setup.clock.settle();
});

it.each([true, false])(
  "a signal aborts at most a second after a sleep, even if nobody asks: autoExtend %s",
  async (autoExtend) => {
    const setup = createSetup();
    setup.quietAfterMs = 700_000;
    const lease = await setup.run(setup.redlock({ ttlMs: 600_000, autoExtend }).acquire("a"));
    setup.suspend(700_000);
    await setup.clock.advance(1_000);
    expect(lease.signal.aborted).toBe(true);
    expect(setup.sent("extend")).toEqual([]);
  },
);

it("an acquisition fails if its replies arrive after a sleep that is longer than the TTL", async () => {
  const setup = createSetup();
  for (const node of setup.nodes) {
    node.fault = async (_, execute) => {
      const reply = await execute();
      if (node === setup.node(2)) setup.suspend(20_000);
      node.fault = undefined;
      return reply;
    };
  }
  const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
});

it("a process that was stopped for longer than the TTL revives no lease", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  await setup.clock.advance(5_000);
  setup.clock.freeze(30_000);
  setup.occupy([0, 1, 2, 3, 4], 100_000, "other");
  await setup.clock.settle();
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(20_000);
  expect(lease.isHeld()).toBe(false);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  expect(setup.values()).toEqual(Array(5).fill("other"));
});
