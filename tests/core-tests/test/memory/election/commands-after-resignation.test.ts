import { CounterElection, type RedisNode } from "@redlatch/core";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { expect, it } from "vitest";
import { CAMPAIGN } from "../../../../../packages/core/test/scripts.ts";

const isAsk = ([, script]: readonly string[]): boolean =>
  script === CAMPAIGN.sha || script === CAMPAIGN.lua;

it.each([
  ["A renewal", 2],
  ["The ask that was to win the office", 1],
])("%s that is executed after the resignation gives the office to nobody", async (_, which) => {
  const clock = virtualClock();
  const node = memoryNode({ clock });
  node.execute(["SCRIPT", "LOAD", CAMPAIGN.lua]);
  let asks = 0;
  const reordering: RedisNode = {
    name: "master",
    async send(command) {
      if (isAsk(command) && ++asks === which) {
        await new Promise<void>((resolve) => void clock.after(1_500, resolve));
      }
      return node.send(command);
    },
  };
  const shutdown = new AbortController();
  const election = new CounterElection(reordering, "jobs", { clock, officeDelayMs: 0 });
  const running = election.run(
    ({ signal }) =>
      new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve())),
    { signal: shutdown.signal },
  );
  await clock.advance(which === 1 ? 100 : 2_100);
  expect(asks).toBe(which);
  shutdown.abort();
  await clock.runUntil(running, 2_000);
  await clock.advance(2_000);
  expect(node.dump()).toEqual({});
  expect(clock.pendingTimers).toBe(0);
});
