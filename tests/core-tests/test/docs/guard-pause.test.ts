import { Election, once, type Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";

type Call = (redlock: Redlock, work: () => void) => Promise<unknown>;

it.each<[name: string, seconds: number, call: Call]>([
  ["a plain lock", 15, (redlock, work) => redlock.using("a", work)],
  ["a lock with `fencing`", 30, (redlock, work) => redlock.using("a", { fencing: true }, work)],
  ["`once`", 30, (redlock, work) => once(redlock, "a", { keepMs: 1_000 }, work)],
  ["an election", 30, (redlock, work) => new Election(redlock, "a").run(work, { once: true })],
])("with a restart guard of 15 seconds, %s pauses for %d seconds", async (_, seconds, call) => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock({ restartGuard: { maxTtlMs: 15_000 }, waitMs: 60_000 });
  redlock.on("nodeFailed", () => {});
  const startMs = deployment.clock.now;
  let pausedMs = 0;
  await deployment.run(
    call(redlock, () => {
      pausedMs = deployment.clock.now - startMs;
    }),
  );
  expect(pausedMs).toBeGreaterThanOrEqual(seconds * 1_000);
  expect(pausedMs).toBeLessThan((seconds + 5) * 1_000);
});
