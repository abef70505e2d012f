import { type RedisNode, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";
import { heard } from "../test-setup.ts";

const times = <Value>(count: number, create: () => Value): Value[] =>
  Array.from({ length: count }, create);

const readCodes = (outcomes: PromiseSettledResult<unknown>[]): unknown[] =>
  outcomes.map((outcome) => (outcome.status === "rejected" ? outcome.reason.code : "resolved"));

/** Like a node over HTTP, whose requests overtake each other. */
const withoutOrder =
  (world: Deployment) =>
  ({ name, send }: RedisNode): RedisNode => ({
    name,
    atMostOnce: true,
    send: (...request) => world.sleep(world.nextArrivalMs(5)).then(() => send(...request)),
  });

it.each([
  [1, "lock"],
  [3, "lock"],
  [3, "permit"],
])(
  "on %i servers, a task whose %s is lost throws although its keys are reused",
  async (count, kind) => {
    const world = new Deployment(count);
    const redlock = world.redlock();
    const semaphore = new Semaphore(redlock, "a", 1);
    const use = (work: () => unknown) =>
      kind === "lock" ? redlock.using("a", work) : semaphore.using(work);
    const acquired = heard(redlock, "acquired");
    const lose = () => {
      for (const server of world.servers) server.flush();
    };
    const calls = [() => world.sleep(5), () => world.sleep(5).then(lose), () => world.sleep(5)];
    const outcomes = await world.run(Promise.allSettled(calls.map(use)));
    expect(acquired.map(({ attempts }) => attempts)).toEqual([1, 0, 0]);
    expect(readCodes(outcomes)).toEqual(["resolved", "LEASE_LOST", "LEASE_LOST"]);
  },
);

it("the task that has reused lost keys is told within a round trip, and the one after it gets new keys", async () => {
  const world = new Deployment(1, 4);
  const redlock = world.redlock();
  let isAborted: boolean | undefined;
  const calls = [
    redlock.using("a", () => world.servers[0]!.flush()),
    redlock.using("a", async ({ signal }) => {
      await world.sleep(5);
      isAborted = signal.aborted;
    }),
    redlock.using("a", () => {}),
  ];
  const outcomes = await world.run(Promise.allSettled(calls));
  expect(isAborted).toBe(true);
  expect(readCodes(outcomes)).toEqual(["LEASE_LOST", "LEASE_LOST", "resolved"]);
});

it("a task whose lock is lost throws although the next one hands the keys over", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({}, (node) => ({ ...node, send: node.send, ordered: true }));
  const calls = [
    redlock.using("a", () => world.servers[0]!.flush()),
    redlock.acquire("a").then((lease) => lease.handOver()),
  ];
  expect(readCodes(await world.run(Promise.allSettled(calls)))).toEqual(["LEASE_LOST", "resolved"]);
});

it("with keepLostKeys, each task that has reused lost keys throws on nodes without order", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ keepLostKeys: true }, ({ name, send }) => ({
    name,
    atMostOnce: true,
    send: (...request) => world.sleep(10).then(() => send(...request)),
  }));
  const lose = () => world.servers[0]!.flush();
  const tasks = [lose, () => world.sleep(1), () => world.sleep(1), () => world.sleep(50)];
  const outcomes = await world.run(
    Promise.allSettled(tasks.map((task) => redlock.using("a", task))),
  );
  expect(readCodes(outcomes)).toEqual(times(4, () => "LEASE_LOST"));
});

it("reused keys report no loss if only a minority has lost them", async () => {
  const world = new Deployment(3);
  const redlock = world.redlock();
  const calls = times(3, () => redlock.using("a", () => world.servers[0]!.flush()));
  expect(readCodes(await world.run(Promise.allSettled(calls)))).toEqual(times(3, () => "resolved"));
});

it.each([
  [1, 1],
  [3, 3],
  [3, 1],
])(
  "reused keys report no false loss on %i nodes, of which %i have no order",
  async (count, unordered) => {
    const world = new Deployment(count);
    const redlock = world.redlock({}, (node) =>
      Number(node.name.slice(1)) < unordered ? withoutOrder(world)(node) : node,
    );
    const [acquired, losses] = [heard(redlock, "acquired"), heard(redlock, "lost")];
    // A node that has never had the keys denies each check, so one more denial would be a majority.
    if (count === 3) world.servers[2]!.execute(["SET", "lock:a", "other"]);
    for (let round = 0; round < 50; round++)
      await world.run(Promise.allSettled(times(8, () => redlock.using("a", () => world.sleep(1)))));
    expect(acquired.filter(({ attempts }) => attempts === 0).length).toBeGreaterThan(200);
    expect(losses).toEqual([]);
  },
);

it("the release of reused keys gets its whole timeout after it has waited for their check", async () => {
  const world = new Deployment(1, 350);
  const redlock = world.redlock({}, ({ name, send }) => ({ name, atMostOnce: true, send }));
  await world.run(redlock.using("b", { nodeTimeoutMs: 2_000 }, () => {}));
  const released = heard(redlock, "released");
  await world.run(Promise.all(times(2, () => redlock.using("a", () => {}))));
  expect(released.map(({ outcome }) => outcome)).toEqual(["released", "released"]);
});

it("a batch of short tasks shares its checks, and still learns of a loss", async () => {
  const world = new Deployment(1, 30);
  let commands = 0;
  const redlock = world.redlock({ onNodeListMismatch: "ignore" }, ({ name, send }) => ({
    name,
    atMostOnce: true,
    send(...request) {
      commands++;
      return send(...request);
    },
  }));
  const calls = times(1_000, () => redlock.using("a", () => world.servers[0]!.flush()));
  const outcomes = await world.run(Promise.allSettled(calls));
  expect(new Set(readCodes(outcomes))).toEqual(new Set(["LEASE_LOST"]));
  expect(commands).toBeLessThan(12);
});

it.each([1, 3])(
  "a busy lock with holds of 2 ms is in use over 90 percent of the time on %i servers",
  async (count) => {
    const world = new Deployment(count);
    const redlock = world.redlock();
    const HOLDS = 200;
    const work = async () => {
      for (let hold = 0; hold < HOLDS; hold++) await redlock.using("a", () => world.sleep(2));
    };
    await world.run(Promise.all(times(4, work)));
    expect((4 * HOLDS * 2) / world.clock.now).toBeGreaterThan(0.9);
  },
);
