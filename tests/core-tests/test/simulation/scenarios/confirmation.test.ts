import type { Fault } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { expectKept, findTime, historyLines, type Part, TTL_MS } from "../scenario.ts";

const SERVER_CHECK = { nodes: 3, traits: { checksServers: true } };
const TO_FIRST_NODE = { kind: "message", atMs: 0, client: 0, node: 0 } as const;

const worker: Part = (client) =>
  client.using("a", { autoExtend: true, onLost: "return" }, () => client.sleep(TTL_MS * 2));

it.each([
  ["fails", 1],
  ["succeeds", 0],
])(
  "if the comparison after a restarted server's grant %s, deleted keys come back on %i nodes",
  async (comparison, nodes) => {
    const lostComparisons = [1, 2, 3, 4, 5, 6].map(
      (nth): Fault => ({ ...TO_FIRST_NODE, command: "other", nth, loseRequest: true }),
    );
    const faults: Fault[] = [
      // The node misses an extension, so its next grant needs a comparison.
      { kind: "crash-node", atMs: 30, node: 0, durationMs: 60, survives: "all" },
      ...(comparison === "fails" ? lostComparisons : []),
      ...[0, 1, 2].map((node): Fault => ({ kind: "flush", atMs: 170, node })),
    ];
    const result = await expectKept([worker], faults, SERVER_CHECK);
    expect(findTime(result, /n1 extend c1-1 1/)).toBeLessThan(findTime(result, /FLUSHALL/));
    expect(historyLines(result).filter((line) => line.includes("gets back"))).toHaveLength(nodes);
  },
);

it("repairs after confirmations count at the next renewal, even if a node has lost the keys just before them", async () => {
  const faults: Fault[] = [
    { kind: "crash-node", atMs: 10, node: 0, durationMs: 2, survives: "none" },
    // The second node is flushed after its grant, and before the repair that follows this denial.
    { ...TO_FIRST_NODE, command: "extend", nth: 1, delayReplyMs: 12 },
    { kind: "flush", atMs: 30, node: 1 },
    // Another confirmation repairs the second node before the first renewal.
    { kind: "crash-node", atMs: 42, node: 2, durationMs: 1, survives: "all" },
  ];
  const result = await expectKept([worker], faults, SERVER_CHECK);
  const lines = historyLines(result);
  const afterFlush = lines.slice(lines.indexOf("n2 FLUSHALL"));
  expect(findTime(result, /n2 extend c1-1 1/)).toBeLessThan(findTime(result, /FLUSHALL/));
  expect(afterFlush.filter((line) => line.includes("acquire c1-1")).slice(0, 2)).toEqual([
    "n1 acquire c1-1 1",
    "n2 acquire c1-1 1",
  ]);
  expect(lines).not.toContain("c1 has lost a");
});
