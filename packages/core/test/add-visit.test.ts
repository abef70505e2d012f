import { expect, it } from "vitest";
import { RedlockEventEmitter } from "../src/base/events.ts";
import { Lines } from "../src/line/lines.ts";
import { createNodeGroup } from "../src/nodes/node-group.ts";
import { systemClock } from "../src/runtime/clock.ts";

it("a command keeps its other fields when a visit to the line is added", () => {
  const node = { name: "node", send: async () => 1 };
  const lines = new Lines(createNodeGroup([node], systemClock, new RedlockEventEmitter()));
  const fields = { script: { lua: "", sha: "" }, sendsText: true, formerValue: "former" };
  const command = { ...fields, keys: ["a"], args: ["value", "0"] };
  expect(lines.addVisit(node, command, { lines: ["a"] })).toMatchObject({
    ...fields,
    keys: ["a", "a:line{a}"],
  });
});
