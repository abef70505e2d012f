import { beforeEach, expect, it } from "vitest";
import { ScriptNode } from "../../testing/test/script-node.ts";
import * as scripts from "../src/lua/scripts.generated.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const run = (script: { lua: string }) => node.run(script, ["lock"], "token", 1_000, "identifier");

const heldWith = (value: string) => ({ lock: { value, remainingMs: 1_000 } });

it("an acquisition sets a free mutex to the token of its attempt", () => {
  expect(run(scripts.MUTEX_ACQUIRE)).toBe(1);
  expect(node.dump()).toEqual(heldWith("token"));
});

it("an acquisition that finds its own token renews the timeout", () => {
  node.set("lock", "token", 500);
  expect(run(scripts.MUTEX_ACQUIRE)).toBe("again");
  expect(node.dump()).toEqual(heldWith("token"));
});

it.each(["other", "identifier"])(
  "an acquisition is denied if the mutex has the value %j",
  (value) => {
    node.set("lock", value, 500);
    node.expectNoChange(() => expect(run(scripts.MUTEX_ACQUIRE)).toBe(`held -1 ${value}`));
  },
);

it("the first refresh replaces the token with the identifier", () => {
  node.set("lock", "token", 500);
  expect(run(scripts.MUTEX_REFRESH)).toBe(1);
  expect(node.dump()).toEqual(heldWith("identifier"));
});

it.each([500, 60_000])(
  "a refresh resets a TTL of %i ms to the timeout, as redis-semaphore does",
  (ttlMs) => {
    node.set("lock", "identifier", ttlMs);
    expect(run(scripts.MUTEX_REFRESH)).toBe(1);
    expect(node.dump()).toEqual(heldWith("identifier"));
  },
);

it("a later refresh does not need SET, which a full server rejects", () => {
  node.set("lock", "identifier", 500);
  node.forbid("SET");
  expect(run(scripts.MUTEX_REFRESH)).toBe(1);
  expect(node.dump()).toEqual(heldWith("identifier"));
});

it("a repair sets a missing key to the identifier", () => {
  expect(run(scripts.MUTEX_RESTORE)).toBe(1);
  expect(node.dump()).toEqual(heldWith("identifier"));
});

it.each(["other", "identifier"])("a repair leaves a key with the value %j alone", (value) => {
  node.set("lock", value, 500);
  node.expectNoChange(() => expect(run(scripts.MUTEX_RESTORE)).toBe(0));
});

it.each(["token", "identifier"])("a release deletes a key that has its %s", (value) => {
  node.set("lock", value, 500);
  expect(run(scripts.MUTEX_REMOVE)).toBe(1);
  expect(node.dump()).toEqual({});
});

it("an undo deletes the key of its attempt, but not a lock with the same identifier", () => {
  node.set("lock", "token", 500);
  expect(run(scripts.MUTEX_UNDO)).toBe(1);
  expect(node.dump()).toEqual({});
  node.set("lock", "identifier", 500);
  node.expectNoChange(() => expect(run(scripts.MUTEX_UNDO)).toBe(0));
});

it.each([
  ["refresh", scripts.MUTEX_REFRESH],
  ["release", scripts.MUTEX_REMOVE],
  ["undo", scripts.MUTEX_UNDO],
  ["ping", scripts.PING],
])("a late %s changes nothing if the mutex is free or has another holder", (_, script) => {
  node.expectNoChange(() => expect(run(script)).toBe(0));
  node.set("lock", "other", 500);
  node.expectNoChange(() => expect(run(script)).toBe(0));
});
