import { expect, it } from "vitest";
import { only, slowReply } from "../recording-node.ts";
import { createSetup } from "../test-setup.ts";

const names = (count: number): string[] => Array.from({ length: count }, (_, id) => `item:${id}`);

it("a subscription that is confirmed during an attempt causes no further attempt", async () => {
  const setup = createSetup(1, { canSubscribe: true });
  setup.occupy([0], 1_000);
  setup.node(0).fault = only("acquire", slowReply(setup.clock, 1));
  const waiting = setup.redlock().acquire("a");
  await setup.clock.advance(20);
  // The second attempt puts the call into the line.
  expect(setup.sent("acquire")).toHaveLength(2);
  await setup.release(await setup.run(waiting));
});

it("subscriptions whose calls end within a few milliseconds end together", async () => {
  const setup = createSetup(1, { canSubscribe: true });
  const { memory } = setup.node(0);
  const redlock = setup.redlock();
  const calls = names(10).map((name, index) => {
    setup.occupy([0], 100 + index, "other", `lock:${name}`);
    return redlock.using(name, () => {});
  });
  await setup.run(Promise.all(calls));
  const counts = new Set<number>();
  for (let ms = 0; ms < 1_100; ms++) {
    counts.add(memory.subscriptions);
    await setup.clock.advance(1);
  }
  expect([...counts]).toEqual([20, 0]);
});

it.each([
  { calls: 400, areShared: false },
  { calls: 600, areShared: true },
])(
  "many waiting calls share their timers, and all get their locks: %j",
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
