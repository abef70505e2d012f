import { expect, it } from "vitest";
import { isClientRefused, markOwnError } from "../src/base/error-kinds.ts";
import type { FailedVote, Vote } from "../src/base/vote.ts";
import { CommandOptions } from "../src/nodes/command-options.ts";
import { readVote, replyText, requestVote } from "../src/nodes/run-script.ts";

const bytes = (text: string) => new TextEncoder().encode(text);

it.each([
  ["a number", 1, "1"],
  ["a bigint", 1n, "1"],
  ["text", "1", "1"],
  ["bytes", bytes("1"), "1"],
  ["bytes of a holding", bytes("held 1500 tökén:öwner"), "held 1500 tökén:öwner"],
  ["empty text", "", ""],
  ["no bytes", bytes(""), ""],
])("a driver's reply may be %s", (_, reply, expected) => {
  expect(replyText(reply)).toBe(expected);
});

it.each([
  ["null", null],
  ["undefined", undefined],
  ["true", true],
  ["false", false],
  ["an array", [1]],
  ["an empty array", []],
  ["an object", { result: 1 }],
  ["a function", () => 1],
  ["a symbol", Symbol("1")],
  ["an Error", new Error("ERR")],
  ["a boxed number", Object(1)],
  ["a thenable's content", { toString: () => "1" }],
])("a driver's reply may not be %s", (_, reply) => {
  expect(() => replyText(reply)).toThrow(/unexpected reply/);
});

it("the usual vote is shared by the nodes of one name, but is not kept for ever more names", () => {
  const readGrant = (name: string) => readVote({ name, send: async () => 1 }, 1);
  const first = readGrant("first");
  expect(readGrant("first")).toBe(first);
  for (let count = 0; count < 2_000; count++) readGrant(`request-${count}`);
  expect(readGrant("first")).not.toBe(first);
});

it("the copy of an error that hides a secret command keeps the mark of Redlatch's own error", async () => {
  const error = markOwnError(new Error("it has left database 0"), "client refused");
  const node = { name: "node", send: () => Promise.reject(error) };
  const command = { script: { lua: "", sha: "" }, keys: ["a"], args: ["value"], secret: "value" };
  const vote = await new Promise<Vote>((resolve) =>
    requestVote(node, command, new CommandOptions("a"), resolve),
  );
  const { cause } = vote as FailedVote;
  expect(cause).not.toBe(error);
  expect(isClientRefused(cause)).toBe(true);
});
