import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  decideVerdict,
  lossReason,
  majorityAnswer,
  quorumSize,
  type Tally,
} from "../src/base/tally.ts";
import { check } from "./seed.ts";

type Outcome = "granted" | "denied" | "failed";

const outcome = fc.constantFrom<Outcome>("granted", "denied", "failed");
/** The votes of a full round; up to far more nodes than enumeration can reach. */
const votes = fc.array(outcome, { minLength: 1, maxLength: 101, size: "max" });
const reordered = votes.chain((all) =>
  fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })),
);

/** What is known after each vote, beginning with none. */
const createTallies = (all: readonly Outcome[]): readonly Tally[] => {
  const tallies: Tally[] = [{ nodes: all.length, granted: 0, denied: 0, failed: 0 }];
  for (const vote of all) {
    const before = tallies.at(-1) as Tally;
    tallies.push({ ...before, [vote]: before[vote] + 1 });
  }
  return tallies;
};

const last = (all: readonly Outcome[]): Tally => createTallies(all).at(-1) as Tally;

/** The first answer that is one, and the answers from there on. */
const firstDecision = <Answer>(
  all: readonly Outcome[],
  read: (tally: Tally) => Answer | undefined,
) => {
  const answers = createTallies(all).map(read);
  return answers.slice(answers.findIndex((answer) => answer !== undefined));
};

const READINGS = [
  ["the verdict of a round", decideVerdict],
  ["the reason of a loss", lossReason],
  ["the answer of a majority", majorityAnswer],
] as const;

describe.each(READINGS)("%s", (_, read) => {
  it("the result is the same for every order of the same votes, once all are in", async () => {
    await check(
      fc.property(reordered, ([all, others]) => {
        expect(read(last(others))).toBe(read(last(all)));
        expect(read(last(all))).toBeDefined();
      }),
    );
  });

  it("the result never changes by another vote", async () => {
    await check(
      fc.property(votes, (all) => {
        expect(new Set(firstDecision<unknown>(all, read)).size).toBe(1);
      }),
    );
  });

  it("the result is the same in every order at the moment it is decided", async () => {
    await check(
      fc.property(reordered, ([all, others]) => {
        expect(firstDecision<unknown>(others, read)[0]).toBe(firstDecision<unknown>(all, read)[0]);
      }),
    );
  });
});

it("a round is won by a quorum of all nodes, and by no fewer", async () => {
  await check(
    fc.property(votes, (all) => {
      const granted = all.filter((vote) => vote === "granted").length;
      expect(decideVerdict(last(all))).toBe(2 * granted > all.length ? "won" : "lost");
    }),
  );
});

it("a round is won by one of two attempts at most, however the nodes divide their grants between them", async () => {
  await check(
    fc.property(fc.array(fc.boolean(), { minLength: 1, maxLength: 101 }), (nodes) => {
      const mine = nodes.map((toMe): Outcome => (toMe ? "granted" : "denied"));
      const other = nodes.map((toMe): Outcome => (toMe ? "denied" : "granted"));
      const won = [mine, other].filter((all) => decideVerdict(last(all)) === "won");
      expect(won.length).toBeLessThanOrEqual(1);
    }),
  );
});

it("a round is decided no later if one more vote says the same", async () => {
  await check(
    fc.property(votes, fc.nat(), (all, at) => {
      const better = all.with(at % all.length, "granted");
      if (decideVerdict(last(all)) === "won") expect(decideVerdict(last(better))).toBe("won");
      const worse = all.with(at % all.length, "failed");
      if (decideVerdict(last(all)) === "lost") expect(decideVerdict(last(worse))).toBe("lost");
    }),
  );
});

it("a round needs no more than the quorum of the configured nodes", async () => {
  await check(
    fc.property(fc.integer({ min: 1, max: 2 ** 31 }), (nodes) => {
      const quorum = quorumSize(nodes);
      expect(2 * quorum).toBeGreaterThan(nodes);
      expect(2 * (quorum - 1)).toBeLessThanOrEqual(nodes);
    }),
  );
});
