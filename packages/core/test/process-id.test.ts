import { expect, it, onTestFinished, vi } from "vitest";
import { RedlockEventEmitter } from "../src/base/events.ts";
import { Lines } from "../src/line/lines.ts";
import { createNodeGroup } from "../src/nodes/node-group.ts";
import { systemClock } from "../src/runtime/clock.ts";
import { systemRandom } from "../src/runtime/random.ts";

const createLines = () => new Lines(createNodeGroup([], systemClock, new RedlockEventEmitter()));

it.each<[string, (count: number) => string]>([
  ["are random", () => systemRandom.token()],
  ["count up, as in a test", (count) => `t${count}`],
  [
    "differ only at their start, as in copies of a virtual machine",
    (count) => `${count}`.padEnd(22, "x"),
  ],
])("processes get different IDs of 12 hex digits if their tokens %s", (_, createToken) => {
  const ids = Array.from({ length: 1_000 }, (_, count) =>
    createLines().identify(createToken(count)),
  );
  expect(ids.filter((id) => !/^[0-9a-f]{12}$/.test(id))).toEqual([]);
  expect(new Set(ids).size).toBe(1_000);
});

it("a process keeps its first ID", () => {
  const lines = createLines();
  expect(lines.identify("first")).toBe(lines.identify("second"));
});

it("in a Worker, the IDs of calls have 12 characters and sort in the order of the calls", () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const ids = Array.from({ length: 100 }, () => createLines().identify(systemRandom.token()));
  expect(ids.filter((id) => id.length !== 12)).toEqual([]);
  expect(ids.toSorted()).toEqual(ids);
});
