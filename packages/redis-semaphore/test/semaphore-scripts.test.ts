import { beforeEach, expect, it } from "vitest";
import { ScriptNode, START_MS } from "../../testing/test/script-node.ts";
import * as scripts from "../src/lua/scripts.generated.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const LIMIT = 2;

const command =
  (script: { lua: string }) =>
  (members: string[], timeoutMs = 1_000) =>
    node.run(script, ["members", "timeouts"], timeoutMs, LIMIT, ...members);

const add = command(scripts.SEMAPHORE_ADD);
const refresh = command(scripts.SEMAPHORE_REFRESH);
const restore = command(scripts.SEMAPHORE_RESTORE);
const remove = command(scripts.SEMAPHORE_REMOVE);
const list = command(scripts.SEMAPHORE_LIST);

/** Adds a member as redis-semaphore does, without a timeout. */
const addOriginal = (member: string) => node.execute(["ZADD", "members", `${START_MS}`, member]);

const sortedSet = (remainingMs: number, scores: Record<string, number>) => ({
  value: Object.entries(scores),
  remainingMs,
});

function expectMembers(...members: string[]) {
  for (const key of ["members", "timeouts"]) {
    expect((node.execute(["ZRANGE", key, "0", "-1"]) as string[]).sort()).toEqual(members);
  }
}

it("an acquisition stores each member with the node's time and its timeout", () => {
  expect(add(["a", "b"], 3_000)).toBe(1);
  expect(node.dump()).toEqual({
    members: sortedSet(3_000, { a: START_MS, b: START_MS }),
    timeouts: sortedSet(3_000, { a: 3_000, b: 3_000 }),
  });
});

it("an acquisition adds no member unless all fit, and names the newest holder", () => {
  node.expectNoChange(() => expect(add(["a", "b", "c"])).toBe("held -1 member "));
  add(["older"]);
  node.expectNoChange(() => expect(add(["a", "b"])).toBe("held -1 member older"));
  node.advance(1);
  add(["newer"]);
  node.expectNoChange(() => expect(add(["a"])).toBe("held -1 member newer"));
});

it("a repeated acquisition takes no second permit", () => {
  add(["a"]);
  node.expectNoChange(() => expect(add(["a"])).toBe(1));
});

it("a repeated acquisition of the last permit is denied, as in redis-semaphore", () => {
  add(["a"]);
  add(["b"]);
  node.expectNoChange(() => expect(add(["b"])).toBe("held -1 member b"));
});

it("a holder with a shorter timeout shortens neither the keys nor another member's time", () => {
  add(["long"], 60_000);
  node.advance(2_000);
  expect(add(["short"], 500)).toBe(1);
  expect(node.dump()).toEqual({
    members: sortedSet(58_000, { long: START_MS, short: START_MS + 2_000 }),
    timeouts: sortedSet(58_000, { short: 500, long: 60_000 }),
  });
});

it("a member expires after its own timeout, even if the caller's is longer", () => {
  add(["long"], 60_000);
  add(["short"], 500);
  node.advance(499);
  node.expectNoChange(() => expect(add(["next"], 60_000)).toBe("held -1 member short"));
  node.advance(1);
  expect(add(["next"], 60_000)).toBe(1);
  expectMembers("long", "next");
});

it("a member of redis-semaphore expires after the caller's timeout", () => {
  add(["long"], 60_000);
  addOriginal("original");
  node.advance(999);
  node.expectNoChange(() => expect(list([], 1_000)).toBe("\0long\0original"));
  node.advance(1);
  expect(list([], 1_000)).toBe("\0long");
  expectMembers("long");
});

it("a member of redis-semaphore does not expire with a member whose timeout is shorter", () => {
  add(["short"], 500);
  addOriginal("original");
  node.advance(500);
  expect(list([], 1_000)).toBe("\0original");
  expect(Object.keys(node.dump())).toEqual(["members"]);
});

it("the list of an unused semaphore is empty", () => {
  node.expectNoChange(() => expect(list([])).toBe(""));
});

it("a refresh renews all members of its holder, and both keys", () => {
  add(["a", "b"]);
  node.advance(400);
  expect(refresh(["a", "b"])).toBe(1);
  expect(node.dump()).toEqual({
    members: sortedSet(1_000, { a: START_MS + 400, b: START_MS + 400 }),
    timeouts: sortedSet(1_000, { a: 1_000, b: 1_000 }),
  });
});

it("a late refresh does not bring back a member that is missing or has expired", () => {
  node.expectNoChange(() => expect(refresh(["a"])).toBe(0));
  add(["long"], 60_000);
  add(["a"]);
  node.advance(1_000);
  expect(refresh(["a"])).toBe(0);
  expectMembers("long");
});

it("a repair removes expired members, and adds its own even above the limit", () => {
  add(["long"], 60_000);
  add(["short"], 500);
  node.advance(500);
  expect(restore(["a", "b"])).toBe(1);
  expectMembers("a", "b", "long");
});

it("a release removes all members of its holder", () => {
  add(["a", "b"]);
  expect(remove(["a", "b"])).toBe(1);
  expect(node.dump()).toEqual({});
});

it("a release removes only the members of its holder, even if it is repeated", () => {
  add(["a"]);
  add(["other"]);
  expect(remove(["a"])).toBe(1);
  expectMembers("other");
  node.expectNoChange(() => expect(remove(["a"])).toBe(1));
});

it("the last release deletes the timeout of a member that redis-semaphore has removed", () => {
  add(["a"]);
  add(["removed"]);
  node.execute(["ZREM", "members", "removed"]);
  expect(remove(["a"])).toBe(1);
  expect(node.dump()).toEqual({});
});

it("the first acquisition deletes the timeout of a member that redis-semaphore has removed", () => {
  add(["removed"]);
  node.execute(["ZREM", "members", "removed"]);
  expect(add(["a"])).toBe(1);
  expectMembers("a");
});
