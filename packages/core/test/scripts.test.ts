import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { SCRIPTS } from "./scripts.ts";

const named = SCRIPTS.map((script, index) => [`${index} (${script.kind})`, script] as const);

it("there are scripts to check", () => {
  expect(named.length).toBeGreaterThanOrEqual(4);
});

it.each(named)("the script %s is called by the SHA-1 of its text", (_, { lua, sha }) => {
  expect(sha).toBe(createHash("sha1").update(lua).digest("hex"));
});
