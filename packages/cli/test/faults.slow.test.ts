import { expect, it } from "vitest";
import { embeddedNodes } from "../src/demo/nodes/embedded-nodes.ts";
import { type Fault, heal, letHappen, planFaults, quorumSize } from "../src/demo/nodes/faults.ts";

const first = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at);

/** The most nodes that are harmed at the same time. */
function mostHarmed(faults: readonly Fault[]): number {
  let [harmed, most] = [0, 0];
  for (const { kind } of faults) {
    harmed += kind === "kill" || kind === "hang" ? 1 : -1;
    most = Math.max(most, harmed);
  }
  expect(harmed).toBe(0);
  return most;
}

it.each([
  [1, 1, 0],
  [2, 2, 0],
  [3, 3, 1],
  [4, 4, 1],
  [5, 5, 2],
  [7, 7, 2],
  [5, 4, 1],
  [5, 3, 0],
  [6, 5, 1],
])("of %i nodes, of which %i answer, the faults harm %i at a time", (nodes, answering, atOnce) => {
  const faults = planFaults(nodes, first(answering), 1_000);
  expect(mostHarmed(faults)).toBe(atOnce);
  expect(answering - mostHarmed(faults)).toBeGreaterThanOrEqual(
    Math.min(answering, quorumSize(nodes)),
  );
  expect(faults).toHaveLength(atOnce === 0 ? 0 : 4);
});

it("the faults hit only nodes that answer, and two different ones", () => {
  const nodes = new Set(planFaults(5, [0, 2, 3, 4], 1_000).map(({ node }) => node));
  expect([...nodes].every((node) => [0, 2, 3, 4].includes(node))).toBe(true);
  expect(nodes.size).toBe(2);
});

it("the faults keep a killed node away for longer than the leases of the shortest demo last", () => {
  const faults = planFaults(5, first(5), (6_000 * 2) / 3);
  const at = (kind: Fault["kind"]): number => faults.find((fault) => fault.kind === kind)!.atMs;
  expect(at("restart") - at("kill")).toBeGreaterThan(2_000);
});

it("the faults happen to the nodes in order, and are reported", async () => {
  const nodeSet = embeddedNodes();
  const told: string[] = [];
  await letHappen(planFaults(5, first(5), 50), nodeSet, new AbortController().signal, (text) => {
    told.push(`${text} (${nodeSet.nodes.map(({ state }) => state).join(" ")})`);
  });
  expect(told).toEqual([
    "node-2 is killed (up killed up up up)",
    "node-4 hangs (up killed up hung up)",
    "node-4 continues with its old commands (up killed up up up)",
    "node-2 is restarted, without its keys (up up up up up)",
  ]);
});

it("the faults happen before the end of the race even if the process was paused", async () => {
  const race = new AbortController();
  setTimeout(() => race.abort(), 250);
  const told: string[] = [];
  await letHappen(planFaults(5, first(5), 200), embeddedNodes(), race.signal, (text) => {
    const untilMs = performance.now() + (told.push(text) === 1 ? 300 : 0);
    while (performance.now() < untilMs);
  });
  expect(told).toHaveLength(4);
});

it("the faults stop with the race and can be healed", async () => {
  const nodeSet = embeddedNodes();
  const stopped = new AbortController();
  await letHappen(planFaults(5, first(5), 50), nodeSet, stopped.signal, (text) => {
    if (text.includes("hangs")) stopped.abort();
  });
  expect(nodeSet.nodes.map(({ state }) => state)).toEqual(["up", "killed", "up", "hung", "up"]);
  heal(nodeSet.nodes);
  expect(nodeSet.nodes.map(({ state }) => state)).toEqual(["up", "up", "up", "up", "up"]);
});
