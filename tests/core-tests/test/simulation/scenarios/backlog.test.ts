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

const OTHERS = Array.from({ length: 12 }, (_, index) => `other-${index}`);
const BACKLOG_MS = STEP_MS * OTHERS.length;
const ORDERED = {
  nodes: 3,
  options: { ttlMs: 1_000 },
  traits: { link: { ...LINK, ordered: true } },
};

/** The nodes answer the acquisitions of the other locks one by one. */
const delayOthers = (nodes: readonly number[], firstNth: number): Fault[] =>
  OTHERS.flatMap((_, index) =>
    disturb(0, nodes, firstNth + index, { delayReplyMs: STEP_MS * (index + 1) }),
  );

it("an attempt keeps its key on one node for as long as the others are answering earlier commands", async () => {
  const faults = [
    ...delayOthers([1, 2], 1),
    ...disturb(0, [1, 2], OTHERS.length + 1, { loseRequest: true }),
  ];
  const result = await expectKept([createBusyClient(OTHERS)], faults, ORDERED);
  expect(findTime(result, /n1 release c1-13 1/)).toBeGreaterThan(BACKLOG_MS);
});

it("a lost release is repeated only after its node has answered the earlier commands", async () => {
  const releasing: Part = async (client) => {
    const holding = await client.acquire("a");
    const calls = OTHERS.map((resource) => client.using(resource, {}, async () => {}));
    await client.sleep(1);
    await Promise.all([holding.release(), ...calls]);
  };
  const lostReleases = [0, 1, 2].map(
    (node): Fault => ({
      kind: "message",
      atMs: 0,
      client: 0,
      node,
      command: "release",
      nth: 1,
      loseRequest: true,
    }),
  );
  const faults = [...delayOthers([0, 1, 2], 2), ...lostReleases];
  const result = await expectKept([releasing], faults, ORDERED);
  expect(findTime(result, /n1 release c1-1 1/)).toBeGreaterThan(BACKLOG_MS);
});
