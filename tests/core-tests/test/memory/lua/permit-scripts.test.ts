import { beforeEach, expect, it } from "vitest";
import {
  type Argument,
  FENCE_TTL_MS,
  LINE,
  NO_TIME,
  PUBLISH,
  proposal,
  rivalTakes,
  ScriptNode,
  scripts,
  WAKE,
  waiter,
  wakeChannel,
  withLineStatus,
} from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const PERMITS = ["a", "b", "c"];
const MINE = { value: "mine", remainingMs: 1_000 };
const OTHER = { value: "other", remainingMs: 500 };

const acquire = (...options: Argument[]) =>
  node.run(scripts.PERMIT_ACQUIRE, PERMITS, "mine", 1_000, ...options);
const acquireInLine = (value: string, ...options: Argument[]) =>
  node.run(scripts.PERMIT_ACQUIRE, [...PERMITS, "line"], value, 1_000, ...options, ...WAKE);
const release = (keepMs = 0) =>
  node.run(scripts.PERMIT_RELEASE, PERMITS, "mine", keepMs, ...PUBLISH);

function acquireFenced(token: string) {
  const fences = PERMITS.map((key) => `fence:${key}`);
  return node.run(
    scripts.PERMIT_ACQUIRE,
    [...PERMITS, ...fences],
    "mine",
    1_000,
    ...proposal(token),
  );
}

function occupy(...permits: string[]) {
  for (const key of permits) node.set(key, OTHER.value, OTHER.remainingMs);
}

const readHolders = () => node.execute(["MGET", ...PERMITS]);

it("an acquisition takes only the first free permit, and returns its number", () => {
  occupy("a");
  expect(acquire()).toBe("2/1");
  expect(node.dump()).toEqual({ a: OTHER, b: MINE });
});

it("an acquisition takes as many permits as its weight, or none", () => {
  occupy("b");
  node.expectNoChange(() => expect(acquire("weight", 3)).toMatch(/^\w+\/held 500 other$/));
  expect(acquire("weight", 2)).toBe("1_3/1");
  expect(node.dump()).toEqual({ a: MINE, b: OTHER, c: MINE });
});

it("a repeated acquisition finds its permit, although an earlier one has become free", () => {
  occupy("a");
  acquire();
  node.advance(600);
  node.expectNoChange(() => expect(acquire()).toBe("2/again"));
});

it("a repeated acquisition adds only the permits that it lacks", () => {
  node.set("c", "mine", 400);
  expect(acquire("weight", 2)).toBe("3_1/again");
  expect(node.dump()).toEqual({ a: MINE, c: { value: "mine", remainingMs: 400 } });
});

it("an acquisition reports no more of its permits than its weight", () => {
  acquire("weight", 2);
  node.expectNoChange(() => expect(acquire()).toBe("1/again"));
});

it.each([
  [[300, 100, 200], "held 100 b"],
  [[undefined, 200, undefined], "held 200 b"],
  [[undefined, undefined, undefined], "held -1 a"],
])("a full semaphore with the TTLs %j names the holder that expires first", (ttlsMs, denial) => {
  for (const [index, key] of PERMITS.entries()) node.set(key, key, ttlsMs[index]);
  node.expectNoChange(() => expect(acquire()).toMatch(new RegExp(`^\\w+/${denial}$`)));
});

it("the denial of a full semaphore shows whether any holder has changed", () => {
  occupy(...PERMITS);
  const denial = acquire();
  node.set("c", "other", 900);
  expect(acquire()).toBe(denial);
  node.set("c", "third", 900);
  expect(acquire()).not.toBe(denial);
});

it("a fenced acquisition reads and raises only the fence of the permit that it takes", () => {
  occupy("a");
  node.set("fence:a", "99", 500);
  expect(acquireFenced("42")).toBe("2/1");
  expect(node.dump()).toEqual({
    a: OTHER,
    b: MINE,
    "fence:a": { value: "99", remainingMs: 500 },
    "fence:b": { value: "42", remainingMs: FENCE_TTL_MS },
  });
});

it("a fenced acquisition takes no permit if the node forbids TIME", () => {
  node.forbid("TIME");
  node.expectNoChange(() => expect(() => acquireFenced("42")).toThrow(NO_TIME));
});

it("an acquisition gives up all permits if a rival takes one of them during the script", () => {
  node.intercept(rivalTakes("b"));
  expect(acquire("weight", 2)).toBe(0);
  expect(readHolders()).toEqual([null, "rival", null]);
});

it("the first waiter stays in the line if a rival takes one of its permits during the script", () => {
  node.intercept(rivalTakes("b"));
  expect(acquireInLine("mine", ...waiter(1), "weight", 2)).toMatch(withLineStatus(0, "0"));
  expect(readHolders()).toEqual([null, "rival", null]);
});

it("an acquisition names the rival that takes its only permit during the script", () => {
  node.intercept(rivalTakes("a"));
  expect(acquireInLine("mine", ...LINE)).toMatch(withLineStatus(0, "1/held 500 rival"));
  expect(readHolders()).toEqual(["rival", null, null]);
});

it("an acquisition leaves as many permits as earlier waiters need, and wakes the first once they are free", () => {
  occupy(...PERMITS);
  acquireInLine("first", ...waiter(1), "weight", 2);

  node.execute(["DEL", "a"]);
  node.expectNoChange(() => expect(acquireInLine("mine", ...LINE)).toMatch(withLineStatus(1, "0")));

  node.execute(["DEL", "b"]);
  expect(acquireInLine("mine", ...LINE)).toMatch(withLineStatus(1, "0"));
  expect(node.published).toEqual([wakeChannel(1)]);

  node.execute(["DEL", "c"]);
  expect(acquireInLine("mine", ...LINE)).toBe("1/1");
  expect(readHolders()).toEqual(["mine", null, null]);
});

it("a repeated acquisition keeps its permit although a waiter has arrived since", () => {
  occupy("a", "b");
  acquireInLine("mine", ...LINE);
  acquireInLine("first", ...waiter(1));
  node.expectNoChange(() => expect(acquireInLine("mine", ...LINE)).toBe("3/again"));
});

it("a release frees only the caller's permits, and publishes that", () => {
  occupy("b");
  acquire("weight", 2);
  expect(release()).toBe(1);
  expect(node.dump()).toEqual({ b: OTHER });
  expect(node.published).toEqual(["freed"]);
});

it("a late release leaves the permit's next holder alone", () => {
  occupy("a");
  node.expectNoChange(() => expect(release()).toBe(0));
});

it("a release can keep its permit for a while, and then wakes nobody", () => {
  acquire();
  expect(release(250)).toBe(1);
  expect(node.dump()).toEqual({ a: { value: "mine", remainingMs: 250 } });
  expect(node.published).toEqual([]);
});

it("the release of a permit wakes the first waiter", () => {
  occupy("a", "b");
  acquire();
  acquireInLine("first", ...waiter(1));
  expect(node.run(scripts.PERMIT_RELEASE, [...PERMITS, "line"], "mine", 0, ...LINE, ...WAKE)).toBe(
    1,
  );
  expect(readHolders()).toEqual(["other", "other", null]);
  expect(node.published).toEqual([wakeChannel(1)]);
});
