import {
  Election,
  once,
  ReadWriteLock,
  type RedisNode,
  type Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import { expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../deployment.ts";

// These tests pin what the JSDoc of `waitMs` says about the order of calls.

type RunLocked = (work: () => Promise<void>) => Promise<unknown>;

const lock =
  (redlock: Redlock, resources = ["a"]): RunLocked =>
  (work) =>
    redlock.using(resources, work);

const permits =
  (semaphore: Semaphore, weight = 1): RunLocked =>
  (work) =>
    semaphore.using({ weight }, work);

const read =
  (redlock: Redlock): RunLocked =>
  (work) =>
    new ReadWriteLock(redlock, "a").read.using(work);

const write =
  (redlock: Redlock): RunLocked =>
  (work) =>
    new ReadWriteLock(redlock, "a").write.using(work);

function setUp({ servers = 3, canSubscribe = true } = {}) {
  const deployment = new Deployment(servers);

  const createProcess = (options: RedlockOptions = {}, adapt = (node: RedisNode) => node) =>
    deployment.redlock(options, (node) =>
      adapt(canSubscribe ? deployment.subscribing(node) : node),
    );

  /** Starts the calls `gapMs` apart. Returns their numbers, from 1, in the order in which their work began. */
  async function runCalls(
    calls: readonly RunLocked[],
    { gapMs = 400, firstHoldMs = 1_500, holdMs = 200 } = {},
  ): Promise<number[]> {
    const order: number[] = [];
    const running = calls.map(async (call, index) => {
      await deployment.sleep(index * gapMs);
      await call(() => {
        order.push(index + 1);
        return deployment.sleep(index === 0 ? firstHoldMs : holdMs);
      });
    });
    await deployment.run(Promise.all(running));
    return order;
  }

  /** Like a node over HTTP whose first request has to open a connection. */
  function delayFirstCommand(node: RedisNode): RedisNode {
    let commands = 0;
    return {
      ...node,
      ordered: false,
      async send(command, options) {
        if (++commands === 1) await deployment.sleep(20);
        return node.send(command, options);
      },
    };
  }

  return { deployment, createProcess, runCalls, delayFirstCommand };
}

const SETUPS = [
  { servers: 1, canSubscribe: true },
  { servers: 3, canSubscribe: true },
  { servers: 1, canSubscribe: false },
  { servers: 3, canSubscribe: false },
];

/** With this many calls, a random order is hardly ever the order of their arrival. */
const EIGHT = [1, 2, 3, 4, 5, 6, 7, 8];

/** The first call holds the lock until all others wait. */
const ALL_WAIT = { gapMs: 100, firstHoldMs: 3_000 };

it.each(SETUPS)(
  "processes with one call each get the lock in the order in which they asked: %j",
  async (setup) => {
    const { createProcess, runCalls } = setUp(setup);
    const calls = EIGHT.map(() => lock(createProcess()));
    expect(await runCalls(calls, ALL_WAIT)).toEqual(EIGHT);
  },
);

it("concurrent calls of one process keep their order, even if the first command is slow", async () => {
  const { createProcess, runCalls, delayFirstCommand } = setUp();
  const a = lock(createProcess({}, delayFirstCommand));
  expect(await runCalls([a, a, a], { gapMs: 0 })).toEqual([1, 2, 3]);
});

it.each(SETUPS)("three calls in the processes A, A and B run as 1, 3, 2: %j", async (setup) => {
  const { createProcess, runCalls } = setUp(setup);
  const [a, b] = [lock(createProcess()), lock(createProcess())];
  expect(await runCalls([a, a, b])).toEqual([1, 3, 2]);
});

it.each(SETUPS)(
  "five calls in A, A, A, A and B run as 1, 2, 5, 3, 4 if B asks during the second hold: %j",
  async (setup) => {
    const { createProcess, runCalls } = setUp(setup);
    const [a, b] = [lock(createProcess()), lock(createProcess())];
    expect(await runCalls([a, a, a, a, b])).toEqual([1, 2, 5, 3, 4]);
  },
);

it("every process that asks during a hold overtakes the holder's next call", async () => {
  const { createProcess, runCalls } = setUp();
  const a = lock(createProcess());
  const others = [1, 2, 3].map(() => lock(createProcess()));
  expect(await runCalls([a, a, ...others], { gapMs: 200 })).toEqual([1, 3, 4, 5, 2]);
});

it("another process overtakes a call that waits behind a waiting call of its own process", async () => {
  const { createProcess, runCalls } = setUp();
  const [holder, a, b] = [lock(createProcess()), lock(createProcess()), lock(createProcess())];
  expect(await runCalls([holder, a, a, b])).toEqual([1, 2, 4, 3]);
});

/**
 * During the first hold, process A queues the calls 2 to 7 together. Another process asks at each of `laterMs`, and its
 * commands take `extraMs` longer. The second hold begins after 1,500 ms, and the third after 1,900.
 */
function runBacklog(
  setup: (typeof SETUPS)[number],
  { laterMs, extraMs }: { laterMs: number[]; extraMs: number },
): Promise<number[]> {
  const { deployment, createProcess, runCalls } = setUp(setup);
  const delay = (node: RedisNode): RedisNode => ({
    ...node,
    send: (...args) => deployment.sleep(extraMs).then(() => node.send(...args)),
  });
  const after =
    (ms: number, call: RunLocked): RunLocked =>
    (work) =>
      deployment.sleep(ms).then(() => call(work));
  const holder = lock(createProcess());
  const backlog = Array<RunLocked>(6).fill(after(100, lock(createProcess())));
  const later = laterMs.map((ms) => after(ms, lock(createProcess({}, delay))));
  return runCalls([holder, ...backlog, ...later], { gapMs: 0, holdMs: 400 });
}

it.each(SETUPS)("a later call follows the first call of a new backlog: %j", async (setup) => {
  const order = await runBacklog(setup, { laterMs: [1_000], extraMs: 2 });
  expect(order).toEqual([1, 2, 8, 3, 4, 5, 6, 7]);
});

it.each(SETUPS)("a still later call can wait for all the rest of a backlog: %j", async (setup) => {
  const order = await runBacklog(setup, { laterMs: [1_000, 2_200], extraMs: 2 });
  expect(order).toEqual([1, 2, 8, 3, 4, 5, 6, 7, 9]);
});

it("a later call overtakes a backlog if its attempt is the first to arrive after a release", async () => {
  const setup = { servers: 1, canSubscribe: true };
  const order = await runBacklog(setup, { laterMs: [1_000, 2_200], extraMs: 0 });
  expect(order).toEqual([1, 2, 8, 3, 9, 4, 5, 6, 7]);
});

it("only a few later processes go before a backlog, however many ask during a hold", async () => {
  const laterMs = Array.from({ length: 12 }, (_, index) => 500 + 50 * index);
  const order = await runBacklog({ servers: 1, canSubscribe: true }, { laterMs, extraMs: 2 });
  const overtaking = order.slice(order.indexOf(2) + 1, order.indexOf(3));
  // The eighth draws the backlog's ticket, so their process IDs decide.
  expect(overtaking.length).toBeOneOf([7, 8]);
});

it("a lighter call of another process overtakes a heavy call that waits for its own process", async () => {
  const { createProcess, runCalls } = setUp();
  const heavy = permits(new Semaphore(createProcess(), "a", 3), 2);
  const light = permits(new Semaphore(createProcess(), "a", 3));
  expect(await runCalls([heavy, heavy, light])).toEqual([1, 3, 2]);
});

it("concurrent calls of two Redlocks run in the order in which their commands arrive", async () => {
  const { createProcess, runCalls, delayFirstCommand } = setUp();
  const calls = [lock(createProcess({}, delayFirstCommand)), lock(createProcess())];
  expect(await runCalls(calls, { gapMs: 0 })).toEqual([2, 1]);
});

it("concurrent calls of one Redlock in a Cloudflare Worker can overtake each other", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const { createProcess, runCalls, delayFirstCommand } = setUp();
  const a = lock(createProcess({}, delayFirstCommand));
  expect(await runCalls([a, a], { gapMs: 0 })).toEqual([2, 1]);
});

it("concurrent calls of one process for the last free permit can overtake each other", async () => {
  const { deployment, createProcess, runCalls, delayFirstCommand } = setUp();
  const lease = await deployment.run(new Semaphore(createProcess(), "a", 2).acquire());
  const a = permits(new Semaphore(createProcess({}, delayFirstCommand), "a", 2));
  expect(await runCalls([a, a], { gapMs: 0 })).toEqual([2, 1]);
  await deployment.run(lease.release());
});

it("a reader overtakes an earlier writer of its process", async () => {
  const { createProcess, runCalls } = setUp();
  const a = createProcess();
  expect(await runCalls([write(a), write(a), read(a)])).toEqual([1, 3, 2]);
});

it("after a short hold, a writer overtakes an earlier reader of its process", async () => {
  const { createProcess, runCalls } = setUp();
  const a = createProcess();
  const calls = [write(a), read(a), write(a)];
  expect(await runCalls(calls, { gapMs: 10, firstHoldMs: 30 })).toEqual([1, 3, 2]);
});

it("a call for a and c overtakes a call of its process that waits for a and b", async () => {
  const { createProcess, runCalls } = setUp();
  const [holder, a] = [createProcess(), createProcess()];
  const calls = [lock(holder, ["b"]), lock(a, ["a", "b"]), lock(a, ["a", "c"])];
  expect(await runCalls(calls)).toEqual([1, 3, 2]);
});

it("a waiter that is paused when its turn comes is overtaken, and then returns to its place", async () => {
  const { deployment, createProcess, runCalls } = setUp();
  const [fromMs, untilMs] = [1_400, 2_400];
  const paused = createProcess({}, (node) => ({
    ...node,
    async send(command, options) {
      const { now } = deployment.clock;
      if (now >= fromMs && now < untilMs) await deployment.sleep(untilMs - now);
      return node.send(command, options);
    },
  }));
  const calls = [createProcess(), paused, createProcess(), createProcess()].map((one) => lock(one));
  expect(await runCalls(calls, { holdMs: 2_000 })).toEqual([1, 3, 2, 4]);
});

it("a waiter with a long retryDelayMs can miss its turn", async () => {
  const { createProcess, runCalls } = setUp({ canSubscribe: false });
  const slow = createProcess({ retryDelayMs: 1_000 });
  const calls = [createProcess(), slow, createProcess()].map((one) => lock(one));
  expect(await runCalls(calls, { gapMs: 200 })).toEqual([1, 3, 2]);
});

it("waiters lose their order if the servers restart without their data", async () => {
  const { deployment, createProcess, runCalls } = setUp();
  deployment.clock.after(2_000, () => {
    for (const server of deployment.servers) server.restart();
  });
  // The first call loses its lock in the restart.
  const calls = EIGHT.map(() => lock(createProcess({ onLost: "return" })));
  const order = await runCalls(calls, ALL_WAIT);
  expect(order).not.toEqual(EIGHT);
  expect(order.toSorted()).toEqual(EIGHT);
});

it("waiters lose their order in an outage, even if the servers keep their data", async () => {
  const { deployment, createProcess, runCalls } = setUp();
  deployment.clock.after(1_000, () => {
    for (const server of deployment.servers) server.kill();
  });
  deployment.clock.after(4_000, () => {
    for (const server of deployment.servers) server.restart({ persistence: "all" });
  });
  const calls = EIGHT.map(() => lock(createProcess({ waitMs: 60_000 })));
  const order = await runCalls(calls, ALL_WAIT);
  expect(order).not.toEqual(EIGHT);
  expect(order.toSorted()).toEqual(EIGHT);
});

it("processes that call once retry its failed work in no particular order", async () => {
  const { createProcess, runCalls } = setUp();
  const calls = EIGHT.map((): RunLocked => {
    const redlock = createProcess();
    return (work) => {
      const fail = () => work().then(() => Promise.reject(new Error("no result")));
      return expect(once(redlock, "a", { keepMs: 1_000 }, fail)).rejects.toThrow("no result");
    };
  });
  const order = await runCalls(calls, ALL_WAIT);
  expect(order).not.toEqual(EIGHT);
  expect(order.toSorted()).toEqual(EIGHT);
});

it("the candidates of an election lead in no particular order", async () => {
  const { createProcess, runCalls } = setUp();
  const calls = EIGHT.map((): RunLocked => {
    const election = new Election(createProcess(), "a");
    return (work) => election.run(work, { once: true });
  });
  const order = await runCalls(calls, ALL_WAIT);
  expect(order).not.toEqual(EIGHT);
  expect(order.toSorted()).toEqual(EIGHT);
});
