import { beforeEach, expect, it } from "vitest";
import { ScriptNode, scripts } from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
  node.set("a", "old:me", 1_000);
  node.set("b", "old:me", 900);
});

const RESTORED = {
  a: { value: "new:me", remainingMs: 900 },
  b: { value: "new:me", remainingMs: 900 },
};

const restore = (value = "new:me") =>
  node.run(scripts.MUTEX_RESTORE, ["a", "b"], value, 0, "former", "old:me");

it("a restore gives all keys the new value and the shortest of their TTLs", () => {
  expect(restore()).toBe("held 900 new:me");
  expect(node.dump()).toEqual(RESTORED);
});

it("a restore that is executed twice says that it has found its own value", () => {
  restore();
  expect(restore()).toBe("again held 900 new:me");
  expect(node.dump()).toEqual(RESTORED);
});

it("a second restore of the same value is told who holds the keys", () => {
  restore();
  node.expectNoChange(() => expect(restore("late:me")).toBe("held 900 new:me"));
});

it("a restore changes no key if another holder has one", () => {
  node.set("b", "other", 500);
  node.expectNoChange(() => expect(restore()).toBe("held 500 other"));
});

it("a restore changes no key if one is missing", () => {
  node.execute(["DEL", "b"]);
  node.expectNoChange(() => expect(restore()).toBe(0));
});

it("a restore changes no key if one never expires", () => {
  node.set("b", "old:me");
  node.expectNoChange(() => expect(restore()).toBe(0));
});
