import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, vi } from "vitest";
import { type Connection, connect } from "../../src/connection/connect.ts";
import { msUntil } from "../../src/supervision/deadline.ts";
import { startWatchdog } from "../../src/supervision/watchdog.ts";
import { callRedlatch } from "../call-redlatch.ts";
import { fakeCommand } from "./fake-command.ts";
import { FakeMachine } from "./fake-machine.ts";

vi.mock("node:child_process");
vi.mock("node:timers/promises", () => import("./fake-timer-promises.ts"));
vi.mock("../../src/connection/connect.ts");
vi.mock("../../src/supervision/watchdog.ts");

/** Runs a command line in virtual time for `ms`. Returns the time left until each deadline that its watchdog got. */
async function listDeadlines(line: string, ms: number): Promise<number[]> {
  const machine = new FakeMachine();
  fakeCommand(machine);
  const redlock = new Redlock([memoryNode()]);
  vi.mocked(connect).mockResolvedValue({ redlock, close: () => redlock.close() } as Connection);
  const leftMs: number[] = [];
  vi.mocked(startWatchdog).mockResolvedValue({
    tell(message) {
      if ("deadline" in message) leftMs.push(msUntil(message.deadline));
    },
    dismiss() {},
  });
  const { ended } = callRedlatch(line, {});
  await vi.advanceTimersByTimeAsync(ms);
  machine.end("command");
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await ended).toEqual({ code: 0, text: "" });
  return leftMs;
}

it.each([
  ["run", 30_000],
  ["run --ttl 20s", 20_000],
  ["run --ttl 20s --wait 1m", 20_000],
  ["run --ttl 20s --permits 2", 20_000],
  ["run --ttl 20s --shared", 20_000],
  ["elect", 15_000],
  ["elect --ttl 20s", 20_000],
])(
  "%s gives its watchdog deadlines just before the keys expire, at first and after each extension",
  async (command, ttlMs) => {
    const [firstMs, ...laterMs] = await listDeadlines(`${command} job -- job`, ttlMs);
    expect(firstMs).toBe(ttlMs * 0.98);
    expect(laterMs.length).toBeGreaterThan(0);
    for (const leftMs of laterMs) expect(leftMs).toSatisfy((ms) => ms >= firstMs! && ms < ttlMs);
  },
);
