import { type Redlock, Semaphore } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createLock, Deployment, type Kind } from "../deployment.ts";

const TICKS = 15;
/** The first split vote takes a round trip more, as the servers lack its scripts. */
const UNCOUNTED_TICKS = 3;

/** Starts a job on all machines at once, tick after tick. Counts the ticks in which it did not run exactly once. */
async function countMissedTicks(world: Deployment, kind: Kind, machines: () => Redlock[]) {
  await world.run(createLock(kind, world.redlock(), "loads-the-scripts").tryUsing(() => {}));
  let missed = 0;
  for (let tick = -UNCOUNTED_TICKS; tick < TICKS; tick++) {
    const calls = machines().map((redlock) =>
      createLock(kind, redlock, `job:${tick}`).tryUsing(() => world.sleep(2_000)),
    );
    const results = await world.run(Promise.all(calls));
    if (tick >= 0 && results.filter(({ ran }) => ran).length !== 1) missed++;
  }
  return missed;
}

describe.each([
  [3, "hang", 1, 3],
  [3, "kill", 1, 3],
  [5, "hang", 1, 3],

  [3, "hang", 30, 3],
  [5, "hang", 30, 5],
  [3, "hang", 110, 3],
  [3, "kill", 110, 3],
  [5, "hang", 110, 3],
] as const)("%i servers, %s, round trips of %i ms, %i machines", (count, fault, ms, length) => {
  function setUp() {
    const world = new Deployment(count, ms);
    for (const server of world.servers.slice(0, count / 2)) server[fault]();
    return { world, start: () => Array.from({ length }, () => world.redlock()) };
  }

  it.each(["lock", "permit", "writer"] as const)(
    "without a minority, one of the new processes that try at once gets the %s",
    async (kind) => {
      const { world, start } = setUp();
      expect(await countMissedTicks(world, kind, start)).toBe(0);
    },
  );

  it("without a minority, one of the long-lived processes runs each tick", async () => {
    const { world, start } = setUp();
    const machines = start();
    expect(await countMissedTicks(world, "lock", () => machines)).toBe(0);
  });
});

it.each([3, 5])(
  "one of 50 machines runs a job while a minority of %i servers hangs",
  async (count) => {
    const world = new Deployment(count, 100);
    for (const server of world.servers.slice(0, count / 2)) server.hang();
    const start = () => Array.from({ length: 50 }, () => world.redlock());
    expect(await countMissedTicks(world, "lock", start)).toBe(0);
  },
);

it("three machines that try at once each get one of three permits while two of five servers hang", async () => {
  const world = new Deployment(5);
  const jobs = (tick: number) =>
    [0, 1, 2].map((zone) => {
      const redlock = world.redlock({}, (node) => ({
        ...node,
        // Each machine is next to another server.
        async send(command, options) {
          const delayMs = node.name === world.servers[2 + zone]!.name ? 0 : 50;
          await world.sleep(delayMs);
          return node.send(command, options).finally(() => world.sleep(delayMs));
        },
      }));
      return new Semaphore(redlock, `job:${tick}`, 3).tryUsing(() => world.sleep(2_000));
    });
  await world.run(Promise.all(jobs(TICKS)));
  for (const server of world.servers.slice(0, 2)) server.hang();
  let runs = 0;
  for (let tick = 0; tick < TICKS; tick++)
    runs += (await world.run(Promise.all(jobs(tick)))).filter(({ ran }) => ran).length;
  expect(runs).toBe(3 * TICKS);
});

it.each([50, 200, 300, 400])(
  "a server %i ms away decides if another has a stale key",
  async (ms) => {
    const world = new Deployment(3);
    await world.run(world.redlock().using("loads-the-scripts", () => {}));
    world.servers[0]!.execute(["SET", "lock:a", "stale", "PX", "10000"]);
    world.roundTripsMs[2] = ms;
    expect(await world.run(world.redlock().tryAcquire("a"))).not.toBeNull();
  },
);

it("a rival whose majority includes the hung server counts as the holder", async () => {
  const world = new Deployment(3);
  world.servers[0]!.kill();
  await world.run(world.redlock().acquire("a"));
  await world.clock.advance(100);
  world.servers[0]!.restart();
  world.servers[2]!.hang();
  expect(await world.clock.runUntil(world.redlock().tryAcquire("a"), 1_000)).toBeNull();
});

it.each(["lock", "permit", "writer"] as const)(
  "after one denial beside a dead server, a try for a %s frees the far server without waiting for its answer",
  async (kind) => {
    const world = new Deployment(3);
    const [, far, dead] = world.servers;
    await world.run(createLock(kind, world.redlock()).acquire());
    await world.clock.advance(10);
    // A competitor has the near server, and is about to ask the far one.
    far!.flush();
    dead!.kill();
    world.roundTripsMs[1] = 100;
    const sentMs: number[] = [];
    const redlock = world.redlock({ onNodeListMismatch: "ignore" }, (node) => ({
      ...node,
      send(command, options) {
        if (node.name === far!.name) sentMs.push(world.clock.now);
        return node.send(command, options);
      },
    }));
    await world.run(createLock(kind, redlock).tryUsing(() => {}));
    const [attemptMs, undoMs] = sentMs;
    expect(undoMs! - attemptMs!).toBeLessThan(10);
  },
);
