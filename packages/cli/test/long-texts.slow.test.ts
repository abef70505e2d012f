import { expect, it } from "vitest";
import { parseAddressList } from "../src/connection/address-list.ts";
import { withoutSecrets } from "../src/errors/reason.ts";
import { compilePattern } from "../src/lock-status/compile-pattern.ts";
import { printable } from "../src/terminal/printable.ts";
import { callRedlatch } from "./call-redlatch.ts";

const expectRefusal = (text: string) => expect(() => parseAddressList(text, "--nodes")).toThrow();

it.each<[string, string, (text: string) => unknown]>([
  ["a name", "redis", printable],
  ["a name", "redis://", printable],
  ["a listed name", "a", (text) => compilePattern("*a*b").test(text)],
  ["an error", "/", withoutSecrets],
  ["a path", "/", (text) => expectRefusal(`redis://a${text}`)],
  ["a query", "?cluster=", (text) => expectRefusal(`redis://a?password=${text}&db=1,b`)],
  [
    "a key prefix",
    " ",
    (text) => callRedlatch("status a --nodes 127.0.0.1:1", { REDLATCH_KEY_PREFIX: text }).ended,
  ],
])("%s made of %j does not block the command line", async (_, part, read) => {
  const startMs = performance.now();
  // Twice the longest name, so that quadratic time is far above the limit.
  await read("".padEnd(131_072, part));
  expect(performance.now() - startMs).toBeLessThan(500);
});

it.each([
  ["a*b*c", "abcbc", true],
  ["*ab*b", "ab", false],
  ["*1*2*?", "21\n2😀", true],
  ["a.?", "abc", false],
])("whether the pattern %j matches %j is %s", (pattern, name, matches) => {
  expect(compilePattern(pattern).test(name)).toBe(matches);
});
