import { describe, expect, it } from "vitest";
import { lateRefusal, only, slowReply } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";
import { permutations } from "./permutations.ts";

const ORDERS = permutations([1, 2, 3, 4, 5]);

/** The first `refused` nodes refuse, the rest is held; node number i answers as number order[i]. */
function arranged(refusing: number, order: readonly number[]): TestSetup {
  const setup = createSetup();
  setup.occupy([0, 1, 2, 3, 4].slice(refusing));
  for (const [index, node] of setup.nodes.entries()) {
    const afterMs = 10 * (order[index] as number);
    const fault = index < refusing ? lateRefusal : slowReply;
    node.fault = only("acquire", fault(setup.clock, afterMs));
  }
  return setup;
}

it("the tests below cover every order of five replies", () => {
  expect(new Set(ORDERS.map(String)).size).toBe(120);
});

describe.each([
  { refusing: 2, code: "RESOURCE_HELD" },
  { refusing: 3, code: "QUORUM_UNREACHABLE" },
  { refusing: 0, code: "RESOURCE_HELD" },
  { refusing: 5, code: "QUORUM_UNREACHABLE" },
])("$refusing nodes refuse, the others are held by somebody: $code", ({ refusing, code }) => {
  it("acquire gives the same error in every order of the replies", async () => {
    for (const order of ORDERS) {
      const setup = arranged(refusing, order);
      const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
      expect(error, String(order)).toMatchObject({ code });
      expect(setup.clock.now).toBeLessThanOrEqual(50);
    }
  });

  it("tryAcquire gives null or the same error in every order of the replies", async () => {
    for (const order of ORDERS) {
      const setup = arranged(refusing, order);
      const attempt = setup.watch(setup.redlock().tryAcquire("a"));
      await setup.clock.advance(50);
      if (code === "RESOURCE_HELD") expect(attempt.value, String(order)).toBeNull();
      else expect(attempt.error, String(order)).toMatchObject({ code });
    }
  });
});

it("an attempt with two refusals and three grants succeeds in every order of the replies", async () => {
  for (const order of ORDERS) {
    const setup = createSetup();
    for (const [index, node] of setup.nodes.entries()) {
      const fault = index < 2 ? lateRefusal : slowReply;
      node.fault = only("acquire", fault(setup.clock, order[index] as number));
    }
    const lease = await setup.run(setup.redlock().acquire("a", { waitMs: 0 }));
    await setup.release(lease);
    await setup.clock.advance(10);
  }
});

it("an attempt with split votes says held if grants and denials together make a quorum", async () => {
  for (const order of ORDERS) {
    const setup = createSetup();
    setup.occupy([0, 1], 5_000, "other-1");
    setup.occupy([2, 3], 5_000, "other-2");
    for (const [index, node] of setup.nodes.entries()) {
      node.fault = only("acquire", slowReply(setup.clock, order[index] as number));
    }
    const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
    expect(error, String(order)).toMatchObject({ code: "RESOURCE_HELD" });
    await setup.clock.advance(10);
  }
});
