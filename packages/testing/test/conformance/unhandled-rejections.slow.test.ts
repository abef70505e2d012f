import { defineNode } from "@redlatch/core";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type LockScenario, lockScenarios } from "../../src/conformance.ts";
import { memoryNode } from "../../src/index.ts";
import { finish } from "./finish.ts";

/** By then, each scenario has started the calls that it awaits only later. */
const MOST_COMMANDS = 12;

let unhandled: unknown[];
const onUnhandled = (reason: unknown) => void unhandled.push(reason);

beforeEach(() => {
  unhandled = [];
  process.on("unhandledRejection", onUnhandled);
  vi.spyOn(console, "warn").mockReturnValue();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  process.off("unhandledRejection", onUnhandled);
});

/** Runs a scenario over a node that answers `count` commands, and then fails. */
async function runUntilFailure({ run }: LockScenario, count: number): Promise<void> {
  const memory = memoryNode();
  let left = count;
  const node = defineNode("failing", async (command) => {
    if (left-- <= 0) throw new Error("connection refused");
    return memory.send(command);
  });
  await finish(run([node], { ttlMs: 400, cycles: 20 })).catch(() => {});
  // Node reports an unhandled rejection only at the end of a turn of its event loop.
  await vi.advanceTimersByTimeAsync(0);
}

it.each(lockScenarios)(
  "a node that fails in the middle of a scenario causes no unhandled rejection: $name",
  async (scenario) => {
    for (let count = 0; count <= MOST_COMMANDS; count++) await runUntilFailure(scenario, count);
    expect(unhandled).toEqual([]);
  },
);
