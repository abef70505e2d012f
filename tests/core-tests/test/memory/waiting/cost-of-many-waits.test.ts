import { expect, it } from "vitest";
import { createSetup } from "../test-setup.ts";

const names = (count: number): string[] => Array.from({ length: count }, (_, id) => `item:${id}`);

it("hundreds of subscriptions whose calls end within a few milliseconds end together", async () => {
  const setup = createSetup(1, { canSubscribe: true });
  const { memory } = setup.node(0);
  const redlock = setup.redlock();
  const calls = names(300).map((name, index) => {
    setup.occupy([0], 100 + (index % 10), "other", `lock:${name}`);
    return redlock.using(name, () => {});
  });
  await setup.run(Promise.all(calls));
  const counts = new Set<number>();
  for (let ms = 0; ms < 1_100; ms++) {
    counts.add(memory.subscriptions);
    await setup.clock.advance(1);
  }
  expect([...counts]).toEqual([600, 0]);
});

it.each([
  { calls: 400, areShared: false },
  { calls: 600, areShared: true },
])(
  "waiting calls share their timers only if there are over 500: %j",
  async ({ calls, areShared }) => {
    const setup = createSetup(1);
    const redlock = setup.redlock();
    const waits = names(calls).map((name) => {
      setup.occupy([0], 200, "other", `lock:${name}`);
      return redlock.using(name, () => name);
    });
    await setup.clock.advance(10);
    expect(setup.clock.pendingTimers < 10).toBe(areShared);
    expect(await setup.run(Promise.all(waits))).toEqual(names(calls));
  },
);

it("many waiting calls that are due together all poll in the same tick", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const waits = names(1_200).map((name) => {
    setup.occupy([0], 20, "other", `lock:${name}`);
    return redlock.using(name, () => {});
  });
  await setup.clock.advance(10);
  const before = setup.sent("acquire").length;
  setup.clock.runNext();
  await setup.clock.settle();
  expect(setup.sent("acquire").length - before).toBe(1_200);
  await setup.run(Promise.all(waits));
});

it("waits for one lock that follow each other leave no more timers than a single one", async () => {
  const setup = createSetup(1, { canSubscribe: true });
  const redlock = setup.redlock();
  const waitOnce = async (): Promise<number> => {
    setup.occupy([0], 5);
    await setup.run(redlock.using("a", () => {}));
    return setup.clock.pendingTimers;
  };
  const timers = await waitOnce();
  for (let wait = 0; wait < 20; wait++) expect(await waitOnce()).toBe(timers);
});
