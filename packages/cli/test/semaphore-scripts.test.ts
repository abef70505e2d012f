import { beforeEach, expect, it } from "vitest";
import { ScriptNode } from "../../testing/test/script-node.ts";
import * as scripts from "../src/lua/scripts.generated.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const KEYS = ["a", "b", "c", "d"];

it("the search for permits returns the number of the last one that is held, or 0", () => {
  expect(node.run(scripts.FIND_LAST_PERMIT, KEYS)).toBe(0);
  node.set("a", "holder");
  node.set("c", "holder");
  node.expectNoChange(() => expect(node.run(scripts.FIND_LAST_PERMIT, KEYS)).toBe(3));
});

it("the search for lines lists those that exist, and skips a key of another type", () => {
  node.set("a", "line");
  node.execute(["HSET", "b", "field", "value"]);
  node.set("d", "line");
  node.expectNoChange(() => expect(node.run(scripts.FIND_LINE_SIZES, KEYS)).toBe("sizes 1 4"));
});
