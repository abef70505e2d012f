import { expect, it } from "vitest";
import { lost, only, refused } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it.each([
  { nodes: 2, busy: [0] },
  { nodes: 2, busy: [1] },
  { nodes: 4, busy: [0, 1] },
  { nodes: 4, busy: [2, 3] },
  { nodes: 4, busy: [0, 3] },
  { nodes: 6, busy: [1, 3, 5] },
])(
  "an even number of nodes decides a tie at once and releases its part: $nodes nodes, $busy deny",
  async (tie) => {
    const setup = createSetup(tie.nodes);
    setup.occupy(tie.busy);
    const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
    expect(error).toMatchObject({ code: "RESOURCE_HELD" });
    expect(setup.clock.now).toBe(0);
    await setup.clock.settle();
    expect(setup.keys()).toEqual([]);
    expect(setup.clock.pendingTimers).toBe(0);
  },
);

it("two denials from four nodes end the attempt, without waiting for the two nodes that hang", async () => {
  const setup = createSetup(4);
  setup.occupy([0, 1]);
  for (const node of setup.nodes.slice(2)) node.fault = only("acquire", lost);
  const redlock = setup.redlock({ nodeTimeoutMs: 500 });
  const attempts = heard(redlock, "attempt");
  const seen = setup.watch(redlock.acquire("a", { waitMs: 0 }));
  await setup.clock.settle();
  expect(attempts).toMatchObject([{ verdict: "lost", elapsedMs: 0 }]);
  expect(setup.sent("release")).toHaveLength(2);
  await setup.clock.advance(500);
  // Two denials are no quorum: nobody can tell that the resource is held.
  expect(seen).toMatchObject({ atMs: 500, error: { code: "QUORUM_UNREACHABLE" } });
});

it("half of an even number of nodes makes the quorum unreachable at once if it refuses", async () => {
  const setup = createSetup(4);
  for (const node of setup.nodes.slice(0, 2)) node.fault = refused;
  const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(setup.clock.now).toBe(0);
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("two clients that got two of four nodes each fall out of step, and both get the lock", async () => {
  const setup = createSetup(4);
  setup.occupy([0, 1], 80);
  const lease = await setup.run(setup.redlock().acquire("a"));
  expect(setup.clock.now).toBe(150);
  await setup.release(lease);
});

it.each([
  { nodes: 2, dead: 1 },
  { nodes: 4, dead: 2 },
])("a lease keeps its deadline after a tie in its extension: $nodes nodes", async (tie) => {
  const setup = createSetup(tie.nodes);
  const lease = await setup.run(setup.redlock().acquire("a"));
  const { deadline } = lease;
  for (const node of setup.nodes.slice(0, tie.dead)) node.fault = only("extend", refused);
  await setup.clock.advance(1_000);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(lease.deadline).toBe(deadline);
  expect(lease.isHeld()).toBe(true);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.run(lease.extend());
  expect(lease.deadline).toBe(deadline + 1_000);
  await setup.release(lease);
});
