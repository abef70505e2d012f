import type { Fault } from "@redlatch/testing/simulator";
import { describe, expect, it } from "vitest";
import { expectKept, historyLines, type Part, play } from "../scenario.ts";

const YEAR_MS = 365 * 86_400_000;

/** Has a client hold the lock once, from `afterMs` on; notes its token. */
const turn =
  (tokens: (number | undefined)[], afterMs: number, ms = 5): Part =>
  async (client) => {
    await client.sleep(afterMs);
    const holding = await client.acquire("a");
    tokens.push(holding.lease.fencingToken);
    await client.sleep(ms);
    await holding.release();
  };

const fencing = { options: { fencing: true }, traits: { skew: "none" } } as const;

/** Cuts a client off from all but three nodes for as long as the scenario takes. */
const only = (client: number, others: readonly number[]): Fault => ({
  kind: "partition",
  atMs: 0,
  durationMs: 1_000,
  clients: [client],
  nodes: [...others],
});

const jump = (client: number, byMs: number): Fault => ({
  kind: "client-clock-jump",
  atMs: 0.5,
  client,
  byMs,
});

function expectRising(tokens: readonly (number | undefined)[], count: number): void {
  expect(tokens).toHaveLength(count);
  for (let at = 1; at < count; at++) expect(tokens[at]).toBeGreaterThan(tokens[at - 1] as number);
}

it("fencing tokens grow over majorities that meet in one node, after an attempt that touched a single node", async () => {
  const tokens: (number | undefined)[] = [];
  const failing: Part = async (client) => {
    await client.tryAcquire("a").catch(() => null);
  };
  const plan = [only(0, [1, 2, 3, 4]), only(1, [3, 4]), only(2, [0, 1]), jump(2, -5_000)];
  await expectKept([failing, turn(tokens, 60), turn(tokens, 120)], plan, fencing);
  expectRising(tokens, 2);
});

it("fencing tokens grow if clients propose the same microsecond", async () => {
  const tokens: (number | undefined)[] = [];
  // The second one's clock is behind by as much as it comes later.
  const plan = [jump(1, -100)];
  const result = await expectKept([turn(tokens, 10), turn(tokens, 110)], plan, fencing);
  expectRising(tokens, 2);
  expect(historyLines(result).filter((line) => line.includes("extend"))).toHaveLength(5);
});

it.each([
  ["years ahead", YEAR_MS],
  ["years behind", -YEAR_MS],
  ["ahead by less than the bound", 5_000],
  ["behind by less than the bound", -5_000],
])("fencing tokens grow if a client's clock is %s", async (_, byMs) => {
  const tokens: (number | undefined)[] = [];
  const parts = [turn(tokens, 10), turn(tokens, 60), turn(tokens, 110)];
  await expectKept(parts, [jump(1, byMs)], fencing);
  expectRising(tokens, 3);
});

it.each([0, YEAR_MS, -YEAR_MS])(
  "fencing tokens grow if all nodes lose their data but have the right time (a client is off by %i ms)",
  async (byMs) => {
    const tokens: (number | undefined)[] = [];
    const lost = [0, 1, 2, 3, 4].map((node): Fault => ({ kind: "flush", atMs: 50, node }));
    const parts = [turn(tokens, 10), turn(tokens, 60), turn(tokens, 110)];
    await expectKept(parts, [jump(1, byMs), ...lost], { ...fencing, excusesLostData: false });
    expectRising(tokens, 3);
  },
);

it("fencing tokens grow if a token is stored slowly and its holder is gone by then", async () => {
  const tokens: (number | undefined)[] = [];
  const late: Fault = {
    kind: "network",
    atMs: 105,
    durationMs: 10,
    client: 1,
    late: 1,
    lateMs: 400,
  };
  const parts = [turn(tokens, 10), turn(tokens, 100), turn(tokens, 300)];
  await expectKept(parts, [jump(1, -100), late], fencing);
  expect(tokens.length).toBeGreaterThanOrEqual(2);
});

describe("a slow older candidate that meets a node which lost its fence, without a restart guard", () => {
  const restart: Fault = { kind: "crash-node", atMs: 40, node: 2, durationMs: 5, survives: "none" };
  // The first majority is nodes 1 to 3, the second 3 to 5: they meet in the node that forgets.
  const plan = [only(0, [3, 4]), only(1, [0, 1]), jump(1, -5_000), restart];

  it("a slow older candidate wins with the vote of a node that lost its fence, and gets a smaller token", async () => {
    const tokens: (number | undefined)[] = [];
    const { violations } = await play([turn(tokens, 10), turn(tokens, 60)], plan, {
      ...fencing,
      excusesLostData: false,
    });
    expect(violations.map(({ invariant }) => invariant)).toEqual(["fencing"]);
    expect(tokens[1]).toBeLessThan(tokens[0] as number);
  });

  it("a slow older candidate with a smaller token is excused if lost data is ignored", async () => {
    const tokens: (number | undefined)[] = [];
    await expectKept([turn(tokens, 10), turn(tokens, 60)], plan, fencing);
    expect(tokens[1]).toBeLessThan(tokens[0] as number);
  });

  it("a slow older candidate gets a larger token if the fence survives", async () => {
    const tokens: (number | undefined)[] = [];
    const kept = plan.map((fault) =>
      fault === restart ? ({ ...restart, survives: "all" } as Fault) : fault,
    );
    await expectKept([turn(tokens, 10), turn(tokens, 60)], kept, {
      ...fencing,
      excusesLostData: false,
    });
    expectRising(tokens, 2);
  });

  it("a slow older candidate gets a larger token if more nodes than a quorum had stored the later one", async () => {
    const tokens: (number | undefined)[] = [];
    const parts = [turn(tokens, 10), turn(tokens, 60)];
    await expectKept(parts, plan.slice(1), { ...fencing, excusesLostData: false });
    expectRising(tokens, 2);
  });
});
