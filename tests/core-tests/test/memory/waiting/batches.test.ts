import { type RedisNode, Semaphore } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

const HOLD_MS = 200;

describe.each([
  { servers: 1, canSubscribe: true, permits: 1 },
  { servers: 3, canSubscribe: true, permits: 1 },
  { servers: 1, canSubscribe: false, permits: 1 },
  { servers: 1, canSubscribe: true, permits: 3 },
  { servers: 1, canSubscribe: false, permits: 3 },
])("%j", ({ servers, canSubscribe, permits }) => {
  /** Starts each batch in a new process, with `calls` for each permit. Returns the errors of all calls. */
  async function runBatches(batches: { atMs: number; calls: number }[]): Promise<string[]> {
    const deployment = new Deployment(servers);
    const adapt = (node: RedisNode) => (canSubscribe ? deployment.subscribing(node) : node);
    const work = () => deployment.sleep(deployment.vary(HOLD_MS));
    const errors: string[] = [];
    const running = batches.map(async ({ atMs, calls }) => {
      const redlock = deployment.redlock({}, adapt);
      const semaphore = new Semaphore(redlock, "a", permits);
      const call = () => (permits === 1 ? redlock.using("a", work) : semaphore.using(work));
      await deployment.sleep(atMs);
      const all = Array.from({ length: calls * permits }, call);
      await Promise.all(all.map((each) => each.catch(({ code }) => errors.push(code))));
    });
    await deployment.run(Promise.all(running));
    return errors;
  }

  // In the order of their arrival, these calls wait for at most 8 of their 10 seconds.
  it.each([1, 3])(
    "a batch that found the lock free does not time out behind the later batches of %i processes",
    async (processes) => {
      const later = Array.from({ length: processes }, (_, index) => ({
        atMs: 5_000 + 20 * index,
        calls: 30 / processes,
      }));
      expect(await runBatches([{ atMs: 0, calls: 35 }, ...later])).toEqual([]);
    },
  );
});
