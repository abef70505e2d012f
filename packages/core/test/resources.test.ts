import { expect, it } from "vitest";
import { normalizeResources } from "../src/base/validate.ts";

const many = (count: number): string[] => Array.from({ length: count }, (_, index) => `r${index}`);

it("the resources of a lock are sorted, so that equal sets are equal locks", () => {
  expect(normalizeResources(["b", "c", "a"])).toEqual(["a", "b", "c"]);
});

it("the resources of a lock count once, however often they are named", () => {
  expect(normalizeResources(["b", "a", "b", "a", "b"])).toEqual(["a", "b"]);
});

it("the resources of a lock may be a single name, without an array", () => {
  expect(normalizeResources("invoice:42")).toEqual(["invoice:42"]);
});

it("the resources of a lock are a copy that cannot be changed", () => {
  const mine = ["b", "a"];
  const resources = normalizeResources(mine);
  mine.push("c");
  expect(mine).toEqual(["b", "a", "c"]);
  expect(resources).toEqual(["a", "b"]);
  expect(Object.isFrozen(resources)).toBe(true);
});

it("an array with a single resource is copied, too", () => {
  const mine = ["a"];
  const resources = normalizeResources(mine);
  mine[0] = "b";
  expect(resources).toEqual(["a"]);
  expect(Object.isFrozen(resources)).toBe(true);
});

it("a lock can have 1,000 resources", () => {
  expect(normalizeResources(many(1_000))).toHaveLength(1_000);
});

it("a lock cannot have 1,001 resources, and a RangeError says how many are allowed and given", () => {
  expect(() => normalizeResources(many(1_001))).toThrow(RangeError);
  expect(() => normalizeResources(many(1_001))).toThrow(/resources.*1.?000.*1.?001/);
});

it("a lock needs at least one resource", () => {
  expect(() => normalizeResources([])).toThrow(TypeError);
  expect(() => normalizeResources([])).toThrow(/resource.*at least one.*\[\]/);
});

it.each([
  ["an empty string", "", '""'],
  ["an empty string among others", ["a", ""], '""'],
  ["null", null, "null"],
  ["undefined", undefined, "undefined"],
  ["a number", 42, "42"],
  ["a number among others", ["a", 42], "42"],
  ["an object", {}, "object"],
  ["an array in the array", [["a"]], "a"],
  ["a hole", new Array(1), "undefined"],
])("the resources of a lock may not be %s", (_, resources, formatValue) => {
  const check = () => normalizeResources(resources as never);
  expect(check).toThrow(TypeError);
  expect(check).toThrow(/resource must be a non-empty string/);
  expect(check).toThrow(formatValue);
});
