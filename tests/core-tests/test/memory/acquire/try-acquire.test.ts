import { describe, expect, it } from "vitest";
import { Chance } from "../../../../../packages/testing/src/simulator/random.ts";
import { first, only, slowReply } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("tryAcquire bypasses the local queue and asks the nodes while others wait", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 150);
  const redlock = setup.redlock({ retryDelayMs: 1_000, retryJitter: 0 });
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 200 }));
  await setup.clock.settle();
  const count = setup.sent("acquire").length;
  const attempt = setup.watch(redlock.tryAcquire("a"));
  await setup.clock.settle();
  expect(attempt).toMatchObject({ state: "resolved", value: null });
  expect(setup.sent("acquire")).toHaveLength(count + 5);
  await setup.clock.advance(500);
  await setup.release(waiter.value);
});

it("calls in the local queue wait for a lease that tryAcquire won past them", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 3_000);
  const redlock = setup.redlock({ retryDelayMs: 1_000 });
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 60_000 }));
  await setup.clock.settle();
  for (const node of setup.nodes) node.memory.flush();
  const lease = await setup.run(redlock.tryAcquire("a"));
  await setup.clock.advance(5_000);
  expect(waiter.state).toBe("pending");
  await setup.release(lease);
  await setup.clock.advance(20_000);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("tryAcquire votes again after a split vote that nobody has won", async () => {
  const setup = createSetup();
  setup.occupy([0, 1], 5, "other-1");
  setup.occupy([2, 3], 5, "other-2");
  const lease = await setup.run(setup.redlock().tryAcquire("a"));
  expect(setup.clock.now).toBeGreaterThan(5);
  expect(setup.clock.now).toBeLessThan(20);
  await setup.release(lease);
});

it("tryAcquire succeeds for exactly one of five clients that start at once, in whatever order their commands arrive", async () => {
  const setup = createSetup();
  const chance = new Chance(1, "delays");
  for (const node of setup.nodes) {
    node.fault = async (_, execute) => {
      await new Promise<void>((resolve) => void setup.clock.after(chance.uniform(), resolve, true));
      return execute();
    };
  }
  const random = { uniform: () => chance.uniform(), token: () => String(chance.uniform()) };
  const clients = [1, 2, 3, 4, 5].map(() => setup.redlock({ random }));
  let splits = 0;
  for (const client of clients) {
    client.on("attempt", ({ votes }) => {
      if (votes.filter(({ outcome }) => outcome === "granted").length === 2) splits++;
    });
  }
  for (let tick = 0; tick < 100; tick++) {
    const tries = clients.map((client) => client.tryAcquire("a"));
    const leases = (await setup.run(Promise.all(tries))).filter((lease) => lease !== null);
    expect(leases).toHaveLength(1);
    await setup.release(leases[0]);
    await setup.clock.advance(100);
  }
  expect(splits).toBeGreaterThan(10);
});

it("tryAcquire asks once if a quorum names one holder", async () => {
  const setup = createSetup();
  setup.occupy([0, 2, 4]);
  expect(await setup.run(setup.redlock().tryAcquire("a"))).toBeNull();
  expect(setup.clock.now).toBe(0);
  expect(setup.sent("acquire")).toHaveLength(5);
});

it("tryAcquire does not go on voting against keys that stay, even if no quorum has them", async () => {
  const setup = createSetup(4);
  setup.occupy([0, 1]);
  const redlock = setup.redlock({ nodeTimeoutMs: 2_500 });
  const attempts = heard(redlock, "attempt");
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
  expect(attempts).toHaveLength(2);
  expect(setup.clock.now).toBeLessThan(50);
});

describe("if the process is frozen during the first attempt of a try", () => {
  /** Two competitors have split the vote with us, and have given up when we read that. */
  async function tryFrozen(frozenMs: number, minHoldMs = 0) {
    const setup = createSetup(3);
    setup.occupy([1], 5, "other-1");
    setup.occupy([2], 5, "other-2");
    for (const node of setup.nodes)
      node.fault = only("acquire", first(1, slowReply(setup.clock, 1)));
    const trying = setup.redlock({ minHoldMs }).tryAcquire("a");
    await setup.clock.settle();
    setup.clock.freeze(frozenMs);
    const lease = await setup.run(trying);
    if (lease) await setup.run(lease.release({ minHoldMs: 0 }));
    return lease;
  }

  it.each([0, 4_000])(
    "a try with a minHoldMs of %i votes again after a split vote that has used up its time",
    async (minHoldMs) => {
      expect(await tryFrozen(1_900, minHoldMs)).not.toBeNull();
    },
  );

  it("a try does not vote again after half of minHoldMs, because a competitor may have run the job", async () => {
    expect(await tryFrozen(2_100, 4_000)).toBeNull();
  });
});

it("a try gets its time again only once, however often the vote is split", async () => {
  const setup = createSetup(3);
  let rivals = 0;
  for (const index of [1, 2]) {
    setup.node(index).fault = only("acquire", (sent, execute) => {
      setup.occupy([index], 5, `other-${++rivals}`);
      return slowReply(setup.clock, 500)(sent, execute);
    });
  }
  expect(await setup.run(setup.redlock().tryAcquire("a"))).toBeNull();
  expect(setup.sent("acquire")).toHaveLength(2 * 3);
  expect(setup.clock.now).toBeLessThanOrEqual(3 * 500);
});
