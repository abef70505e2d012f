import type { LeaseHandle } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createSetup, type TestSetup } from "../test-setup.ts";

const HOUR_MS = 3_600_000;

/** A handle of a lease that was held for 4 s, which is 2 s on its way to a machine whose clock is off. */
async function handleFor(setup: TestSetup, aheadMs: number): Promise<LeaseHandle> {
  const giver = await setup.run(setup.redlock().acquire("a", { autoExtend: false }));
  await setup.clock.advance(3_000);
  await setup.run(giver.extend());
  await setup.clock.advance(1_000);
  const handle = giver.handOver();
  await setup.clock.advance(2_000);
  setup.clock.jumpWall(aheadMs);
  return JSON.parse(JSON.stringify(handle)) as LeaseHandle;
}

describe.each([
  ["ahead by an hour", HOUR_MS],
  ["behind by an hour", -HOUR_MS],
  ["right", 0],
])("a restored lease, if the receiver's clock is %s", (_, aheadMs) => {
  it("a restored lease ends when it has been held for maxHoldMs in all", async () => {
    const setup = createSetup(3);
    const handle = await handleFor(setup, aheadMs);
    const options = { autoExtend: true, maxHoldMs: 10_000 };
    const taker = await setup.run(setup.redlock(options).restore(handle));
    await setup.clock.advance(3_900);
    expect(taker.signal.aborted).toBe(false);
    await setup.clock.advance(200);
    expect(taker.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
    await setup.release(taker);
  });

  it("a restored lease leaves its keys in place until it has been held for minHoldMs in all", async () => {
    const setup = createSetup(3);
    const handle = await handleFor(setup, aheadMs);
    const taker = await setup.run(setup.redlock({ minHoldMs: 9_000 }).restore(handle));
    await setup.release(taker);
    await setup.clock.advance(2_900);
    expect(setup.keys()).toHaveLength(3);
    await setup.clock.advance(200);
    expect(setup.keys()).toEqual([]);
  });
});

it("a handle of an older version, which has no lifetime, counts by the wall clock", async () => {
  const setup = createSetup(3);
  const { lifetimeMs, ...handle } = await handleFor(setup, 0);
  expect(lifetimeMs).toBeGreaterThan(0);
  const taker = await setup.run(
    setup.redlock({ autoExtend: true, maxHoldMs: 10_000 }).restore(handle as LeaseHandle),
  );
  await setup.clock.advance(3_990);
  expect(taker.signal.aborted).toBe(false);
  await setup.clock.advance(20);
  expect(taker.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
  await setup.release(taker);
});
