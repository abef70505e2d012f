import { runInNewContext } from "node:vm";
import { Redlock, runScheduled } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, vi } from "vitest";

const DUE_MS = Date.parse("2027-01-01T03:00:00Z");
const work = (): void => {};

it.each<[unknown[], ErrorConstructor, string]>([
  [["job", undefined, work], TypeError, "got undefined: pass the time on the schedule"],
  [["job", null, work], TypeError, "got null: pass the time on the schedule"],
  [["job", "", work], TypeError, 'got "": pass the time on the schedule'],
  [["job", new Date(NaN), work], TypeError, "got an invalid Date: pass the time on the schedule"],
  [["job", new Date(DUE_MS + 1), work], TypeError, "got 2027-01-01T03:00:00.001Z: pass the time"],
  [["job", new Date(-1), work], TypeError, "has milliseconds, pass date.toISOString()"],
  [["job", { ttlMs: 100 }, work], TypeError, "run must be a Date or a non-empty string"],
  [
    ["job", DUE_MS, work],
    TypeError,
    "not the current time. For a number, pass new Date(ms) or String(id)",
  ],
  [["job", work], TypeError, "runScheduled(redlock, name, run, options, work)"],
  [["job", "1", Promise.resolve()], TypeError, "work must be a function"],
  [["", "1", work], TypeError, "name must be a non-empty string"],
  [[["a", "b"], "1", work], TypeError, "name must be a non-empty string"],
  [[new Date(DUE_MS), "job", work], TypeError, "name must be a non-empty string"],
  [["job", "1".repeat(65_536), work], RangeError, "must have at most 65536 characters"],
  [["job", "1", null, work], TypeError, "options must be an object"],
  [["job", "1", { ttl: 100 }, work], TypeError, "did you mean ttlMs?"],
  [["job", "1", { ttlMs: 1 }, work], RangeError, "ttlMs must be a positive integer"],
  [["job", "1", { fencing: "yes" }, work], TypeError, "fencing must be true or false"],
  [["job", "1", { onLost: work }, work], TypeError, 'onLost must be "return" or "throw"'],
  [["job", "1", { minHoldMs: 0 }, work], RangeError, "minHoldMs must be a positive number"],
  [["job", "1", { ttlMs: 60_001 }, work], RangeError, "at most restartGuard.maxTtlMs"],
])("wrong arguments (%#) are refused before anything is sent", async (args, type, message) => {
  const send = vi.fn();
  const redlock = new Redlock([{ name: "a", send }], { restartGuard: { maxTtlMs: 60_000 } });
  const refused = Reflect.apply(runScheduled, undefined, [redlock, ...args]);
  await expect(refused).rejects.toThrow(type);
  await expect(refused).rejects.toThrow(message);
  expect(send).not.toHaveBeenCalled();
});

it("a call without a Redlock says what the first argument is", async () => {
  const refused = Reflect.apply(runScheduled, undefined, ["job", new Date(DUE_MS), work]);
  await expect(refused).rejects.toThrow("the first argument must be a Redlock");
});

it("a Date of any realm is the same run as the string of its milliseconds", async () => {
  const node = memoryNode();
  async function hasRun(run: Date | string): Promise<boolean> {
    await using redlock = new Redlock([node]);
    return (await runScheduled(redlock, "job", run, work)).ran;
  }
  expect(await hasRun(new Date(DUE_MS))).toBe(true);
  expect(await hasRun(runInNewContext(`new Date(${DUE_MS})`))).toBe(false);
  expect(await hasRun(String(DUE_MS))).toBe(false);
  expect(await hasRun(String(DUE_MS + 500))).toBe(true);
});
