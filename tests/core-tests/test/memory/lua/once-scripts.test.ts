import { beforeEach, describe, expect, it } from "vitest";
import {
  FENCE_TTL_MS,
  fence,
  NO_TIME,
  PUBLISH,
  proposal,
  ScriptNode,
  START_MS,
  scripts,
} from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const KEYS = ["lock", "fence", "record"];

// The caller's fencing token is 42. A record is `<fencing token> <tail ms> <payload>`.
const OLDER = "41 100 older";
const OWN = "42 100 own";
const NEWER = "43 100 newer";

const LOCK = { value: "mine", remainingMs: 1_000 };
const FENCE = { value: "42", remainingMs: FENCE_TTL_MS };
const STORED = { value: OWN, remainingMs: 5_000 };

const acquire = (grants: string) =>
  node.run(scripts.ONCE_ACQUIRE, KEYS, "mine", 1_000, ...proposal("42"), "grants", grants);
const extend = (ttlMs: number) =>
  node.run(scripts.ONCE_EXTEND, KEYS, "mine", ttlMs, ...fence("42"));

const STORE_ARGS = ["mine", 0, "token", 42, "record", OWN, "recordTtl", 5_000, ...PUBLISH];
const store = () => node.run(scripts.ONCE_STORE, KEYS, ...STORE_ARGS);
const storeWithTombstone = ({ firstToken = 42 } = {}) =>
  node.run(scripts.ONCE_STORE, [...KEYS, "tombstone"], ...STORE_ARGS, "firstToken", firstToken);

it.each(["always", "without result"])(
  "once takes a lock that has no record if grants is %j",
  (grants) => {
    expect(acquire(grants)).toBe(1);
    expect(node.dump()).toEqual({ lock: LOCK, fence: FENCE });
  },
);

it('once only reads the record if grants is "never"', () => {
  node.expectNoChange(() => expect(acquire("never")).toBe(0));
  node.set("record", OLDER, 500);
  node.expectNoChange(() => expect(acquire("never")).toBe(`500 ${OLDER}\n0`));
});

it("once returns a valid result instead of taking the lock", () => {
  node.set("record", OLDER, 101);
  node.expectNoChange(() => expect(acquire("without result")).toBe(`101 ${OLDER}\n0`));
});

it.each([
  ["the result has expired, and only its tail remains", "without result", OLDER, 100],
  ["the result was forgotten", "without result", "41 100 ", 500],
  ['grants is "always"', "always", OLDER, 500],
])("once takes the lock and returns the record if %s", (_, grants, value, remainingMs) => {
  node.set("record", value, remainingMs);
  expect(acquire(grants)).toBe(`${remainingMs} ${value}\n1`);
  expect(node.dump()).toEqual({ lock: LOCK, fence: FENCE, record: { value, remainingMs } });
});

it("a repeated acquisition of once does not prolong its lock", () => {
  acquire("always");
  node.advance(400);
  node.expectNoChange(() => expect(acquire("always")).toBe("again 42"));
});

it("an acquisition or extension of once returns the record together with another holder", () => {
  node.set("lock", "other", 300);
  node.set("record", OLDER, 500);
  node.expectNoChange(() => {
    expect(acquire("always")).toBe(`500 ${OLDER}\nheld 300 other`);
    expect(extend(1_000)).toBe(`500 ${OLDER}\nheld 300 other`);
  });
});

it("a record does not hide the error of an acquisition of once", () => {
  node.set("record", OLDER, 500);
  node.forbid("TIME");
  node.expectNoChange(() => expect(() => acquire("always")).toThrow(NO_TIME));
});

it("an extension of once stores the fencing token, and raises the TTL but never shortens it", () => {
  node.set("lock", "mine", 300);
  expect(extend(1_000)).toBe(1);
  expect(node.dump()).toEqual({ lock: LOCK, fence: FENCE });
  node.expectNoChange(() => expect(extend(500)).toBe(1));
});

it("a late extension of once does not bring back its lock", () => {
  acquire("always");
  store();
  node.expectNoChange(() => expect(extend(1_000)).toBe(`5000 ${OWN}\n0`));
});

describe.each([
  ["without the key of a tombstone", store],
  ["with the key of a tombstone", storeWithTombstone],
])("%s", (variant, storeResult) => {
  it(`${variant}, storing a result frees the lock and publishes that`, () => {
    acquire("always");
    expect(storeResult()).toBe("stored");
    expect(node.dump()).toEqual({ fence: FENCE, record: STORED });
    expect(node.published).toEqual(["freed"]);
  });

  it(`${variant}, a node that never granted the lock stores the result, and leaves a rival's key alone`, () => {
    node.set("lock", "other", 300);
    expect(storeResult()).toBe("stored");
    expect(node.dump()).toEqual({ lock: { value: "other", remainingMs: 300 }, record: STORED });
    expect(node.published).toEqual([]);
  });

  it(`${variant}, a repeated command recognises its own record and does not prolong it, even after a later holder`, () => {
    storeResult();
    node.advance(400);
    node.expectNoChange(() => expect(storeResult()).toBe("stored"));
    node.set("fence", "43");
    node.expectNoChange(() => expect(storeResult()).toBe("stored"));
  });

  it.each([
    ["fence", "43"],
    ["record", NEWER],
  ])(
    `${variant}, a late result is not stored over a later holder's %s, but its lock is freed`,
    (key, value) => {
      node.set("lock", "mine", 1_000);
      node.set(key, value, 500);
      expect(storeResult()).toBe(0);
      expect(node.dump()).toEqual({ [key]: { value, remainingMs: 500 } });
    },
  );

  it(`${variant}, a result replaces an older record that would not have outlived it, and leaves no tombstone`, () => {
    node.set("record", OLDER, 5_000);
    expect(storeResult()).toBe("stored");
    expect(node.dump()).toEqual({ record: STORED });
  });
});

it("a result from an earlier lease is compared with the fence and the record by its current token", () => {
  node.set("record", "42 100 ", 500);
  acquire("always");
  expect(storeWithTombstone({ firstToken: 39 })).toBe("stored");
  expect(node.dump()).toEqual({ fence: FENCE, record: STORED });
});

it("a result that replaces a longer-lived record leaves a tombstone for the rest of that time", () => {
  node.set("record", OLDER, 8_000);
  expect(storeWithTombstone()).toBe("stored");
  expect(node.dump()).toEqual({
    record: STORED,
    tombstone: { value: "41 0 ", remainingMs: 8_000 },
  });
});

it("a result leaves no tombstone if its command has no key for one", () => {
  node.set("record", OLDER, 8_000);
  expect(store()).toBe("stored");
  expect(node.dump()).toEqual({ record: STORED });
});

it("a tombstone has all digits of a large token", () => {
  const token = "1760000000000002";
  const options = [
    "token",
    token,
    "firstToken",
    token,
    "record",
    `${token} 0 own`,
    "recordTtl",
    500,
  ];
  node.set("record", "1760000000000001 0 older", 8_000);
  expect(node.run(scripts.ONCE_STORE, [...KEYS, "tombstone"], "mine", 0, ...options)).toBe(
    "stored",
  );
  expect(node.dump()["tombstone"]).toEqual({ value: "1760000000000001 0 ", remainingMs: 8_000 });
});

it("a new tombstone never shortens the life of an earlier one", () => {
  node.set("record", OLDER, 8_000);
  node.set("tombstone", "40 0 ", 9_000);
  expect(storeWithTombstone()).toBe("stored");
  expect(node.dump()).toEqual({
    record: STORED,
    tombstone: { value: "41 0 ", remainingMs: 9_000 },
  });
});

it("a tombstone refuses only a result that was made under an earlier lease", () => {
  node.set("tombstone", "40 0 ", 9_000);
  node.expectNoChange(() => expect(storeWithTombstone({ firstToken: 39 })).toBe("9000 40 0 \n0"));
  expect(storeWithTombstone({ firstToken: 40 })).toBe("stored");
  expect(node.dump()).toEqual({
    record: STORED,
    tombstone: { value: "40 0 ", remainingMs: 9_000 },
  });
});

it("a tombstone does not count while there is a record", () => {
  node.set("record", OLDER, 500);
  node.set("tombstone", "40 0 ", 9_000);
  expect(storeWithTombstone({ firstToken: 39 })).toBe("stored");
  expect(node.dump()).toEqual({
    record: STORED,
    tombstone: { value: "40 0 ", remainingMs: 9_000 },
  });
});

it.each([
  ["an acquisition", () => acquire("always")],
  ["an extension", () => extend(1_000)],
  [
    "a repair",
    () => node.run(scripts.MUTEX_REPAIR, ["lock", "fence"], "mine", 1_000, ...fence("42")),
  ],
])("%s of once raises the TTL of a fence, but never shortens it", (_, run) => {
  node.set("lock", "mine", 1_000);
  for (const ttlMs of [500, FENCE_TTL_MS + 500]) {
    node.set("fence", "41", ttlMs);
    run();
    expect(node.dump()["fence"]).toEqual({
      value: "42",
      remainingMs: Math.max(ttlMs, FENCE_TTL_MS),
    });
  }
});

const storeOnOneNode = () =>
  node.run(scripts.ONCE_STORE, KEYS, ...STORE_ARGS, "fenceTail", 300_000);

it.each([
  [1_000, 305_000],
  [400_000, 400_000],
])("a store with fenceTail gives a fence of %i ms a TTL of %i ms", (ttlMs, remainingMs) => {
  node.set("fence", "42", ttlMs);
  expect(storeOnOneNode()).toBe("stored");
  expect(node.dump()).toEqual({ fence: { value: "42", remainingMs }, record: STORED });
});

it("a store with fenceTail needs neither its lock nor its fence while a later fence cannot have expired", () => {
  node.advance(240_000 - START_MS);
  expect(storeOnOneNode()).toBe("stored");
  expect(node.dump()).toEqual({ fence: { value: "42", remainingMs: 305_000 }, record: STORED });
});

it("a store with fenceTail is refused if a later fence may have expired", () => {
  node.advance(240_000);
  node.expectNoChange(() => expect(storeOnOneNode()).toBe(0));
  node.set("fence", "41", 500);
  node.expectNoChange(() => expect(storeOnOneNode()).toBe(0));
  node.forbid("TIME");
  node.expectNoChange(() => expect(storeOnOneNode).toThrow(NO_TIME));
});

it.each([
  ["lock", "mine"],
  ["fence", "42"],
])("a store with fenceTail is accepted at any age if its %s is still there", (key, value) => {
  node.advance(3_600_000);
  node.set(key, value, 500);
  expect(storeOnOneNode()).toBe("stored");
});
