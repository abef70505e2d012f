import { setTimeout as sleep } from "node:timers/promises";
import { type Redlock, Semaphore } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";

type Work = () => Promise<void>;

const CALLS = 12;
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

it.each(Object.entries(KINDS))(
  "a batch that found a %s free goes before most of a later batch",
  async (_, createLock) => {
    // After a wake-up, two processes race for the lock, and the load of the machine would decide the order.
    const connect = async () => createLock(await bed.client({ waitMs: 30_000, wakeUp: false }));
    const [earlier, later] = [await connect(), await connect()];
    const order: string[] = [];
    const runBatch = (name: string, lock: typeof earlier) => {
      const work = async () => {
        order.push(name);
        if (order.length === 1)
          await pollUntil("the later batch waits", async () => (await lock.inspect()).waiters > 0);
        await sleep(HOLD_MS);
      };
      return Promise.all(Array.from({ length: CALLS }, () => lock.using(work)));
    };

    const running = runBatch("earlier", earlier);
    await pollUntil("the earlier batch has begun", () => order.length > 0);
    await Promise.all([running, runBatch("later", later)]);

    const overtaking = order.lastIndexOf("earlier") + 1 - CALLS;
    expect(overtaking, order.join()).toBeLessThanOrEqual(CALLS / 2);
    await bed.expectNothingLeft();
  },
);
