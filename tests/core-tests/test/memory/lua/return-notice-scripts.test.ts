import { beforeEach, expect, it } from "vitest";
import { ScriptNode, scripts } from "./setup.ts";

// These nodes refuse undeclared keys, so the tests declare the notice where a script allows that.

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const update = (id: string, ttlMs: number) =>
  node.run(scripts.NODES_UPDATE_RETURN_NOTICE, ["notice"], "notice", id, ttlMs);
const read = (...args: (string | number)[]) =>
  `${node.run(scripts.NODES_READ_SERVER, ["notice", "other"], ...args)}`;
const take = () => node.run(scripts.MUTEX_ACQUIRE, ["lock"], "mine", 1_000, "notice", "notice");

it("a return notice lives as long as any holder has asked for, and until the last one has left", () => {
  update("1", 5_000);
  update("11", 1_000);
  update("11", 1_000);
  expect(node.dump()["notice"]).toMatchObject({ value: "[1][11]", remainingMs: 5_000 });
  update("1", 0);
  update("unknown", 0);
  expect(node.dump()["notice"]).toMatchObject({ value: "[11]", remainingMs: 5_000 });
  update("11", 0);
  expect(node.dump()).toEqual({});
});

it("a reading leaves each notice, but only on another run than the known one", () => {
  const runId = /run_id:(\w+)/.exec(read())![1]!;
  node.expectNoChange(() => read(runId, "notice", "a", 1_000));
  read("earlier", "notice", "a", 1_000, "other", "b", 2_000);
  expect(node.dump()).toMatchObject({
    notice: { value: "[a]", remainingMs: 1_000 },
    other: { value: "[b]", remainingMs: 2_000 },
  });
});

it.each(["GET", "PTTL", "SET"])(
  "a server that refuses %s for the notice is still read",
  (command) => {
    node.forbid(command);
    expect(read("earlier", "notice", "a", 1_000)).toContain("run_id:");
  },
);

it.each([
  ["does not exist", "-2"],
  ["never expires, so that no holder has written it", "-1"],
  ["is forbidden", "{err = 'NOPERM'}"],
])("a lock is granted if the notice %s", (_, reply) => {
  node.intercept(`if key == 'notice' then return ${reply} end`);
  expect(take()).toBe(1);
});

it("a server with a notice sets no key, but names another holder", () => {
  node.intercept("if key == 'notice' then return 700 end");
  node.expectNoChange(() => expect(take).toThrow("ABSTAINS until holders have returned"));
  node.set("lock", "other", 500);
  expect(take()).toBe("held 500 other");
});
