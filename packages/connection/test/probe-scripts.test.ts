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

const refuseSelect = (text: string, move: string) =>
  node.intercept(
    `if command == 'SELECT' then return {err = '${text}'} end if command == 'MOVE' then return ${move} end`,
  );
const DENIED = "{err = 'NOPERM'}";

it("a connection that may neither select nor move counts as being in database 0", () => {
  refuseSelect("NOPERM", DENIED);
  node.expectNoChange(() => expect(isInDatabase(0)).toBe(1));
  expect(isInDatabase(3)).toBe(0);
  expect(node.dump()).toEqual({ probe: { value: "", remainingMs: 100 } });
});

it("a connection is not in a database that its ACL denies", () => {
  refuseSelect("ERR ACL failure in script: No permissions to access database", DENIED);
  expect(isInDatabase(0)).toBe(0);
});

it("a connection that cannot select is not in a database that its ACL denies to MOVE", () => {
  refuseSelect("NOPERM", "{err = 'No permissions to access database'}");
  expect(isInDatabase(0)).toBe(0);
});

it("a connection that cannot select is not in a database to which it can move a key", () => {
  refuseSelect("NOPERM", "1");
  expect(isInDatabase(0)).toBe(0);
});

it("a connection that cannot select is in the database that MOVE calls the same", () => {
  refuseSelect("NOPERM", "{err = 'ERR source and destination objects are the same'}");
  node.expectNoChange(() => expect(isInDatabase(3)).toBe(1));
});

it("a connection meets another one only if it finds that one's mark, which it then deletes", () => {
  const meet = (mark: string) => node.run(scripts.MEET, ["probe"], mark, 2_000);
  expect([meet(":own"), meet(":own")]).toEqual([0, 0]);
  expect(node.dump()).toEqual({ probe: { value: ":own", remainingMs: 2_000 } });
  expect(meet(":user")).toBe(1);
  expect(node.dump()).toEqual({});
});
