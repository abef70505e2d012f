import { expect, it } from "vitest";
import { globExpression } from "../src/redis/commands/glob.ts";
import { parseNumber } from "../src/redis/lua/numbers.ts";

it.each<[string, string, (text: string) => unknown]>([
  ["KEYS", "a", (text) => globExpression("*a*b").test(text)],
  ["tonumber", "1", (text) => parseNumber(`${text}x`)],
  ["tonumber", " ", (text) => parseNumber(`x${text}x`)],
])("%s does not block the process for a long text made of %j", (_, part, read) => {
  const startMs = performance.now();
  read(part.repeat(65_536));
  expect(performance.now() - startMs).toBeLessThan(500);
});
