import { expect, it } from "vitest";
import { createSetup } from "../test-setup.ts";

it.each([
  { options: {}, isHeld: true },
  { options: { ttlMs: 3_000 }, isHeld: false },
  { options: { autoExtend: false }, isHeld: false },
  { options: { ttlMs: 3_000, autoExtend: true }, isHeld: true },
])("whether a lease restored with $options outlasts its TTL is $isHeld", async (row) => {
  const setup = createSetup(1);
  const handle = (await setup.redlock().acquire("a", { ttlMs: 3_000 })).handOver();
  const lease = await setup.redlock({ ttlMs: 5_000 }).restore(handle, row.options);
  await setup.clock.advance(20_000);
  expect(lease.isHeld()).toBe(row.isHeld);
  await setup.release(lease);
});

it("maxHoldMs counts from each restore, so a chain of hand-overs can outlast it", async () => {
  const setup = createSetup(1);
  const options = { ttlMs: 3_000, maxHoldMs: 10_000 };
  let lease = await setup.redlock(options).acquire("a");
  for (let count = 0; count < 3; count++) {
    await setup.clock.advance(9_000);
    lease = await setup.redlock(options).restore(lease.handOver());
  }
  await setup.clock.advance(9_900);
  expect(lease.signal.aborted).toBe(false);
  await setup.clock.advance(200);
  expect(lease.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
  await setup.release(lease);
});
