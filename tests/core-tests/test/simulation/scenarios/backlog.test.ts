import type { Fate, Fault } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { expectKept, findTime, LINK, NODE_TIMEOUT_MS, type Part } from "../scenario.ts";

/** A node whose answers are this far apart does not time out. */
const STEP_MS = NODE_TIMEOUT_MS * 0.75;

const disturb = (client: number, nodes: readonly number[], nth: number, fate: Fate): Fault[] =>
  nodes.map((node) => ({
    kind: "message",
    atMs: 0,
    client,
    node,
    command: "acquire",
    nth,
    ...fate,
  }));

/** Asks for other locks and then for `a`, without waiting for the answers in between. */
const createBusyClient =
  (others: readonly string[]): Part =>
  async (client) => {
    await client.sleep(5);
    const calls = [...others, "a"].map((resource) => client.using(resource, {}, async () => {}));
    await Promise.all(calls);
  };

it("a grant after its node's timeout does not keep the undo of a denied attempt from waiting for slower nodes", async () => {
  const holder: Part = (client) => client.using("a", {}, () => client.sleep(80));
  const faults = [
    ...disturb(1, [0, 1], 1, { loseRequest: true }),
    ...disturb(0, [2, 3, 4], 1, { delayReplyMs: STEP_MS }),
    ...disturb(0, [0], 2, { delayReplyMs: NODE_TIMEOUT_MS + 2 }),
    ...disturb(0, [1], 2, { loseRequest: true }),
    ...disturb(0, [2], 2, { delayReplyMs: NODE_TIMEOUT_MS + 5 }),
    ...disturb(0, [3, 4], 2, { delayReplyMs: NODE_TIMEOUT_MS + 10 }),
  ];
  const outcomes: string[][] = [];
  const waiter: Part = (client) => {
    client.redlock.on("attempt", ({ verdict, votes }) => {
      if (verdict === "lost") outcomes.push(votes.map(({ outcome }) => outcome));
    });
    return createBusyClient(["b"])(client);
  };
  await expectKept([waiter, holder], faults);
  expect(outcomes[0]).toEqual(["granted", "failed", "denied"]);
});

it("an attempt keeps its key on one node for as long as the others are answering earlier commands", async () => {
  const others = Array.from({ length: 12 }, (_, index) => `other-${index}`);
  const faults = [
    ...others.flatMap((_, index) =>
      disturb(0, [1, 2], index + 1, { delayReplyMs: STEP_MS * (index + 1) }),
    ),
    ...disturb(0, [1, 2], others.length + 1, { loseRequest: true }),
  ];
  const traits = { link: { ...LINK, ordered: true } };
  const options = { nodes: 3, options: { ttlMs: 1_000 }, traits };
  const result = await expectKept([createBusyClient(others)], faults, options);
  expect(findTime(result, /n1 release c1-13 1/)).toBeGreaterThan(STEP_MS * others.length);
});
