import { expect, it } from "vitest";
import { late, only, refused, slowReply } from "../recording-node.ts";
import { createSetup } from "../test-setup.ts";

it("waitUntil gets every promise of work that goes on after the answer", async () => {
  const setup = createSetup();
  const kept: Promise<unknown>[] = [];
  const waitUntil = (promise: Promise<unknown>) => void kept.push(promise);
  setup.node(4).fault = only("release", late(setup.clock, 300));
  const lease = await setup.run(setup.redlock({ waitUntil }).acquire("a"));
  expect(await setup.release(lease)).toBe("released");
  expect(setup.clock.now).toBe(0);
  expect(kept.length).toBeGreaterThan(0);
  const all = setup.watch(Promise.all(kept));
  await setup.clock.advance(299);
  expect(all.state).toBe("pending");
  await setup.clock.advance(1);
  expect(all.state).toBe("resolved");
  expect(setup.keys()).toEqual([]);
});

it.each([0, 1])(
  "waitUntil waits for a hung minority for one timeout, after %i earlier locks",
  async (earlier) => {
    const setup = createSetup(3);
    const kept: Promise<unknown>[] = [];
    const redlock = setup.redlock({ waitUntil: (promise) => void kept.push(promise) });
    setup.node(0).fault = () => new Promise(() => {});
    for (let lock = 0; lock <= earlier; lock++) await setup.run(redlock.using("a", () => {}));
    await setup.clock.advance(600);
    const all = setup.watch(Promise.all(kept));
    await setup.clock.settle();
    expect(all.state).toBe("resolved");
  },
);

it("waitUntil gets releases that a majority needs, until they are done", async () => {
  const setup = createSetup(1);
  const kept = new Set<Promise<unknown>>();
  const waitUntil = (promise: Promise<unknown>) => {
    kept.add(promise);
    promise.finally(() => kept.delete(promise));
  };
  const lease = await setup.run(setup.redlock({ waitUntil }).acquire("a"));
  setup.node(0).fault = only("release", refused);
  await setup.release(lease);
  await setup.clock.advance(2_000);
  expect(kept.size).toBeGreaterThan(0);
  expect(setup.keys()).toHaveLength(1);
  setup.node(0).fault = undefined;
  for (let step = 0; step < 100 && kept.size > 0; step++) await setup.clock.advance(100);
  expect(kept.size).toBe(0);
  expect(setup.keys()).toEqual([]);
});

it.each(["granted", "denied"])(
  "waitUntil's promises end as soon as a node whose answer came late has no keys: it had %s the lock",
  async (outcome) => {
    const setup = createSetup(3);
    const kept: Promise<unknown>[] = [];
    const waitUntil = (promise: Promise<unknown>) => void kept.push(promise);
    if (outcome === "denied") setup.occupy([2]);
    setup.node(2).fault = only("acquire", slowReply(setup.clock, 20));
    await setup.run(setup.redlock({ waitUntil }).using("a", () => {}));
    await setup.run(Promise.all(kept));
    expect(setup.clock.now).toBe(20);
  },
);

it("waitUntil gets promises that never reject", async () => {
  const setup = createSetup();
  const kept: Promise<unknown>[] = [];
  const waitUntil = (promise: Promise<unknown>) => void kept.push(promise);
  for (const node of setup.nodes) node.fault = refused;
  await setup.failure(setup.redlock({ waitUntil }).acquire("a", { waitMs: 0 }));
  await setup.clock.advance(11_000);
  expect(kept.length).toBeGreaterThan(0);
  const outcomes = await Promise.allSettled(kept);
  expect(outcomes.every(({ status }) => status === "fulfilled")).toBe(true);
});

it.each([
  [
    "throws",
    () => {
      throw new Error("no context");
    },
  ],
  ["rejects", () => Promise.reject(new Error("no context"))],
])("a waitUntil that %s harms nobody", async (_, waitUntil) => {
  const setup = createSetup();
  const redlock = setup.redlock({ waitUntil: waitUntil as () => void });
  setup.node(0).fault = only("release", refused);
  expect(await setup.run(redlock.using("a", () => 1))).toBe(1);
  setup.node(0).fault = undefined;
  await setup.clock.advance(1_000);
  expect(setup.keys()).toEqual([]);
  setup.occupy([0, 1, 2]);
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
});
