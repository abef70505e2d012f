import type { RedlockError, Vote } from "@redlatch/core/internal";
import { expect, it, vi } from "vitest";
import { Failure, type RetrySettings, retry } from "../src/index.ts";
import { finish, fixRandom, sleep, useFakeTime } from "./fake-time.ts";

useFakeTime();

const fail = (code: RedlockError["code"] = "RESOURCE_HELD", untilUndone?: () => Promise<void>) =>
  new Failure(code, [], () => new Error(code) as RedlockError, untilUndone);

/** Retries an operation that has these results, and then always the last one. */
async function run(results: unknown[], settings: Partial<RetrySettings>) {
  const attemptsAtMs: number[] = [];
  const attempt = async () => results[attemptsAtMs.push(performance.now()) - 1] ?? results.at(-1);
  const onFailure = vi.fn<(votes: readonly Vote[]) => void>();
  const all = { retryCount: 3, retryDelay: 200, retryJitter: 0, ...settings };
  const result = await finish(retry(attempt, all, onFailure));
  return { result, attemptsAtMs, endMs: performance.now(), onFailure };
}

it.each([
  [0, [0]],
  [2, [0, 200, 400]],
])(
  "a retryCount of %i allows as many retries, and no pause follows them",
  async (retryCount, times) => {
    const { attemptsAtMs, endMs } = await run([fail()], { retryCount });
    expect(attemptsAtMs).toEqual(times);
    expect(endMs).toBe(times.at(-1));
  },
);

it("a retryCount of -1 retries until an attempt succeeds", async () => {
  const { result, attemptsAtMs } = await run([...Array(30).fill(fail()), "lock"], {
    retryCount: -1,
  });
  expect(result).toBe("lock");
  expect(attemptsAtMs).toHaveLength(31);
});

it("each pause is shorter or longer than retryDelay by a new random part of retryJitter", async () => {
  fixRandom(0, 0.5, 0.75);
  const { attemptsAtMs } = await run([fail()], { retryJitter: 80 });
  expect(attemptsAtMs).toEqual([0, 120, 120 + 200, 120 + 200 + 240]);
});

it("each failure is reported with its votes, and the last one is the result", async () => {
  const failures = [fail("QUORUM_UNREACHABLE"), fail()];
  const { result, onFailure } = await run(failures, { retryCount: 1 });
  expect(result).toBe(failures[1]);
  expect(onFailure).toHaveBeenCalledTimes(2);
  expect(onFailure.mock.calls[0]?.[0]).toBe(failures[0]?.votes);
  expect(onFailure.mock.calls[1]?.[0]).toBe(failures[1]?.votes);
});

it("a success is not reported as a failure", async () => {
  expect((await run(["lock"], {})).onFailure).not.toHaveBeenCalled();
});

it("a lost lease ends even endless retries", async () => {
  const lost = fail("LEASE_LOST");
  const { result, attemptsAtMs } = await run([fail(), lost, "lock"], { retryCount: -1 });
  expect(result).toBe(lost);
  expect(attemptsAtMs).toHaveLength(2);
});

it("the call waits for the undo of its last attempt, and for no other", async () => {
  const { attemptsAtMs, endMs } = await run([fail("RESOURCE_HELD", () => sleep(70))], {
    retryCount: 1,
  });
  expect(attemptsAtMs).toEqual([0, 200]);
  expect(endMs).toBe(270);
});
