import { beforeEach, expect, it } from "vitest";
import { ScriptNode } from "../../testing/test/script-node.ts";
import * as scripts from "../src/lua/scripts.generated.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const release = () => node.run(scripts.RELEASE, ["a", "b"], "mine");

it("a release deletes all keys of its lock, and a repeated one reports that they are gone", () => {
  node.set("a", "mine", 1_000);
  node.set("b", "mine", 1_000);
  expect(release()).toBe("all deleted");
  expect(node.dump()).toEqual({});
  node.expectNoChange(() => expect(release()).toBe(0));
});

it("a late release deletes its remaining keys, and leaves another holder's key alone", () => {
  node.set("a", "other", 500);
  node.set("b", "mine", 1_000);
  expect(release()).toBe(0);
  expect(node.dump()).toEqual({ a: { value: "other", remainingMs: 500 } });
});
