import type { Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { lost } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

/** A client whose third node hung until it was suspected, and is well again. */
async function afterAnOutage(setup: TestSetup): Promise<Redlock> {
  const redlock = setup.redlock();
  setup.node(2).fault = lost;
  for (let cycle = 0; cycle < 4; cycle++) {
    await setup.run(redlock.using("warm-up", () => setup.clock.advance(1_000)));
  }
  await setup.clock.advance(11_000);
  setup.node(2).fault = undefined;
  return redlock;
}

it.each([
  ["an hour", 3_600_000],
  ["a moment", 10],
])(
  "with one of three nodes down and another that was down before, tryAcquire gets the lock %s later",
  async (_, pauseMs) => {
    const setup = createSetup(3);
    const redlock = await afterAnOutage(setup);
    await setup.clock.advance(pauseMs);
    setup.node(1).memory.hang();
    const lease = await setup.run(redlock.tryAcquire("job"));
    expect(lease?.isHeld()).toBe(true);
    setup.node(1).memory.resume();
    await setup.release(lease);
  },
);

it("with one of three nodes down and another that was down before, tryUsing runs the job", async () => {
  const setup = createSetup(3);
  const redlock = await afterAnOutage(setup);
  setup.node(1).memory.hang();
  expect(await setup.run(redlock.tryUsing("job", () => "done"))).toEqual({
    ran: true,
    value: "done",
  });
  setup.node(1).memory.resume();
  await setup.clock.settle();
});
