import { beforeEach, describe, expect, it } from "vitest";
import {
  type Argument,
  LINE,
  PUBLISH,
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

const BOTH = ["a", "b"];
const WITH_LINE = ["a", "line"];

const acquire = (keys: string[], ...args: Argument[]) =>
  node.run(scripts.MUTEX_ACQUIRE, keys, ...args);
const extend = (keys: string[], ...args: Argument[]) =>
  node.run(scripts.MUTEX_EXTEND, keys, ...args);
const repair = (keys: string[], ...args: Argument[]) =>
  node.run(scripts.MUTEX_REPAIR, keys, ...args);
const release = (keys: string[], ...args: Argument[]) =>
  node.run(scripts.MUTEX_RELEASE, keys, ...args);
const read = (keys: string[], ...args: Argument[]) => node.run(scripts.MUTEX_READ, keys, ...args);
const check = (keys: string[], value: string) => node.run(scripts.MUTEX_CHECK, keys, value);

describe.each([
  ["an acquisition", acquire],
  ["a repair", repair],
])("%s", (command, setKeys) => {
  it(`${command} sets all keys`, () => {
    expect(setKeys(BOTH, "mine", 1_000)).toBe(1);
    expect(node.dump()).toEqual({
      a: { value: "mine", remainingMs: 1_000 },
      b: { value: "mine", remainingMs: 1_000 },
    });
  });

  it(`${command} sets no key if one is taken, and says by whom and for how long`, () => {
    node.set("b", "other", 500);
    node.expectNoChange(() => {
      expect(setKeys(["b"], "mine", 1_000)).toBe("held 500 other");
      const which = setKeys === acquire ? "key 2 " : "";
      expect(setKeys(BOTH, "mine", 1_000)).toBe(`${which}held 500 other`);
    });
  });

  it.each([[["a"]], [BOTH]])(
    `${command} of %j that is repeated does not prolong the lock`,
    (keys) => {
      expect(setKeys(keys, "mine", 1_000)).toBe(1);
      node.advance(400);
      node.expectNoChange(() => expect(setKeys(keys, "mine", 1_000)).toBe("again"));
    },
  );

  it(`${command} adds the keys that its holder lacks`, () => {
    node.set("a", "mine", 500);
    expect(setKeys(BOTH, "mine", 1_000)).toBe("again");
    expect(node.dump()).toEqual({
      a: { value: "mine", remainingMs: 500 },
      b: { value: "mine", remainingMs: 1_000 },
    });
  });

  it(`${command} takes a key only after it has expired`, () => {
    node.set("a", "other", 100);
    node.advance(100);
    expect(setKeys(["a"], "mine", 1_000)).toBe("held 0 other");
    node.advance(1);
    expect(setKeys(["a"], "mine", 1_000)).toBe(1);
    expect(node.dump()).toEqual({ a: { value: "mine", remainingMs: 1_000 } });
  });

  it(`${command} fails on a key of another type before it sets a key`, () => {
    node.execute(["HSET", "b", "field", "value"]);
    node.expectNoChange(() => expect(() => setKeys(BOTH, "mine", 1_000)).toThrow(/^WRONGTYPE /));
  });

  it(`${command} deletes its earlier keys if a rival takes a later one during the script`, () => {
    node.intercept(rivalTakes("b"));
    expect(setKeys(BOTH, "mine", 1_000)).toBe(0);
    expect(node.dump()).toEqual({ b: { value: "rival", remainingMs: 500 } });
  });
});

it.each([[["a"]], [BOTH]])(
  "an acquisition of %j for which nobody waits creates no line",
  (keys) => {
    expect(acquire([...keys, "line"], "mine", 1_000, ...LINE)).toBe(1);
    expect(node.dump()).toEqual(
      Object.fromEntries(keys.map((key) => [key, { value: "mine", remainingMs: 1_000 }])),
    );
  },
);

it("an acquisition with an option other than lines does not mistake its second key for a line", () => {
  expect(acquire(BOTH, "mine", 1_000, ...WAKE)).toBe(1);
  expect(node.execute(["MGET", ...BOTH])).toEqual(["mine", "mine"]);
});

it("an acquisition with an empty line does not take another holder's key", () => {
  node.set("a", "other", 500);
  node.expectNoChange(() => {
    expect(acquire(WITH_LINE, "mine", 1_000, ...LINE)).toMatch(withLineStatus(0, "held 500 other"));
  });
});

it("an acquisition ignores a line whose key has another type", () => {
  node.execute(["HSET", "line", "field", "value"]);
  expect(acquire(WITH_LINE, "mine", 1_000, ...LINE)).toBe(1);
  expect(node.dump()).toEqual({
    a: { value: "mine", remainingMs: 1_000 },
    line: { value: { field: "value" }, remainingMs: null },
  });
});

it("an acquisition leaves a free lock to an earlier waiter", () => {
  node.set("a", "other", 500);
  acquire(WITH_LINE, "first", 1_000, ...waiter(1));
  node.execute(["DEL", "a"]);
  expect(acquire(WITH_LINE, "mine", 1_000, ...LINE)).toMatch(withLineStatus(1, "0"));
  expect(acquire(WITH_LINE, "first", 1_000, ...waiter(1))).toBe(1);
  expect(node.dump()["a"]).toEqual({ value: "first", remainingMs: 1_000 });
});

it("a repeated acquisition is granted although a waiter has arrived since", () => {
  acquire(WITH_LINE, "mine", 1_000, ...LINE);
  acquire(WITH_LINE, "other", 1_000, ...waiter(1));
  node.expectNoChange(() => expect(acquire(WITH_LINE, "mine", 1_000, ...LINE)).toBe("again"));
});

it("an extension raises the TTL of all keys and never shortens one", () => {
  node.set("a", "mine", 1_000);
  node.set("b", "mine", 5_000);
  expect(extend(BOTH, "mine", 3_000)).toBe(1);
  expect(node.dump()).toEqual({
    a: { value: "mine", remainingMs: 3_000 },
    b: { value: "mine", remainingMs: 5_000 },
  });
});

it("an extension changes nothing if a key is missing or has another holder, and says which", () => {
  node.set("a", "mine", 1_000);
  node.expectNoChange(() => expect(extend(BOTH, "mine", 3_000)).toBe(0));
  node.set("b", "other", 500);
  node.expectNoChange(() => expect(extend(BOTH, "mine", 3_000)).toBe("held 500 other"));
});

it("an extension of many locks extends each key that has its own value, and shortens none", () => {
  node.set("short", "first", 1_000);
  node.set("taken", "first", 500);
  node.set("long", "fourth", 9_000);
  const keys = ["short", "taken", "missing", "long"];
  const values = ["first", "second", "third", "fourth"];
  expect(node.run(scripts.MUTEX_EXTEND_MANY, keys, 3_000, ...values)).toBe("ynny");
  expect(node.dump()).toEqual({
    short: { value: "first", remainingMs: 3_000 },
    taken: { value: "first", remainingMs: 500 },
    long: { value: "fourth", remainingMs: 9_000 },
  });
});

it.each([[["a"]], [BOTH]])(
  "a release of %j deletes the keys and publishes on each channel",
  (keys) => {
    acquire(keys, "mine", 1_000);
    expect(release(keys, "mine", 0, ...PUBLISH, "publish", "second")).toBe(1);
    expect(node.dump()).toEqual({});
    expect(node.published).toEqual(["freed", "second"]);
  },
);

it("a release deletes only the keys that have its value", () => {
  node.set("a", "mine", 1_000);
  node.set("b", "other", 500);
  expect(release([...BOTH, "c"], "mine", 0)).toBe(0);
  expect(node.dump()).toEqual({ b: { value: "other", remainingMs: 500 } });
});

it.each([0, 250])(
  "a late release that keeps its key for %i ms leaves the next holder alone",
  (keepMs) => {
    node.expectNoChange(() => expect(release(["a"], "mine", keepMs, ...PUBLISH)).toBe(0));
    node.set("a", "other", 500);
    node.expectNoChange(() => expect(release(["a"], "mine", keepMs, ...PUBLISH)).toBe(0));
  },
);

it("a release can keep the keys for a while, and then wakes nobody", () => {
  acquire(BOTH, "mine", 1_000);
  expect(release(BOTH, "mine", 250, ...PUBLISH)).toBe(1);
  expect(node.dump()).toEqual({
    a: { value: "mine", remainingMs: 250 },
    b: { value: "mine", remainingMs: 250 },
  });
  expect(node.published).toEqual([]);
});

it("a release succeeds if the node forbids PUBLISH", () => {
  node.set("a", "mine", 1_000);
  node.forbid("PUBLISH");
  expect(release(["a"], "mine", 0, ...PUBLISH)).toBe(1);
  expect(node.dump()).toEqual({});
});

it("a release wakes the first waiter", () => {
  node.set("a", "mine", 1_000);
  acquire(WITH_LINE, "other", 1_000, ...waiter(1));
  expect(release(WITH_LINE, "mine", 0, ...LINE, ...WAKE)).toBe(1);
  expect(Object.keys(node.dump())).toEqual(["line"]);
  expect(node.published).toEqual([wakeChannel(1)]);
});

it.each([[["a"]], [BOTH]])(
  "a check of %j confirms the caller's keys, and changes nothing",
  (keys) => {
    acquire(keys, "mine", 1_000);
    node.advance(400);
    node.expectNoChange(() => expect(check(keys, "mine")).toBe(1));
  },
);

it.each([
  ["a", "b"],
  ["b", "a"],
])(
  "a check fails if the key %s is missing or has another holder, and changes nothing",
  (key, kept) => {
    node.set(kept, "mine", 1_000);
    node.expectNoChange(() => expect(check(BOTH, "mine")).toBe(0));
    node.set(key, "other", 500);
    node.expectNoChange(() => expect(check(BOTH, "mine")).toBe(0));
  },
);

it("a read reports the shortest TTL of the caller's keys, or nothing if one is missing", () => {
  node.set("a", "mine", 400);
  node.expectNoChange(() => expect(read(BOTH, "mine", 0)).toBe(""));
  node.set("b", "mine", 1_000);
  node.expectNoChange(() => expect(read(BOTH, "mine", 0)).toBe("held 400 mine"));
  node.set("b", "mine", 300);
  node.expectNoChange(() => expect(read(BOTH, "mine", 0)).toBe("held 300 mine"));
});

it("a read reports the first key of another holder, even if it never expires", () => {
  node.set("a", "other");
  node.set("b", "third", 400);
  node.expectNoChange(() => expect(read(BOTH, "mine", 0)).toBe("held -1 other"));
});

it("an acquisition and a read report which key is taken in the status of the line", () => {
  const keys = [...BOTH, "line"];
  const secondKeyIsTaken = /^line( \d+){4} 2 1 held 500 other$/;
  node.set("b", "other", 500);
  expect(acquire(keys, "mine", 1_000, ...waiter(1))).toMatch(secondKeyIsTaken);
  node.expectNoChange(() => expect(read(keys, "mine", 0, ...LINE)).toMatch(secondKeyIsTaken));
});

it("a read counts the waiters", () => {
  node.set("a", "mine", 1_000);
  acquire(WITH_LINE, "other", 1_000, ...waiter(1));
  node.expectNoChange(() => {
    expect(read(WITH_LINE, "mine", 0, ...LINE)).toMatch(withLineStatus(1, "held 1000 mine"));
  });
});
