import { setTimeout as sleep } from "node:timers/promises";
import { type Redlock, Semaphore } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";

type Work = () => Promise<void>;

const CALLS = { earlier: 6, later: 20 };
/** Longer than a streak, so that each call has to ask the server. */
const HOLD_MS = 70;

const bed = new Testbed(ioredis(10_000), 1);

const KINDS = {
  lock: (redlock: Redlock) => ({
    using: (work: Work) => redlock.using("a", work),
    inspect: () => redlock.inspect("a"),
  }),
  semaphore: (redlock: Redlock) => new Semaphore(redlock, "a", 1),
};

it.each([
  { kind: "lock", wakeUp: true },
  { kind: "lock", wakeUp: false },
  { kind: "semaphore", wakeUp: true },
  { kind: "semaphore", wakeUp: false },
] as const)(
  "a batch that found the lock free does not wait for most of a larger, later batch: %j",
  async ({ kind, wakeUp }) => {
    const connect = async () => KINDS[kind](await bed.client({ waitMs: 30_000, wakeUp }));
    const [earlier, later] = [await connect(), await connect()];
    const order: string[] = [];
    const runBatch = (name: keyof typeof CALLS, lock: typeof earlier) => {
      const work = async () => {
        order.push(name);
        if (order.length === 1)
          await pollUntil("the later batch waits", async () => (await lock.inspect()).waiters > 0);
        await sleep(HOLD_MS);
      };
      return Promise.all(Array.from({ length: CALLS[name] }, () => lock.using(work)));
    };

    const running = runBatch("earlier", earlier);
    await pollUntil("the earlier batch has begun", () => order.length > 0);
    await Promise.all([running, runBatch("later", later)]);

    // The later batch may win the race after each release of the earlier one.
    const overtaking = order.lastIndexOf("earlier") + 1 - CALLS.earlier;
    expect(overtaking, order.join()).toBeLessThanOrEqual(CALLS.later / 2);
    await bed.expectNothingLeft();
  },
);
