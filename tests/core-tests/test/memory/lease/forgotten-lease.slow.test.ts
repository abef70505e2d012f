import type { Lease, Redlock } from "@redlatch/core";
import { collectGarbage, collectGarbageUntil } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/** In a function of its own, so that no frame keeps the lease. */
async function forget(
  setup: TestSetup,
  redlock: Redlock,
  end?: (lease: Lease) => unknown,
): Promise<WeakRef<Lease>> {
  const lease = await setup.run(redlock.acquire("a"));
  await end?.(lease);
  return new WeakRef(lease);
}

/** Waits until the lease is collected, and the Redlock has had its chance to notice. */
async function collectLease(lease: WeakRef<Lease>): Promise<void> {
  await collectGarbageUntil("the lease is collected", () => lease.deref() === undefined);
  await collectGarbage();
}

it("a lease that was forgotten while held is reported, and expires", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const forgotten = heard(redlock, "unreleased");
  await forget(setup, redlock);
  await setup.clock.advance(5_000);
  await collectGarbageUntil("the lease is reported", () => forgotten.length > 0);
  expect(forgotten).toEqual([{ resources: ["a"] }]);
  await setup.clock.advance(3_001);
  expect(setup.keys()).toEqual([]);
  await setup.release(await setup.run(redlock.acquire("a", { waitMs: 0 })));
});

it("the signal of a forgotten lease says why it has expired", async () => {
  const setup = createSetup(3);
  let signal: AbortSignal | undefined;
  const lease = await forget(setup, setup.redlock(), (held) => {
    signal = held.signal;
  });
  await setup.clock.advance(5_000);
  await collectLease(lease);
  await setup.clock.advance(10_000);
  expect(signal?.reason.message).toContain("garbage-collected without a release");
});

it("a forgotten lease expires even if nobody listens", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const lease = await forget(setup, redlock);
  await setup.clock.advance(5_000);
  expect(setup.keys()).toHaveLength(3);
  await collectLease(lease);
  await setup.clock.advance(3_001);
  expect(setup.keys()).toEqual([]);
});

it.each<[what: string, end: (lease: Lease) => unknown]>([
  ["was released", (lease) => lease.release()],
  ["was handed over", (lease) => lease.handOver()],
])("a lease that %s is not reported as forgotten", async (_, end) => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const forgotten = heard(redlock, "unreleased");
  // The first extension begins to track the lease.
  const lease = await forget(setup, redlock, (held) => held.extend().then(() => end(held)));
  const other = heard(redlock, "unreleased");
  await collectLease(lease);
  expect([...forgotten, ...other]).toEqual([]);
  await setup.clock.advance(10_001);
});

it("an expired lease is not reported as forgotten", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: false });
  const forgotten = heard(redlock, "unreleased");
  const lease = await forget(setup, redlock);
  await setup.clock.advance(1_000);
  await collectLease(lease);
  expect(forgotten).toEqual([]);
});

it("nothing is kept of a lease that noticed its own expiry", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: false });
  // Without a listener, the lease would not be tracked.
  heard(redlock, "unreleased");
  let isHeld: boolean | undefined;
  const lease = await forget(setup, redlock, (held) => {
    setup.clock.jumpWall(1_000);
    isHeld = held.isHeld();
  });
  expect(isHeld).toBe(false);
  await setup.clock.advance(10_000);
  await collectGarbageUntil("the lease is collected", () => lease.deref() === undefined);
});

it("a lease that is still in use, by its signal or itself, is not reported as forgotten", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const forgotten = heard(redlock, "unreleased");
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(20_000);
  await collectGarbage();
  expect(forgotten).toEqual([]);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it("a lease is not reported as forgotten while the work of using runs, even if the work ignores it", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000 });
  const forgotten = heard(redlock, "unreleased");
  const work = setup.watch(
    redlock.using("a", () => new Promise<void>((end) => void setup.clock.after(20_000, end))),
  );
  await setup.clock.advance(5_000);
  await collectGarbage();
  expect(forgotten).toEqual([]);
  await setup.clock.advance(15_000);
  expect(work.state).toBe("resolved");
});
