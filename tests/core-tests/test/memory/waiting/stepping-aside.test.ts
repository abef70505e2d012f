import type { Redlock } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { times } from "../../../tools/workloads/loads.ts";
import { Deployment } from "../deployment.ts";

describe.each([1, 3])("on %i servers", (serverCount) => {
  /**
   * A call for "hot" and "a" is first in the line of "hot", and two other processes wait behind it. Another task of its
   * process holds "a" when "hot" is released.
   */
  async function releaseHotWhileOtherIsHeld() {
    const deployment = new Deployment(serverCount);
    const start = () => deployment.redlock({}, (node) => deployment.subscribing(node));
    const turns: { name: string; atMs: number }[] = [];
    const take = (name: string, redlock: Redlock, resources: string[]) =>
      redlock.using(resources, () => {
        turns.push({ name, atMs: deployment.clock.now });
        return deployment.sleep(200);
      });

    const hot = await deployment.run(start().acquire("hot"));
    const own = start();
    const calls = [take("both", own, ["hot", "a"])];
    for (const name of ["second", "third"]) {
      await deployment.clock.advance(50);
      calls.push(take(name, start(), ["hot"]));
    }
    // During a long hold the waiters visit rarely, so their entries last long.
    await deployment.clock.advance(6_000);
    calls.push(own.using("a", () => deployment.sleep(100)));
    await deployment.clock.advance(10);
    const releasedMs = deployment.clock.now;
    await deployment.run(Promise.all([hot.release(), ...calls]));
    return { turns, releasedMs };
  }

  it("a call that waits for another resource in its own process leaves a free lock to the next waiter", async () => {
    const { turns, releasedMs } = await releaseHotWhileOtherIsHeld();
    expect(turns[0]?.name).toBe("second");
    expect(turns[0]!.atMs - releasedMs).toBeLessThan(20);
  });

  it("a call that has stepped aside returns to its place in the line", async () => {
    const { turns } = await releaseHotWhileOtherIsHeld();
    expect(turns.map(({ name }) => name)).toEqual(["second", "both", "third"]);
  });
});

it("a call does not starve while other processes keep one resource busy, and its own process the other", async () => {
  const deployment = new Deployment(1);
  const start = () => deployment.redlock({}, (node) => deployment.subscribing(node));
  let isOver = false;
  async function keepBusy(redlock: Redlock, resource: string) {
    while (!isOver) await redlock.using(resource, () => deployment.sleep(deployment.vary(200)));
  }
  const own = start();
  const tasks = [keepBusy(own, "b"), ...times(2, () => keepBusy(start(), "a"))];

  let timeouts = 0;
  for (let call = 0; call < 10; call++) {
    await deployment.clock.advance(deployment.vary(500));
    await deployment.run(own.using(["a", "b"], () => {})).catch(() => timeouts++);
  }
  isOver = true;
  await deployment.run(Promise.all(tasks));
  expect(timeouts).toBe(0);
});
