import { type CallOptions, type RedlockOptions, Semaphore } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { createLock, Deployment, KINDS } from "../../deployment.ts";

const HOUR_MS = 3_600_000;

async function acquire(defaults: RedlockOptions, options?: CallOptions) {
  const world = new Deployment(1);
  return { world, lease: await world.run(world.redlock(defaults).acquire("a", options)) };
}

it.each(KINDS)("acquire extends a %s, unless the call names a ttlMs", async (kind) => {
  const world = new Deployment(1);
  const redlock = world.redlock({ ttlMs: 3_000 });
  const kept = await world.run(createLock(kind, redlock, "a").acquire());
  const limited = await world.run(createLock(kind, redlock, "b").acquire({ ttlMs: 3_000 }));
  await world.clock.advance(10_000);
  expect([kept.isHeld(), limited.isHeld()]).toEqual([true, false]);
});

it("tryAcquire extends its lease, unless the call names a ttlMs", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock();
  const semaphore = new Semaphore(redlock, "s", 2, { ttlMs: 3_000 });
  const leases = await world.run(
    Promise.all([
      redlock.tryAcquire("a", { ttlMs: undefined }),
      semaphore.tryAcquire(),
      redlock.tryAcquire("b", { ttlMs: 3_000 }),
      semaphore.tryAcquire({ ttlMs: 3_000 }),
    ]),
  );
  await world.clock.advance(20_000);
  expect(leases.map((lease) => lease?.isHeld())).toEqual([true, true, false, false]);
});

it.each<[string, RedlockOptions, CallOptions]>([
  ["the call", {}, { ttlMs: 3_000, autoExtend: true }],
  ["the Redlock", { autoExtend: true }, { ttlMs: 3_000 }],
])("autoExtend of %s wins over a ttlMs", async (_, defaults, options) => {
  const { world, lease } = await acquire(defaults, options);
  await world.clock.advance(10_000);
  expect(lease.isHeld()).toBe(true);
});

it("a lease that is extended by default reaches its limit an hour after its last extend()", async () => {
  const { world, lease } = await acquire({ ttlMs: 600_000 });
  for (let extension = 0; extension < 3; extension++) {
    await world.clock.advance(HOUR_MS - 1_000);
    await world.run(lease.extend());
  }
  await world.clock.advance(HOUR_MS - 1_000);
  expect(lease.signal.aborted).toBe(false);
  await world.clock.advance(2_000);
  expect(lease.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
});

it("a lease that is extended by default reaches no limit within the TTL that extend() has asked for", async () => {
  const { world, lease } = await acquire({ maxHoldMs: 30_000 });
  await world.run(lease.extend(120_000));
  await world.clock.advance(119_000);
  expect(lease.signal.aborted).toBe(false);
  await world.clock.advance(2_000);
  expect(lease.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
});

it("a lease that is extended by default reaches no limit within the Redlock's long TTL", async () => {
  const { world, lease } = await acquire({ ttlMs: 7_200_000 });
  await world.clock.advance(5_400_000);
  await world.run(lease.extend());
  await world.clock.advance(5_400_000);
  expect(lease.signal.aborted).toBe(false);
});

it("extend() does not move the limit of a lease with autoExtend", async () => {
  const { world, lease } = await acquire({ maxHoldMs: 30_000 }, { autoExtend: true });
  await world.clock.advance(29_000);
  await world.run(lease.extend());
  await world.clock.advance(2_000);
  expect(lease.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
});

it("a lease is registered for garbage collection once, at its first extension", async () => {
  using register = vi.spyOn(FinalizationRegistry.prototype, "register");
  const { world, lease } = await acquire({});
  const countRegistrations = () => register.mock.calls.filter(([held]) => held === lease).length;
  await world.clock.advance(3_000);
  expect(countRegistrations()).toBe(0);
  await world.clock.advance(20_000);
  expect(countRegistrations()).toBe(1);
});
