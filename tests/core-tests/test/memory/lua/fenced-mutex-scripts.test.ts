import { beforeEach, describe, expect, it } from "vitest";
import {
  FENCE_TTL_MS,
  fence,
  NO_TIME,
  proposal,
  rivalTakes,
  ScriptNode,
  START_MS,
  scripts,
} from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const KEYS = ["a", "b", "fence:a", "fence:b"];

/** The node's time in microseconds. */
const NOW = `${START_MS * 1_000}`;

const HELD = {
  a: { value: "mine", remainingMs: 1_000 },
  b: { value: "mine", remainingMs: 1_000 },
};

const acquire = (token: string) =>
  node.run(scripts.MUTEX_ACQUIRE, KEYS, "mine", 1_000, ...proposal(token));
const repair = (token: string) =>
  node.run(scripts.MUTEX_REPAIR, KEYS, "mine", 1_000, ...fence(token));
const extend = (token: string, fenceTtlMs?: number) =>
  node.run(scripts.MUTEX_EXTEND, KEYS, "mine", 3_000, ...fence(token, fenceTtlMs));
const restore = (token: string) =>
  node.run(scripts.MUTEX_RESTORE, KEYS, "mine", 0, ...fence(token), "former", "former");

describe.each([
  ["a fenced acquisition", acquire],
  ["a fenced repair", repair],
])("%s", (command, setKeys) => {
  it(`${command} sets all keys, and stores a token that is above all fences`, () => {
    node.set("fence:b", "999999");
    expect(setKeys(NOW)).toBe(1);
    expect(node.dump()).toEqual({
      ...HELD,
      "fence:a": { value: NOW, remainingMs: FENCE_TTL_MS },
      "fence:b": { value: NOW, remainingMs: FENCE_TTL_MS },
    });
  });

  it(`${command} stores all digits of a large token`, () => {
    node.advance(1_760_000_000_000 - START_MS);
    expect(setKeys("1760000000000001")).toBe(1);
    expect(node.dump()["fence:a"]?.value).toBe("1760000000000001");
  });

  it(`${command} touches no fence if a key has another holder`, () => {
    node.set("b", "other", 500);
    node.expectNoChange(() => expect(setKeys(NOW)).toMatch(/^(key 2 )?held 500 other$/));
  });

  it(`${command} touches no fence if a rival takes a key during the script`, () => {
    node.intercept(rivalTakes("b"));
    expect(setKeys(NOW)).toBe(0);
    expect(node.dump()).toEqual({ b: { value: "rival", remainingMs: 500 } });
  });

  it(`${command} fails on a fence with other data before it sets a key`, () => {
    node.set("fence:b", "data");
    node.expectNoChange(() => {
      expect(() => setKeys(NOW)).toThrow("fence:b should hold a fencing token, not data");
    });
  });
});

it.each([
  ["equal to", "fence:a", NOW],
  ["below", "fence:b", "2000000"],
])("an acquisition stores no token that is %s a fence, and returns that fence", (_, key, value) => {
  node.set(key, value, 500);
  expect(acquire(NOW)).toBe(`fence ${value}`);
  expect(node.dump()).toEqual({ ...HELD, [key]: { value, remainingMs: 500 } });
});

it("an acquisition whose token is too small returns the fence, even if the node's time is larger", () => {
  node.set("fence:a", "43", 500);
  expect(acquire("42")).toBe("fence 43");
  expect(node.dump()).toEqual({ ...HELD, "fence:a": { value: "43", remainingMs: 500 } });
});

it("an acquisition stores a token that differs from the node's time by exactly the bound", () => {
  expect(acquire("11000000")).toBe(1);
  expect(node.dump()["fence:a"]?.value).toBe("11000000");
});

it.each(["11000001", "9007199254740993", "1e+21", "-9000001"])(
  "an acquisition stores no token that is too far from the node's time, and returns that time: %s",
  (token) => {
    expect(acquire(token)).toBe(`fence ${NOW}`);
    expect(node.dump()).toEqual(HELD);
  },
);

it("an acquisition whose token is too far from the node's time returns the fence if that is larger", () => {
  node.set("fence:a", "2000000", 500);
  expect(acquire("11000001")).toBe("fence 2000000");
  expect(node.dump()).toEqual({ ...HELD, "fence:a": { value: "2000000", remainingMs: 500 } });
});

it("a fenced acquisition returns all digits of a large number", () => {
  node.advance(1_760_000_000_000.5 - START_MS);
  expect(acquire("1")).toBe("fence 1760000000000500");
  expect(node.dump()).toEqual(HELD);
});

it("a repeated acquisition does not claim to have stored its token", () => {
  acquire(NOW);
  node.advance(1);
  node.expectNoChange(() => expect(acquire(NOW)).toBe(`again ${NOW}`));
});

it("a fenced acquisition sets no key if the node forbids TIME", () => {
  node.forbid("TIME");
  node.expectNoChange(() => expect(() => acquire(NOW)).toThrow(NO_TIME));
});

it("a repair raises each smaller fence, however far its token is from the node's time", () => {
  node.set("a", "mine", 1_000);
  node.set("fence:a", "6000000000", 500);
  expect(repair("5000000000")).toBe("again");
  expect(node.dump()).toEqual({
    ...HELD,
    "fence:a": { value: "6000000000", remainingMs: FENCE_TTL_MS },
    "fence:b": { value: "5000000000", remainingMs: FENCE_TTL_MS },
  });
});

it("an extension raises fences and their TTLs, and lowers neither", () => {
  node.set("a", "mine", 1_000);
  node.set("b", "mine", 1_000);
  node.set("fence:b", "43", 50);
  expect(extend("42")).toBe(1);
  expect(node.dump()).toEqual({
    a: { value: "mine", remainingMs: 3_000 },
    b: { value: "mine", remainingMs: 3_000 },
    "fence:a": { value: "42", remainingMs: FENCE_TTL_MS },
    "fence:b": { value: "43", remainingMs: FENCE_TTL_MS },
  });
  node.expectNoChange(() => expect(extend("42", FENCE_TTL_MS - 1)).toBe(1));
});

it("an extension touches no fence if a key is missing or has another holder", () => {
  node.set("a", "mine", 1_000);
  node.expectNoChange(() => expect(extend("42")).toBe(0));
  node.set("b", "other", 500);
  node.expectNoChange(() => expect(extend("42")).toBe("held 500 other"));
});

it("a restore replaces the value unless a fence shows that a later holder has been here", () => {
  node.set("a", "former", 1_000);
  node.set("b", "former", 1_000);
  node.set("fence:b", "42");
  node.expectNoChange(() => {
    expect(restore("41")).toBe(0);
    expect(restore("9")).toBe(0);
  });
  expect(restore("42")).toBe("held 1000 mine");
  expect(node.dump()).toMatchObject({ ...HELD, "fence:b": { value: "42" } });
});
