import {
  type NamedLock,
  ReadWriteLock,
  type RedisNode,
  type Redlock,
  Semaphore,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createLock, Deployment } from "../deployment.ts";

/** Processes that count their commands, and can all crash at once. */
function createFleet(deployment: Deployment, subscribes = false) {
  const fleet = {
    commands: 0,
    hasCrashed: false,
    start: (): Redlock => deployment.redlock({ ttlMs: 60_000, waitMs: 30_000 }, adapt),
  };
  const adapt = (node: RedisNode): RedisNode => ({
    ...node,
    send(command, options) {
      fleet.commands++;
      return fleet.hasCrashed ? new Promise(() => {}) : node.send(command, options);
    },
    ...(subscribes && {
      subscribe: (channel, listener) =>
        deployment.servers.find(({ name }) => name === node.name)!.subscribe(channel, listener),
    }),
  });
  return fleet;
}

const range = (length: number) => Array.from({ length }, (_, index) => index);
const lineKeys = ({ servers }: Deployment) =>
  servers.flatMap((server) => Object.keys(server.dump()).filter((key) => key.includes(":line")));

describe.each([
  ["poll", false],
  ["subscribe", true],
])("processes that %s", (_, subscribes) => {
  it.each([
    ["lock", 600],
    ["lock", 1_000],
    ["permit", 600],
    ["permit", 850],
    ["writer", 600],
    ["writer", 1_300],
  ] as const)(
    "get a %s in the order in which they came, after a hold of %i ms",
    async (kind, holdMs) => {
      const deployment = new Deployment(3, 10);
      const { start } = createFleet(deployment, subscribes);
      const order: number[] = [];
      const turns = range(8).map(async (index) => {
        await deployment.sleep(60 * index);
        const lease = await createLock(kind, start()).acquire();
        order.push(index);
        await deployment.sleep(index === 0 ? holdMs : 50);
        await lease.release();
      });
      await deployment.run(Promise.all(turns));
      expect(order).toEqual(range(8));
    },
  );

  it.each([1, 3])("do not time out at %i permits if one of them has 20 tasks", async (permits) => {
    const deployment = new Deployment(1);
    const { start } = createFleet(deployment, subscribes);
    const open = () => new Semaphore(start(), "a", permits, { waitMs: 10_000 });
    const tasks: Semaphore[] = [...Array(20).fill(open()), ...range(10).map(open)];
    let timeouts = 0;
    // First come, first served, each call waits for five seconds.
    const work = () => deployment.sleep(170 * permits);
    const loops = tasks.map(async (semaphore) => {
      while (deployment.clock.now < 30_000) await semaphore.using(work).catch(() => timeouts++);
    });
    await deployment.run(Promise.all(loops));
    expect(timeouts).toBe(0);
  });

  it("with a retryDelayMs of 1,000 ask at least every 1.5 seconds", async () => {
    const deployment = new Deployment(3);
    const { start } = createFleet(deployment, subscribes);
    const lease = await deployment.run(start().acquire("a"));
    const waiter = start();
    const delays: number[] = [];
    waiter.on("waiting", ({ delayMs }) => delays.push(delayMs));
    const call = waiter.using("a", { retryDelayMs: 1_000 }, () => {});
    await deployment.clock.advance(10_000);
    await deployment.run(Promise.all([lease.release(), call]));
    expect(Math.max(...delays)).toBe(1_500);
  });

  it("pass a lock on soon if 50 want it at once for 5 ms", async () => {
    const deployment = new Deployment(3, 2);
    const { start } = createFleet(deployment, subscribes);
    await deployment.run(
      Promise.all(range(50).map(() => start().using("a", () => deployment.sleep(5)))),
    );
    // An ideal queue needs a hold and two round trips for each.
    expect(deployment.clock.now).toBeLessThan((50 * (5 + 2 * 2)) / 0.8);
  });

  it("leave a lock idle for under two seconds if 30 of them crash in the line", async () => {
    const deployment = new Deployment(3);
    const [living, doomed] = [
      createFleet(deployment, subscribes),
      createFleet(deployment, subscribes),
    ];
    const lease = await deployment.run(living.start().acquire("a"));
    for (const _ of range(30)) doomed.start().acquire("a");
    await deployment.clock.advance(1_000);
    const last = living.start().acquire("a");
    await deployment.clock.advance(2_000);
    doomed.hasCrashed = true;
    await deployment.run(lease.release());
    const releasedMs = deployment.clock.now;
    await deployment.run(last);
    expect(deployment.clock.now - releasedMs).toBeLessThan(2_000);
  });

  it("learn how many are ahead, and leave the line when they abort or close", async () => {
    const deployment = new Deployment(3);
    const { start } = createFleet(deployment, subscribes);
    const [holder, first, second] = [start(), start(), start()];
    const countWaiters = async () => {
      await deployment.clock.advance(10);
      return (await deployment.run(holder.inspect("a"))).waiters;
    };
    const ahead: number[] = [];
    second.on("waiting", (event) => ahead.push(event.ahead));
    const controller = new AbortController();
    await deployment.run(holder.acquire("a"));
    first.acquire("a", { signal: controller.signal }).catch(() => {});
    expect(await countWaiters()).toBe(1);
    second.acquire("a").catch(() => {});
    expect(await countWaiters()).toBe(2);
    expect(ahead[0]).toBe(1);
    controller.abort();
    expect(await countWaiters()).toBe(1);
    await deployment.run(second.close());
    expect(await countWaiters()).toBe(0);
    await deployment.clock.advance(5_000);
    expect(lineKeys(deployment)).toEqual([]);
  });
});

it("a free lock takes one command to acquire and one to release, and writes no line", async () => {
  const deployment = new Deployment(1);
  const fleet = createFleet(deployment);
  const redlock = fleet.start();
  await deployment.run(redlock.using("a", () => {}));
  fleet.commands = 0;
  await deployment.run(redlock.using("a", () => {}));
  expect(fleet.commands).toBe(2);
  expect(lineKeys(deployment)).toEqual([]);
});

it("the script for a free lock returns before it uses a table function to read the line's arguments", async () => {
  const deployment = new Deployment(1);
  const withoutTableFunctions = (node: RedisNode): RedisNode => ({
    ...node,
    send: ([name, script, ...rest], options) =>
      node.send(
        [name!, name === "EVAL" ? `local table = {} ${script}` : script!, ...rest],
        options,
      ),
  });
  const redlock = deployment.redlock({ waitMs: 1_000 }, withoutTableFunctions);
  await deployment.run(redlock.acquire("a"));
  expect(deployment.clock.now).toBeLessThan(10);
});

it("each release of a busy lock is published on its own channel, for candidates and other listeners", async () => {
  const deployment = new Deployment(1);
  const { start } = createFleet(deployment, true);
  let releases = 0;
  await deployment.servers[0]!.subscribe("lock:a", () => releases++);
  await deployment.run(
    Promise.all(range(5).map(() => start().using("a", () => deployment.sleep(10)))),
  );
  expect(releases).toBe(5);
});

it("waiting 8 s for one holder on three databases takes at most 50 requests", async () => {
  const deployment = new Deployment(3, 10);
  const fleet = createFleet(deployment);
  await deployment.run(deployment.redlock().using("a", () => {}));
  deployment.redlock().using("a", () => deployment.sleep(8_000));
  await deployment.clock.advance(20);
  await deployment.run(fleet.start().using("a", () => {}));
  expect(fleet.commands).toBeLessThanOrEqual(50);
});

it("200 readers of one process wait for the price of one", async () => {
  const countCommands = async (readers: number) => {
    const deployment = new Deployment(1);
    const fleet = createFleet(deployment);
    const lease = await deployment.run(deployment.redlock().acquire("a"));
    const { read } = new ReadWriteLock(fleet.start(), "a");
    const reading = Promise.all(range(readers).map(() => read.using(() => {})));
    await deployment.clock.advance(100);
    fleet.commands = 0;
    await deployment.clock.advance(3_000);
    const { commands } = fleet;
    await deployment.run(Promise.all([lease.release(), reading]));
    return commands;
  };
  expect(await countCommands(200)).toBeLessThanOrEqual((await countCommands(1)) + 1);
});

it("1,000 tasks that share one of their two resources all get them, with one attempt each", async () => {
  const deployment = new Deployment(1);
  const fleet = createFleet(deployment);
  const redlock = fleet.start();
  await deployment.run(
    Promise.all(range(1_000).map((user) => redlock.using(["bank", `user:${user}`], () => {}))),
  );
  expect(fleet.commands).toBeLessThan(2_020);
});

it("a stream of readers over HTTP does not starve a writer", async () => {
  const deployment = new Deployment(1);
  let sent = 0;
  const overHttp = ({ name, send }: RedisNode): RedisNode => ({
    name,
    send: (...args) =>
      deployment
        .sleep(20 + ((++sent * 37) % 60))
        .then(() => send(...args))
        .finally(() => deployment.sleep(20 + ((++sent * 37) % 60))),
  });
  const { read } = new ReadWriteLock(deployment.redlock({}, overHttp), "a");
  const { write } = new ReadWriteLock(deployment.redlock({}, overHttp), "a");
  for (const index of range(800))
    deployment.sleep(5 * index).then(() => read.using(() => deployment.sleep(200)));
  await deployment.clock.advance(500);
  await deployment.run(write.acquire());
  expect(deployment.clock.now).toBeLessThan(2_000);
});

it("a release wakes a task of the same process that polls for a permit", async () => {
  const deployment = new Deployment(3);
  const [ours, theirs] = [1, 2].map(() => new Semaphore(deployment.redlock(), "a", 2));
  await deployment.run(theirs!.acquire());
  const lease = await deployment.run(ours!.acquire());
  const waiting = ours!.acquire();
  await deployment.clock.advance(3_500);
  await deployment.run(Promise.all([lease.release(), waiting]));
  expect(deployment.clock.now).toBeLessThan(3_600);
});

it.each([
  ["a reader", "write", "read"],
  ["a writer", "read", "write"],
] as const)(
  "a process that waits behind %s with both kinds of call gets the lock as soon as it is released",
  async (_, first, second) => {
    const deployment = new Deployment(1);
    const fleet = createFleet(deployment, true);
    const [holder, both, last] = range(3).map(() => new ReadWriteLock(fleet.start(), "a"));
    const lease = await deployment.run((holder![second] as NamedLock).acquire());
    const calls: Promise<void>[] = [];
    for (const side of [both![first], both![second], last!.write]) {
      calls.push(side.using(() => {}));
      await deployment.clock.advance(200);
    }
    fleet.commands = 0;
    await deployment.clock.advance(2_000);
    expect(fleet.commands).toBeLessThan(20);
    const releasedMs = deployment.clock.now;
    await deployment.run(Promise.all([lease.release(), ...calls]));
    expect(deployment.clock.now - releasedMs).toBeLessThan(15);
  },
);
