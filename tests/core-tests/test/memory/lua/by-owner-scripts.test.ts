import { beforeEach, expect, it } from "vitest";
import { PUBLISH, ScriptNode, scripts } from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

// A value is `<token>:<owner>`, and all tokens have the same length.
const OLD = "token-01:tab";
const NEW = "token-02:tab";
const SEEN = "token-00 token-01";

const extend = (ttlMs: number, seen = SEEN) =>
  node.run(scripts.BY_OWNER_EXTEND, ["lock"], NEW, ttlMs, "seen", seen);
const release = (seen = SEEN) =>
  node.run(scripts.BY_OWNER_RELEASE, ["lock"], NEW, seen, ...PUBLISH);

it("an extension by owner raises the TTL, and replaces a token that the caller has seen with its own", () => {
  node.set("lock", OLD, 500);
  expect(extend(1_000)).toBe(`held 1000 ${NEW}`);
  expect(node.dump()).toEqual({ lock: { value: NEW, remainingMs: 1_000 } });
});

it("an extension by owner never shortens the TTL, but still replaces the token", () => {
  node.set("lock", OLD, 60_000);
  expect(extend(2_000)).toBe(`held 60000 ${NEW}`);
  expect(node.dump()).toEqual({ lock: { value: NEW, remainingMs: 60_000 } });
});

it("an extension by owner replaces an unseen token with one that is derived from both tokens", () => {
  function replace(value: string, ownValue = NEW) {
    node.set("lock", value, 500);
    const reply = node.run(scripts.BY_OWNER_EXTEND, ["lock"], ownValue, 1_000, "seen", "");
    const next = node.execute(["GET", "lock"]);
    expect(reply).toBe(`held 1000 ${next}`);
    expect(next).toMatch(/^[\da-f]{8}:tab$/);
    return next;
  }
  const derived = replace(OLD);
  expect(replace(OLD)).toBe(derived);
  expect(replace("token-03:tab")).not.toBe(derived);
  expect(replace(OLD, "token-03:tab")).not.toBe(derived);
});

it("an extension by owner keeps the length of a token that is longer than a hash", () => {
  node.set("lock", `${"o".repeat(50)}:tab`, 500);
  const reply = node.run(
    scripts.BY_OWNER_EXTEND,
    ["lock"],
    `${"n".repeat(50)}:tab`,
    1_000,
    "seen",
    "",
  );
  expect(reply).toMatch(/^held 1000 \w{50}:tab$/);
  expect(reply).toBe(`held 1000 ${node.execute(["GET", "lock"])}`);
});

it("an extension by owner raises the TTL first, because a full server rejects SET as the first write", () => {
  node.set("lock", OLD, 500);
  node.intercept(
    "if command == 'SET' and redis.call('PTTL', key) == 500 then return {err = 'OOM full'} end",
  );
  expect(extend(1_000)).toBe(`held 1000 ${NEW}`);
  expect(node.dump()).toEqual({ lock: { value: NEW, remainingMs: 1_000 } });
});

it("a repeated extension by owner never gives the key a token that it has had before", () => {
  node.set("lock", OLD, 500);
  const values = [OLD];
  for (let count = 0; count < 3; count++) {
    const reply = extend(1_000);
    const value = `${node.execute(["GET", "lock"])}`;
    expect(reply).toBe(`held 1000 ${value}`);
    expect(values).not.toContain(value);
    values.push(value);
  }
});

it.each(["token-01", SEEN])(
  "a release by owner deletes a key whose token is among %j, and publishes that",
  (seen) => {
    node.set("lock", OLD, 500);
    expect(release(seen)).toBe(0);
    expect(node.dump()).toEqual({});
    expect(node.published).toEqual(["freed"]);
  },
);

it("a late release by owner does not delete a key that was extended since", () => {
  node.set("lock", OLD, 500);
  extend(1_000);
  node.expectNoChange(() => expect(release()).toBe(`held 1000 ${NEW}`));
});

it("an extension or release by owner changes nothing if the lock is free", () => {
  node.expectNoChange(() => expect(extend(1_000)).toBe(0));
  node.expectNoChange(() => expect(release()).toBe(0));
});

it.each([
  ["has another owner", "token-01:other", 500],
  ["has an owner whose name only begins alike", "token-01:tab2", 500],
  ["has no owner", "token-01", 500],
  ["has a token of another length", "token:01:tab", 500],
  ["never expires", OLD, undefined],
])("an extension or release by owner only reports a key that %s", (_, value, ttlMs) => {
  node.set("lock", value, ttlMs);
  node.expectNoChange(() => {
    expect(extend(1_000, value)).toBe(`held ${ttlMs ?? -1} ${value}`);
    expect(release(value)).toBe(`held ${ttlMs ?? -1} ${value}`);
  });
});
