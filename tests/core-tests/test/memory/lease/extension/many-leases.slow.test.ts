import { expect, it } from "vitest";
import { createSetup } from "../../test-setup.ts";

it("a thousand leases of one process keep their deadlines over many TTLs", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock({ ttlMs: 1_000 });
  const names = Array.from({ length: 1_000 }, (_, index) => `lease:${index}`);
  const leases = await setup.run(Promise.all(names.map((name) => redlock.acquire(name))));
  let leastMs = Infinity;
  for (let second = 0; second < 10; second++) {
    await setup.clock.advance(1_000);
    for (const lease of leases) leastMs = Math.min(leastMs, lease.remainingMs());
  }
  expect(leastMs).toBeGreaterThan(600);
  await Promise.all(leases.map((lease) => setup.release(lease)));
});

it.each([900, 3_000])(
  "2,000 leases outlast blocking steps of %i ms with one turn of the event loop between them",
  async (stepMs) => {
    const setup = createSetup(1);
    const { clock } = setup;
    const redlock = setup.redlock();
    const names = Array.from({ length: 2_000 }, (_, index) => `lease:${index}`);
    const leases = await setup.run(Promise.all(names.map((name) => redlock.acquire(name))));
    while (clock.now < 12_000) {
      clock.freeze(stepMs);
      // Timers that are set during this turn wait for the next one.
      while (clock.nextTimerAtMs! < clock.now) clock.runNext();
      await clock.settle();
    }
    expect(leases.filter((lease) => !lease.isHeld()).length).toBe(0);
    await setup.run(Promise.all(leases.map((lease) => lease.release())));
  },
);
