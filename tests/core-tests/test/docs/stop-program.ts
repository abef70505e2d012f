import { once } from "node:events";
import { text } from "node:stream/consumers";
import type { Lease, Redlock } from "@redlatch/core";
import { editText, type ScriptProcess } from "@redlatch/test-servers";
import { expect } from "vitest";

/** Stops a program as a platform does, and returns how it exited. */
export async function end(
  program: ScriptProcess,
  signal: NodeJS.Signals = "SIGTERM",
): Promise<unknown> {
  program.kill(signal);
  const [complaints, [code]] = await Promise.all([text(program.stderr), once(program, "close")]);
  return { complaints, code };
}

/** Gives a program another time limit for its shutdown, and has it print "stopping" when that time begins. */
export const setTimeLimit = (code: string, ms: number): string =>
  editText(code, ["sleep(10_000)", `(console.log("stopping"), sleep(${ms}))`]);

type SignalPair = [first: NodeJS.Signals, second: NodeJS.Signals];

export const SIGNAL_PAIRS: SignalPair[] = [
  ["SIGINT", "SIGINT"],
  ["SIGTERM", "SIGTERM"],
  ["SIGINT", "SIGTERM"],
];

/** Sends both signals while the program waits for the lock that `holder` has as `lease`, and then releases it. */
export async function expectOneShutdown(
  program: ScriptProcess,
  [first, second]: SignalPair,
  holder: Redlock,
  lease: Lease,
): Promise<void> {
  let printed = "";
  program.stdout.on("data", (data) => {
    printed += data;
  });
  const inspect = () => holder.inspect(lease.resources[0]!);
  await expect.poll(inspect).toHaveProperty("waiters", 1);
  const ended = end(program, first);
  await expect.poll(() => printed).toContain("stopping");
  program.kill(second);
  await lease.release();
  expect(await ended).toEqual({ complaints: "", code: 0 });
  expect(printed.match(/stopping/g)).toHaveLength(1);
  expect(await inspect()).toHaveProperty("verdict", "free");
}
