import type { RedlockError, Vote } from "@redlatch/core/internal";
import { expect, it, vi } from "vitest";
import { Failure, isTie, repeatWhileTied } from "../src/index.ts";
import { finish, fixRandom, sleep, useFakeTime } from "./fake-time.ts";

useFakeTime();

const cause = new Error("no answer");
const VOTES = {
  granted: { outcome: "granted" },
  denied: { outcome: "denied" },
  failed: { outcome: "failed", cause },
  late: { outcome: "failed", cause, reason: "timeout" },
  skipped: { outcome: "failed", cause, reason: "skipped" },
};

const toVotes = (text: string): Vote[] =>
  text.split(" ").map((word) => ({ node: "a", ...VOTES[word as keyof typeof VOTES] }) as Vote);

const fail = (votes: string) =>
  new Failure("RESOURCE_HELD", toVotes(votes), () => cause as RedlockError);

it.each([
  ["granted denied", 3, true],
  ["granted denied late", 3, true],
  ["granted denied skipped", 3, true],
  ["granted denied denied late", 5, true],
  ["granted denied failed", 3, false],
  ["granted denied denied", 3, false],
  ["granted late late", 3, false],
  ["granted failed late", 3, false],
  ["denied late", 2, false],
])("the votes `%s` of %i servers are a tie: %s", (votes, total, expected) => {
  expect(isTie(toVotes(votes), total)).toBe(expected);
});

it("a tie is repeated after random pauses of up to 200 ms, until the time is over", async () => {
  await finish(sleep(5_000));
  fixRandom(0.25, 0.5);
  const tie = fail("granted denied late");
  const roundsAtMs: number[] = [];
  const operation = async () => {
    roundsAtMs.push(performance.now());
    return tie;
  };
  expect(await finish(repeatWhileTied(operation, 3, 250))).toBe(tie);
  expect(roundsAtMs).toEqual([5_000, 5_050, 5_150, 5_250]);
});

it.each([
  ["a success", "lock"],
  ["a refusal", fail("denied denied")],
])("%s after a tie is the result", async (_, result) => {
  const operation = vi.fn(async () => result).mockResolvedValueOnce(fail("granted denied"));
  expect(await finish(repeatWhileTied(operation, 3, 10_000))).toBe(result);
  expect(operation).toHaveBeenCalledTimes(2);
});
