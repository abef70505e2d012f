import { beforeEach, expect, it } from "vitest";
import { RESIGNED, testCounterElection, VACANT } from "./counter-election-cases.ts";
import { NO_TIME, ScriptNode, START_MS, scripts } from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
  node.advance(1_760_000_000_000 - START_MS);
});

testCounterElection(async (...command) => node.execute(command));

// These cases need an exact clock, or look at more than the keys.

const campaign = (id: string, lastCount = 0) =>
  node.run(scripts.COUNTER_ELECTION_CAMPAIGN, ["office"], id, lastCount, 1_000);
const resign = (id: string) => node.run(scripts.COUNTER_ELECTION_RESIGN, ["office"], id);
const readLeader = () => node.run(scripts.COUNTER_ELECTION_READ_LEADER, ["office"]);

it("a leader's term is the node's time of its election, and a renewal keeps it", () => {
  expect(campaign("a")).toBe("1 1000 1760000000000000 1760000000000000 a");
  node.advance(40);
  expect(campaign("a", 1)).toBe("2 1000 1760000000040000 1760000000000000 a");
  expect(node.dump()).toEqual({
    office: { value: { n: "2", id: "a", term: "1760000000000000" }, remainingMs: 1_000 },
  });
});

it("only the leader's resignation wakes the candidates, and only once", () => {
  campaign("a");
  node.expectNoChange(() => expect(resign("b")).toMatch(/^0 1000 .* a$/));
  expect(resign("a")).toMatch(RESIGNED);
  expect(node.published).toEqual(["office"]);
  node.expectNoChange(() => expect(resign("a")).toMatch(VACANT));
});

it("a resignation after the end of the term says that the leader no longer had the office", () => {
  campaign("a");
  node.advance(1_001);
  node.expectNoChange(() => expect(resign("a")).toMatch(VACANT));
});

it("a resignation succeeds if the node forbids PUBLISH", () => {
  campaign("a");
  node.forbid("PUBLISH");
  expect(resign("a")).toMatch(RESIGNED);
  expect(node.dump()).toEqual({});
});

it.each([
  ["a campaign", () => campaign("a", 1)],
  ["a resignation", () => resign("a")],
  ["a read of the leader", readLeader],
])("%s changes nothing if the node forbids TIME", (_, run) => {
  campaign("a");
  node.forbid("TIME");
  node.expectNoChange(() => expect(run).toThrow(NO_TIME));
});
