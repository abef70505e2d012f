import { expect, it } from "vitest";
import { lost, refused } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("inspect says free if a quorum has no key", async () => {
  const setup = createSetup(3);
  setup.occupy([0], 5_000, "o1:them");
  expect(await setup.run(setup.redlock().inspect("a"))).toEqual({
    resource: "a",
    verdict: "free",
    waiters: 0,
    holder: { token: "o1", owner: "them", remainingMs: 5_000 },
    nodes: [
      { node: "node-1", state: "held", token: "o1", owner: "them", remainingMs: 5_000 },
      { node: "node-2", state: "free" },
      { node: "node-3", state: "free" },
    ],
  });
});

it("inspect says held if one holder has a quorum, even if it is the same Redlock", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ owner: "worker-1" });
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(1_000);
  const inspection = await setup.run(redlock.inspect("a"));
  expect(inspection).toMatchObject({
    verdict: "held",
    holder: { token: "t1", owner: "worker-1", remainingMs: 9_000 },
  });
  expect(inspection.nodes).toHaveLength(3);
  await setup.release(lease);
});

it("inspect says split if nobody has a quorum and the resource is not free either", async () => {
  const setup = createSetup();
  setup.occupy([0, 1], 5_000, "other-1");
  setup.occupy([2, 3], 5_000, "other-2");
  expect(await setup.run(setup.redlock().inspect("a"))).toMatchObject({ verdict: "split" });
});

it("inspect says unreachable if fewer than a quorum answered, and never rejects", async () => {
  const setup = createSetup();
  setup.node(0).fault = refused;
  setup.node(1).fault = lost;
  setup.node(2).fault = () => {
    throw new Error("sync");
  };
  const inspection = await setup.run(setup.redlock().inspect("a"));
  expect(inspection.verdict).toBe("unreachable");
  expect(inspection.holder).toBeUndefined();
  expect(inspection.nodes.map(({ state }) => state)).toEqual([
    "failed",
    "failed",
    "failed",
    "free",
    "free",
  ]);
  expect(setup.clock.now).toBe(2_000);
});

it.each(["a:b", "line\nbreak", ":", "two words", "ünïcode ☃"])(
  "inspect and ResourceHeldError show the whole owner label %j",
  async (owner) => {
    const setup = createSetup(3);
    const lease = await setup.run(setup.redlock({ owner }).acquire("a"));
    const other = setup.redlock();
    const inspection = await setup.run(other.inspect("a"));
    expect(inspection.holder).toMatchObject({ token: "t1", owner });
    const error = await setup.failure(other.acquire("a", { waitMs: 0 }));
    expect(error).toMatchObject({ code: "RESOURCE_HELD", owner });
    expect((error as Error).message).toContain(owner.replace("\n", "\\u000a"));
    await setup.run(lease.extend());
    expect(await setup.release(lease)).toBe("released");
  },
);

it("inspect gives no remaining time for a key that never expires, and acquire waits for such a key", async () => {
  const setup = createSetup(3);
  for (const { memory } of setup.nodes) memory.execute(["SET", "lock:a", "other"]);
  const redlock = setup.redlock();
  const inspection = await setup.run(redlock.inspect("a"));
  expect(inspection.verdict).toBe("held");
  expect(inspection.holder!.remainingMs).toBeUndefined();
  const error = await setup.failure(redlock.acquire("a", { waitMs: 1_000 }));
  expect(error).toMatchObject({ code: "RESOURCE_HELD", remainingMs: undefined });
});

it("inspect changes nothing", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1], 5_000);
  const before = setup.nodes.map(({ memory }) => memory.dump());
  await setup.run(setup.redlock().inspect("a"));
  expect(setup.nodes.map(({ memory }) => memory.dump())).toEqual(before);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("forceRelease deletes the key on all nodes, regardless of its holder", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  const operator = setup.redlock();
  expect(await setup.run(operator.forceRelease("a"))).toBe("released");
  expect(setup.keys()).toEqual([]);
  const next = await setup.run(operator.acquire("a", { waitMs: 0 }));
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
  await setup.clock.settle();
  expect(setup.values()).toEqual(Array(5).fill(next.token));
  await setup.release(next);
});

it("forceRelease says expired if there was nothing to release, and unreachable if no node answered", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  expect(await setup.run(redlock.forceRelease("a"))).toBe("expired");
  for (const node of setup.nodes) node.fault = refused;
  expect(await setup.run(redlock.forceRelease("a"))).toBe("unreachable");
});

it("forceRelease ends a lease of the same Redlock, which is reported at once", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  expect(await setup.run(redlock.forceRelease("a"))).toBe("released");
  expect(lease.isHeld()).toBe(false);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  expect(losses).toHaveLength(1);
  await setup.clock.advance(1);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("forceRelease of one of several resources ends the lease on all of them", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire(["b", "a"]));
  await setup.run(redlock.forceRelease("b"));
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST", resources: ["a", "b"] });
  expect(losses).toMatchObject([{ resources: ["a", "b"], error: { resources: ["a", "b"] } }]);
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("forceRelease touches no other resource", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("b"));
  await setup.run(setup.redlock().forceRelease("a"));
  expect(lease.isHeld()).toBe(true);
  await setup.run(lease.extend());
  await setup.release(lease);
});
