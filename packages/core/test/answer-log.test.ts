import { expect, it } from "vitest";
import { AnswerLog } from "../src/nodes/answer-log.ts";
import { systemClock } from "../src/runtime/clock.ts";

/** A log with these answers, each as its time and the serial number of its command. */
function createLog(answers: readonly (readonly [atMs: number, serial: number])[]): AnswerLog {
  let nowMs = 0;
  const log = new AnswerLog({ ...systemClock, monotonicMs: () => nowMs });
  for (const [atMs, serial] of answers) {
    nowMs = atMs;
    log.add(serial);
  }
  return log;
}

it("the answer log finds the latest answer to an earlier command, in whatever order they came", () => {
  const log = createLog([
    [100, 2],
    [200, 7],
    [300, 4],
    [400, 9],
  ]);
  const times = [1, 3, 5, 8, 10].map((serial) => log.findLastAnswerMs(serial));
  expect(times).toEqual([-Infinity, 100, 300, 300, 400]);
});

it("under heavy traffic, the answer log has the latest answer exactly, and recent ones within 20 ms", () => {
  const log = createLog(Array.from({ length: 100_000 }, (_, at) => [at / 10, at + 1] as const));
  expect(log.findLastAnswerMs(Infinity)).toBe(9_999.9);
  expect(log.findLastAnswerMs(80_000)).toBeGreaterThan(8_000 - 21);
  expect(log.findLastAnswerMs(80_000)).toBeLessThan(8_000);
  expect(log.findLastAnswerMs(10_000)).toBe(-Infinity);
});
