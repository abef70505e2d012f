import { beforeEach, expect, it } from "vitest";
import { ScriptNode, scripts } from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const compare = (value: string) => node.run(scripts.NODES_COMPARE, ["test"], value, 1_000);

it("the first node that reaches a server stores its value in the test key", () => {
  expect(compare("first")).toBe("held 0 first");
  expect(node.dump()).toEqual({ test: { value: "first", remainingMs: 1_000 } });
});

it("a second node on the same server gets the value of the first", () => {
  compare("first");
  node.advance(400);
  node.expectNoChange(() => expect(compare("second")).toBe("held 0 first"));
});
