import { beforeEach, describe, expect, it } from "vitest";
import {
  LINE,
  NO_TIME,
  PUBLISH,
  ScriptNode,
  START_MS,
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

const KEYS = ["lock", "readers"];

const acquire = (value: string, ttlMs: number) =>
  node.run(scripts.READER_ACQUIRE, [...KEYS, "writers"], value, ttlMs);
const extend = (value: string, ttlMs: number) =>
  node.run(scripts.READER_EXTEND, KEYS, value, ttlMs);
const repair = (value: string, ttlMs: number) =>
  node.run(scripts.READER_REPAIR, KEYS, value, ttlMs);
const release = (value: string, keepMs = 0) =>
  node.run(scripts.READER_RELEASE, KEYS, value, keepMs, ...PUBLISH);
const read = (value: string) => node.run(scripts.READER_READ, KEYS, value);
const list = () => node.run(scripts.READER_LIST, KEYS, "|");
const announce = (value: string, waitMs: number) =>
  node.run(scripts.READER_ANNOUNCE_WRITER, ["lock", "writers"], value, waitMs, ...PUBLISH);

const waitAsWriter = (ticket: number) =>
  node.run(scripts.MUTEX_ACQUIRE, ["lock", "line"], "writer", 1_000, ...waiter(ticket));

function waitAsReader(ticket: number) {
  const options = [...waiter(ticket), "role", "reader"];
  return node.run(scripts.READER_ACQUIRE, [...KEYS, "writers", "line"], "mine", 1_000, ...options);
}

/** A sorted set that lives for `remainingMs`. The expiries of its members count from the start of the test. */
const sortedSet = (remainingMs: number, expiries: Record<string, number>) => ({
  value: Object.entries(expiries).map(([member, ms]) => [member, START_MS + ms]),
  remainingMs,
});

/** The keys of a lock with these readers. */
const shared = (remainingMs: number, expiries: Record<string, number>) => ({
  lock: { value: "shared", remainingMs },
  readers: sortedSet(remainingMs, expiries),
});

const COMMANDS = Object.entries({
  "a reader's acquisition": () => acquire("mine", 1_000),
  "a reader's extension": () => extend("mine", 1_000),
  "a reader's repair": () => repair("mine", 1_000),
  "a reader's release": () => release("mine"),
  "a read of one reader": () => read("mine"),
  "a list of the readers": list,
});

it.each(COMMANDS)("%s names the writer that holds the lock, and leaves its key alone", (_, run) => {
  node.set("lock", "writer", 500);
  node.expectNoChange(() => expect(run()).toBe("held 500 writer"));
});

it.each(COMMANDS)("%s ignores a reader that is left over beside a writer's key", (_, run) => {
  acquire("mine", 1_000);
  node.set("lock", "writer", 500);
  node.expectNoChange(() => expect(run()).toBe("held 500 writer"));
});

it.each(COMMANDS)("%s changes nothing if the node forbids TIME", (_, run) => {
  acquire("mine", 500);
  node.forbid("TIME");
  node.expectNoChange(() => expect(run).toThrow(NO_TIME));
});

describe.each([
  ["a reader's acquisition", acquire],
  ["a reader's repair", repair],
])("%s", (command, add) => {
  it(`${command} shares the lock, which lives as long as its last reader`, () => {
    expect(add("first", 1_000)).toBe(1);
    expect(node.dump()).toEqual(shared(1_000, { first: 1_000 }));
    expect(add("longer", 3_000)).toBe(1);
    expect(add("shorter", 500)).toBe(1);
    expect(node.dump()).toEqual(shared(3_000, { shorter: 500, first: 1_000, longer: 3_000 }));
  });

  it(`${command} that is repeated neither prolongs nor shortens the reader's time`, () => {
    add("mine", 1_000);
    node.advance(400);
    node.expectNoChange(() => expect(add("mine", 1_000)).toBe("again"));
    node.expectNoChange(() => expect(add("mine", 100)).toBe("again"));
  });

  it(`${command} removes the readers that have expired`, () => {
    add("expired", 500);
    add("other", 501);
    node.advance(500);
    expect(add("mine", 1_000)).toBe(1);
    expect(node.dump()).toEqual(shared(1_000, { other: 501, mine: 1_500 }));
  });

  it(`${command} removes all earlier readers if the lock's key is gone`, () => {
    add("other", 3_000);
    node.execute(["DEL", "lock"]);
    expect(add("mine", 1_000)).toBe(1);
    expect(node.dump()).toEqual(shared(1_000, { mine: 1_000 }));
  });
});

it("a writer cannot take a lock that has a reader", () => {
  acquire("mine", 1_000);
  node.expectNoChange(() => {
    expect(node.run(scripts.MUTEX_ACQUIRE, ["lock"], "writer", 500)).toBe("held 1000 shared");
  });
});

it("a reader's extension prolongs that reader and the lock", () => {
  acquire("mine", 1_000);
  acquire("other", 2_000);
  expect(extend("mine", 3_000)).toBe(1);
  expect(node.dump()).toEqual(shared(3_000, { other: 2_000, mine: 3_000 }));
});

it("a reader's extension never shortens the reader's time or the lock", () => {
  acquire("mine", 60_000);
  node.expectNoChange(() => expect(extend("mine", 2_000)).toBe(1));
});

it("a late extension does not bring back a reader that has expired", () => {
  acquire("mine", 500);
  acquire("other", 2_000);
  node.advance(500);
  expect(extend("mine", 3_000)).toBe(0);
  expect(node.dump()).toEqual(shared(1_500, { other: 2_000 }));
});

it("a reader's extension does not bring back a lock whose key is gone", () => {
  acquire("mine", 1_000);
  node.execute(["DEL", "lock"]);
  expect(extend("mine", 3_000)).toBe(0);
  expect(node.dump()).toEqual({});
});

it("a reader's release lets the lock expire with the remaining readers, and wakes nobody", () => {
  acquire("mine", 3_000);
  acquire("other", 1_000);
  expect(release("mine")).toBe(1);
  expect(node.dump()).toEqual(shared(1_000, { other: 1_000 }));
  expect(node.published).toEqual([]);
});

it("the last reader's release frees the lock and publishes that", () => {
  acquire("mine", 1_000);
  expect(release("mine")).toBe(1);
  expect(node.dump()).toEqual({});
  expect(node.published).toEqual(["freed"]);
});

it("the last reader's release wakes the first waiter", () => {
  acquire("mine", 1_000);
  waitAsWriter(1);
  expect(node.run(scripts.READER_RELEASE, [...KEYS, "line"], "mine", 0, ...LINE, ...WAKE)).toBe(1);
  expect(Object.keys(node.dump())).toEqual(["line"]);
  expect(node.published).toEqual([wakeChannel(1)]);
});

it("a release can keep its reader for a while, and then wakes nobody", () => {
  acquire("mine", 1_000);
  expect(release("mine", 250)).toBe(1);
  expect(node.dump()).toEqual(shared(250, { mine: 250 }));
  expect(node.published).toEqual([]);
});

it.each([0, 250])(
  "a release that keeps its reader for %i ms changes nothing if that reader is gone",
  (keepMs) => {
    node.expectNoChange(() => expect(release("mine", keepMs)).toBe(0));
    acquire("other", 1_000);
    node.expectNoChange(() => expect(release("mine", keepMs)).toBe(0));
  },
);

it("a read and a list report the remaining time of each reader, until it expires", () => {
  expect(list()).toBe("readers");
  acquire("mine", 1_000);
  acquire("other", 3_000);
  node.advance(400);
  node.expectNoChange(() => {
    expect(read("mine")).toBe("held 600 mine");
    expect(list()).toBe("readers|600 mine|2600 other");
  });
  node.advance(600);
  expect(read("mine")).toBe("");
  expect(list()).toBe("readers|2000 other");
});

it("a list leaves out the readers that have expired or lost their lock, without removing them", () => {
  acquire("mine", 1_000);
  acquire("other", 3_000);
  node.advance(1_000);
  node.expectNoChange(() => expect(list()).toBe("readers|2000 other"));
  node.execute(["DEL", "lock"]);
  node.expectNoChange(() => expect(list()).toBe("readers"));
});

it("a writer's announcement keeps new readers out until it expires", () => {
  expect(announce("writer", 500)).toBe(1);
  node.expectNoChange(() => expect(acquire("mine", 1_000)).toBe("held 500 waiting"));
  node.advance(501);
  expect(acquire("mine", 1_000)).toBe(1);
  expect(node.dump()).toEqual(shared(1_000, { mine: 1_501 }));
});

it("a writer's announcement does not refuse the repeated acquisition of a reader that came first", () => {
  acquire("mine", 1_000);
  announce("writer", 500);
  node.expectNoChange(() => expect(acquire("mine", 1_000)).toBe("again"));
});

it("a reader passes the announcement of a writer that stands behind it in the line", () => {
  acquire("other", 500);
  waitAsWriter(2);
  announce("writer", 500);
  expect(waitAsReader(1)).toBe(1);
  expect(node.dump()).toMatchObject(shared(1_000, { other: 500, mine: 1_000 }));
});

it.each([
  ["holds the lock", () => node.set("lock", "writer", 500), "held 500 writer"],
  ["has announced itself", () => announce("writer", 500), "held 500 waiting"],
])("a reader learns that it would be the first in the line if a writer %s", (_, block, denial) => {
  const keys = [...KEYS, "writers", "line"];
  block();
  node.expectNoChange(() => {
    const reply = node.run(scripts.READER_ACQUIRE, keys, "mine", 1_000, ...LINE, "role", "reader");
    expect(reply).toMatch(withLineStatus(0, denial));
  });
});

it("a reader waits for a writer that stands ahead of it in the line", () => {
  acquire("other", 500);
  waitAsWriter(1);
  expect(waitAsReader(2)).toMatch(withLineStatus(1, "0"));
  expect(node.dump()).toMatchObject(shared(500, { other: 500 }));
});

it("the announcements last as long as the writer that waits longest", () => {
  announce("longer", 2_000);
  expect(announce("shorter", 500)).toBe(1);
  expect(node.dump()).toEqual({ writers: sortedSet(2_000, { shorter: 500, longer: 2_000 }) });
  expect(announce("longer", 0)).toBe(1);
  expect(node.dump()).toEqual({ writers: sortedSet(500, { shorter: 500 }) });
  expect(node.published).toEqual([]);
});

it("a writer that withdraws its announcement wakes the readers if all others have expired", () => {
  announce("expired", 500);
  announce("writer", 2_000);
  node.advance(500);
  expect(announce("writer", 0)).toBe(1);
  expect(node.dump()).toEqual({});
  expect(node.published).toEqual(["freed"]);
});

it("a writer's announcement changes nothing if the node forbids TIME", () => {
  node.forbid("TIME");
  node.expectNoChange(() => expect(() => announce("writer", 500)).toThrow(NO_TIME));
});
