import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it } from "vitest";
import { useLock } from "../src/acquisition/use-lock.ts";
import type { Connection } from "../src/connection/connect.ts";
import { lockedSection } from "../src/demo/sections.ts";
import { captureTerminal } from "./capture.ts";

/** Returns a Redlock, and work that deletes its lock. */
function createLosingWork() {
  const node = memoryNode();
  const redlock = new Redlock([node]);
  return { redlock, loseLock: async () => node.flush() };
}

it.each([0, 1_000])(
  "with a wait of %i ms, run leaves the exit code after a loss to its work",
  async (wait) => {
    const { redlock, loseLock } = createLosingWork();
    const options = { wait, ttl: 30_000, owner: "ann", fencing: false };
    const work = () => loseLock().then(() => 3);
    expect(await useLock({ redlock } as Connection, "job", options, captureTerminal(), work)).toBe(
      3,
    );
  },
);

it("the demo does not count a lease as lost in time if its worker has written", async () => {
  const { redlock, loseLock } = createLosingWork();
  const section = lockedSection(() => redlock, "counter", 30_000);
  await expect(
    section("worker-1", loseLock, new AbortController().signal),
  ).resolves.toBeUndefined();
});
