import { HoldLimitError } from "@redlatch/core";
import { expect, it } from "vitest";
import { first, late, lost, only, refused, slowReply } from "../../recording-node.ts";
import { createSetup, heard } from "../../test-setup.ts";

const listTimes = (sent: readonly { readonly atMs: number }[]): number[] => [
  ...new Set(sent.map(({ atMs }) => Math.round(atMs))),
];

it("automatic extension runs at a third of the TTL, or up to a 32nd of that earlier", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 9_000 }).acquire("a"));
  await setup.clock.advance(30_000);
  const times = listTimes(setup.sent("extend"));
  expect(times[0]).toBeGreaterThan(2_900);
  expect(times[0]).toBeLessThanOrEqual(3_000);
  for (const [index, atMs] of times.slice(1).entries()) {
    expect(atMs - times[index]!).toBeGreaterThanOrEqual(3_000 - 3_000 / 32);
    expect(atMs - times[index]!).toBeLessThanOrEqual(3_001);
  }
  expect(times).toHaveLength(10);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it("automatic extension is on in all calls, unless the call or the constructor says otherwise", async () => {
  for (const byConstructor of [undefined, true, false]) {
    for (const byCall of [undefined, true, false]) {
      const setup = createSetup(1);
      const redlock = setup.redlock({ ttlMs: 3_000, autoExtend: byConstructor });
      const options = { autoExtend: byCall };
      const wait = (key: string) => async () => {
        await setup.clock.advance(1_500);
        const command = setup.sent("extend").filter(({ options: { key: of } }) => of === key);
        return command.length > 0;
      };
      const lease = await redlock.acquire("a", options);
      const inAcquire = await wait("lock:a")();
      await setup.release(lease);
      const adopted = await redlock.acquire("r");
      const restored = await redlock.restore(adopted.handOver(), options);
      const inRestore = await wait("lock:r")();
      await setup.release(restored);
      const inUsing = await redlock.using("u", options, wait("lock:u"));
      const inTryUsing = await redlock.tryUsing("t", options, wait("lock:t"));
      const asked = byCall ?? byConstructor;
      expect(inRestore, `${byConstructor} ${byCall}`).toBe(asked ?? true);
      expect(inAcquire, `${byConstructor} ${byCall}`).toBe(asked ?? true);
      expect(inUsing, `${byConstructor} ${byCall}`).toBe(asked ?? true);
      expect(inTryUsing).toEqual({ ran: true, value: asked ?? true });
    }
  }
});

it("automatic extension tries again quickly while the outcome is unknown", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 9_000 }).acquire("a"));
  for (const node of setup.nodes) node.fault = only("extend", first(2, refused));
  await setup.clock.advance(6_000);
  const times = listTimes(setup.sent("extend"));
  expect((times[1] ?? 0) - (times[0] ?? 0)).toBeLessThanOrEqual(1_000);
  expect((times[2] ?? 0) - (times[1] ?? 0)).toBeLessThanOrEqual(1_000);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it("automatic extension survives a hung majority that comes back before the deadline", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  await setup.clock.advance(3_000);
  for (const node of setup.nodes.slice(0, 3)) node.memory.hang();
  await setup.clock.advance(5_000);
  for (const node of setup.nodes) node.memory.resume();
  await setup.clock.advance(10_000);
  expect(lease.isHeld()).toBe(true);
  expect(await setup.release(lease)).toBe("released");
  await setup.clock.settle();
});

it("automatic extension continues with the last requested TTL", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 3_000 }).acquire("a"));
  await setup.run(lease.extend(30_000));
  await setup.clock.advance(25_000);
  expect(lease.remainingMs()).toBeGreaterThan(10_000);
  expect(setup.sent("extend").at(-1)?.command.at(-1)).toBe("30000");
  await setup.release(lease);
});

it("automatic extension reports a loss at once", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 9_000 }).acquire("a"));
  for (const node of setup.nodes.slice(0, 3)) node.memory.flush();
  await setup.clock.advance(3_000);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
  const count = setup.sent().length;
  await setup.clock.advance(60_000);
  expect(setup.sent()).toHaveLength(count);
});

it("automatic extension ends with the release, and leaves no command and no timer", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 1_000 }).acquire("a"));
  await setup.clock.advance(5_000);
  await setup.release(lease);
  expect(setup.clock.pendingTimers).toBe(0);
  const count = setup.sent().length;
  await setup.clock.advance(5_000);
  expect(setup.sent()).toHaveLength(count);
});

it("automatic extension never has two round trips for one lease at the same time", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 3_000 }).acquire("a"));
  for (const node of setup.nodes) node.fault = only("extend", slowReply(setup.clock, 50));
  const byHand = [lease.extend(), lease.extend(5_000), lease.extend({ addMs: 100 })];
  await setup.clock.advance(10_000);
  await Promise.all(byHand);
  const times = setup.node(0).sent.filter(({ kind }) => kind === "extend");
  expect(times.slice(0, 3).map(({ atMs }) => atMs)).toEqual([0, 50, 100]);
  for (const [index, { atMs }] of times.entries()) {
    if (index > 0) expect(atMs - (times[index - 1]?.atMs ?? 0)).toBeGreaterThanOrEqual(50);
  }
  await setup.release(lease);
  await setup.clock.advance(100);
});

it("maxHoldMs ends automatic extension with HoldLimitError while the lease still lasts", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 3_000, autoExtend: true, maxHoldMs: 10_000 });
  const lease = await setup.run(redlock.acquire("a"));
  let abortedAtMs: number | undefined;
  lease.signal.addEventListener("abort", () => {
    abortedAtMs = setup.clock.now;
  });
  await setup.clock.advance(9_999);
  expect(lease.signal.aborted).toBe(false);
  // Epoch milliseconds have no exact fractions.
  await setup.clock.advance(2);
  expect(abortedAtMs).toBeCloseTo(10_000, 1);
  expect(lease.signal.reason).toBeInstanceOf(HoldLimitError);
  expect(lease.signal.reason).toMatchObject({ code: "HOLD_LIMIT", resources: ["a"] });
  expect(lease.isHeld()).toBe(true);
  expect(lease.remainingMs()).toBeGreaterThan(0);
  const extensions = setup.sent("extend").length;
  await setup.clock.advance(3_000);
  expect(setup.sent("extend")).toHaveLength(extensions);
  expect(lease.isHeld()).toBe(false);
});

it("maxHoldMs also ends an automatic extension that waits for a manual one", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 3_000, autoExtend: true, maxHoldMs: 1_020 });
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) node.fault = only("extend", late(setup.clock, 100));
  await setup.clock.advance(950);
  const manual = setup.watch(lease.extend());
  await setup.clock.advance(200);
  expect(manual.state).toBe("resolved");
  expect(lease.signal.reason).toBeInstanceOf(HoldLimitError);
  expect(setup.sent("extend")).toHaveLength(5);
  await setup.release(lease);
});

it("maxHoldMs counts from the first moment of holding, across extensions", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: true, maxHoldMs: 2_500 });
  const losses = heard(redlock, "lost");
  await setup.run(redlock.acquire("a"));
  await setup.clock.advance(5_000);
  expect(losses).toHaveLength(1);
  const last = setup.sent("extend").at(-1)?.atMs ?? 0;
  expect(last).toBeLessThan(2_500);
});

it("maxHoldMs does not limit a lease that only its owner extends", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ maxHoldMs: 1_500 }).acquire("a", { ttlMs: 1_000 }));
  for (let step = 0; step < 10; step++) {
    await setup.clock.advance(500);
    await setup.run(lease.extend());
  }
  expect(lease.isHeld()).toBe(true);
  expect(lease.signal.aborted).toBe(false);
  await setup.release(lease);
});

it("maxHoldMs counts by the monotonic clock if the wall clock was set back", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(
    setup.redlock({ autoExtend: true, maxHoldMs: 60_000 }).acquire("a"),
  );
  await setup.clock.advance(10_000);
  setup.clock.jumpWall(-3_600_000);
  await setup.clock.advance(49_999);
  expect(lease.signal.aborted).toBe(false);
  // Epoch milliseconds have no exact fractions.
  await setup.clock.advance(2);
  expect(lease.signal.reason).toBeInstanceOf(HoldLimitError);
  await setup.release(lease);
});

it("a maxHoldMs of Infinity never ends a lease", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock({ autoExtend: true, maxHoldMs: Number.POSITIVE_INFINITY });
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(4 * 3_600_000);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it("a TTL of 20 ms with automatic extension causes no storm of commands or timers", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 20 }).acquire("a"));
  await setup.clock.advance(500);
  expect(lease.isHeld()).toBe(true);
  // Every third of a ttl, and not more often: 500 / 6.67 = 75 rounds.
  expect(setup.node(0).sent.filter(({ kind }) => kind === "extend").length).toBeLessThanOrEqual(90);
  await setup.release(lease);
});

it("a long lease that is extended to a short TTL sends no extension before one can move the deadline", async () => {
  const setup = createSetup(3);
  setup.quietAfterMs = 61_000;
  const lease = await setup.run(setup.redlock({ ttlMs: 60_000 }).acquire("a"));
  await setup.run(lease.extend(20));
  // The lease lasts until 59.4 s: no sooner can so short an extension move it.
  await setup.clock.advance(59_000);
  expect(setup.node(0).sent.length).toBeLessThanOrEqual(5);
  await setup.clock.advance(2_000);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it("a TTL of 20 ms causes no storm of commands or timers if the nodes hang", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 20 }).acquire("a"));
  for (const node of setup.nodes) node.fault = lost;
  await setup.clock.advance(500);
  expect(lease.isHeld()).toBe(false);
  expect(setup.sent().length).toBeLessThan(60);
  for (const node of setup.nodes) node.fault = undefined;
});

it("a TTL of 20 ms causes no storm of commands or timers if the nodes refuse", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 20 }).acquire("a"));
  for (const node of setup.nodes) node.fault = refused;
  await setup.clock.advance(500);
  expect(lease.isHeld()).toBe(false);
  expect(setup.sent().length).toBeLessThan(60);
});

it.each([2 ** 31 - 1, 2 ** 31, 2 ** 31 + 1, 2 ** 32 + 5, 2 ** 40])(
  "a TTL of %i ms with automatic extension causes no storm of commands or timers",
  async (ttlMs) => {
    const setup = createSetup(3);
    const lease = await setup.run(setup.redlock({ ttlMs }).acquire("a"));
    await setup.clock.advance(60_000);
    expect(lease.isHeld()).toBe(true);
    expect(setup.sent()).toHaveLength(3);
    expect(setup.clock.pendingTimers).toBeLessThanOrEqual(1);
    await setup.release(lease);
    expect(setup.clock.pendingTimers).toBe(0);
  },
);

it("a wait of more than 2^31 ms causes no storm of commands or timers", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 3_000);
  const lease = await setup.run(setup.redlock().acquire("a", { waitMs: 2 ** 33 }));
  expect(setup.sent("acquire").length).toBeLessThan(30);
  await setup.release(lease);
});
