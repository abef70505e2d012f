import {
  ReadWriteLock,
  type RedisNode,
  type Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "./deployment.ts";

const range = (length: number) => Array.from({ length }, (_, index) => index);

/** Processes that subscribe on one server, and count what they send and get. */
class Fleet {
  readonly deployment = new Deployment(1);
  commands = 0;
  messages = 0;

  start(options?: RedlockOptions): Redlock {
    return this.deployment.redlock({ waitMs: 60_000, ...options }, (node) => this.#count(node));
  }

  /** Lets each task lock `turns` times, and returns the commands and messages for each lock. */
  async measure(tasks: readonly (() => Promise<unknown>)[], turns = 1) {
    const repeat = async (task: () => Promise<unknown>): Promise<void> => {
      for (const _ of range(turns)) await task();
    };
    await this.deployment.run(Promise.all(tasks.map(repeat)));
    const locks = tasks.length * turns;
    return { commands: this.commands / locks, messages: this.messages / locks };
  }

  #count(node: RedisNode): RedisNode {
    const { subscribe } = this.deployment.subscribing(node, () => this.messages++);
    return {
      ...node,
      send: (...args) => {
        this.commands++;
        return node.send(...args);
      },
      subscribe: (...args) => {
        // A subscription is ended by another command.
        this.commands += 2;
        return subscribe!(...args);
      },
    };
  }
}

type LockOnce = (fleet: Fleet, process: number) => Promise<unknown>;

const holdLock =
  (options: RedlockOptions): LockOnce =>
  (fleet) =>
    fleet.start(options).using("a", () => fleet.deployment.sleep(10));

/** Lets 8 processes lock again and again. */
function keepBusy(holdMs: number) {
  const fleet = new Fleet();
  const tasks = range(8).map(() => {
    const redlock = fleet.start();
    return () => redlock.using("a", () => fleet.deployment.sleep(holdMs));
  });
  return fleet.measure(tasks, 15);
}

it.each<[string, LockOnce]>([
  ["for a lock", holdLock({})],
  ["with a retryDelayMs of 200", holdLock({ retryDelayMs: 200 })],
  [
    "as readers among writers",
    (fleet, process) => {
      const { read, write } = new ReadWriteLock(fleet.start(), "a");
      return (process % 4 === 0 ? write : read).using(() => fleet.deployment.sleep(20));
    },
  ],
])(
  "commands and messages per lock at most double if 200 processes wait %s instead of 20",
  async (_, lockOnce) => {
    const measure = (processes: number) => {
      const fleet = new Fleet();
      const arrive = (process: number) => () =>
        fleet.deployment.sleep(process / 10).then(() => lockOnce(fleet, process));
      return fleet.measure(range(processes).map(arrive));
    };
    const [few, many] = [await measure(20), await measure(200)];
    expect(many.commands).toBeLessThan(2 * few.commands);
    expect(many.messages).toBeLessThan(2 * few.messages);
  },
);

it("a release reaches few subscribers, whether 20 or 200 processes wait now and then", async () => {
  const measure = (processes: number) => {
    const fleet = new Fleet();
    const { deployment } = fleet;
    const redlocks = range(processes).map(() => fleet.start());
    let arrivalMs = 0;
    const calls = range(200).map((call) => {
      arrivalMs += deployment.nextArrivalMs(10);
      const arrival = deployment.sleep(arrivalMs);
      return () =>
        arrival.then(() => redlocks[call % processes]!.using("a", () => deployment.sleep(5)));
    });
    return fleet.measure(calls);
  };
  const [few, many] = [await measure(20), await measure(200)];
  expect(many.messages).toBeLessThan(Math.min(4, 2 * few.messages));
});

it.each([10, 100])(
  "a change of holder among 8 busy processes costs about one message, with holds of %i ms",
  async (holdMs) => {
    const { messages } = await keepBusy(holdMs);
    expect(messages).toBeLessThan(1.5);
  },
);

it("a change of holder among 8 busy processes costs at most six commands, with holds of 10 ms", async () => {
  const { commands } = await keepBusy(10);
  expect(commands).toBeLessThan(6);
});

it("waiters for permits that expire together send at most 20 commands for each", async () => {
  const fleet = new Fleet();
  const tasks = range(30).map(() => {
    const semaphore = new Semaphore(fleet.start(), "a", 10);
    return () => semaphore.using({ minHoldMs: 1_000 }, () => {});
  });
  const { commands } = await fleet.measure(tasks, 2);
  expect(commands).toBeLessThan(20);
});

it("tasks that pass a lock on with fencing tokens do not make other processes ask more often", async () => {
  const fleet = new Fleet();
  const tasks = range(6).flatMap(() => {
    const redlock = fleet.start({ fencing: true });
    return range(3).map(() => () => redlock.using("a", () => fleet.deployment.sleep(5)));
  });
  const { commands } = await fleet.measure(tasks, 12);
  expect(commands).toBeLessThan(3.4);
});

it("each release of a busy lock is published on its own channel, for candidates and other listeners", async () => {
  const fleet = new Fleet();
  let releases = 0;
  await fleet.deployment.servers[0]!.subscribe("lock:a", () => releases++);
  await fleet.measure(range(5).map((process) => () => holdLock({})(fleet, process)));
  expect(releases).toBe(5);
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
