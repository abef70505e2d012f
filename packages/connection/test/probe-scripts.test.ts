import { beforeEach, expect, it } from "vitest";
import { ScriptNode } from "../../testing/test/script-node.ts";
import * as scripts from "../src/lua/scripts.generated.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const isInDatabase = (database: number) => node.run(scripts.IS_IN_DATABASE, ["probe"], database);

it("a trial write sets a key that expires after a millisecond", () => {
  expect(node.run(scripts.TRY_WRITE, ["probe"])).toBe(1);
  expect(node.dump()).toEqual({ probe: { value: "", remainingMs: 1 } });
});

it("a trial write fails if the server rejects writes", () => {
  node.forbid("SET");
  expect(() => node.run(scripts.TRY_WRITE, ["probe"])).toThrow(/^NOPERM /);
});

// A memory node has only one database, so these tests imitate SELECT.

it("a connection is in the database in which it finds its key", () => {
  node.intercept("if command == 'SELECT' then return {ok = 'OK'} end");
  node.expectNoChange(() => expect(isInDatabase(3)).toBe(1));
});

it("a connection is not in a database that lacks its key", () => {
  node.intercept("if command == 'SELECT' then redis.call('DEL', 'probe') return {ok = 'OK'} end");
  expect(isInDatabase(3)).toBe(0);
});

it("a connection that cannot select a database is in database 0", () => {
  node.forbid("SELECT");
  node.expectNoChange(() => expect(isInDatabase(0)).toBe(1));
  expect(isInDatabase(3)).toBe(0);
  expect(node.dump()).toEqual({ probe: { value: "", remainingMs: 100 } });
});
