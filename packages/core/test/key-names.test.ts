import { expect, it } from "vitest";
import {
  isAuxiliaryKey,
  lineChannel,
  lineKey,
  parsePermitName,
  returnNoticeKey,
} from "../src/base/key-names.ts";

const node = { name: "a", send: async () => 1 };
const prefixed = { ...node, keyPrefix: "{" };

/** All texts of up to `count` parts. */
function combine(parts: readonly string[], count: number): string[] {
  if (count === 0) return [""];
  return ["", ...combine(parts, count - 1).flatMap((text) => parts.map((part) => text + part))];
}

it("the return notice matches the pattern by which released versions leave a key out of their list", () => {
  expect(returnNoticeKey("lock:")).toMatch(/^lock:.*:line%(25)?7B/);
  expect(isAuxiliaryKey(returnNoticeKey(""))).toBe(true);
});

it("all short keys are read as by the patterns of the released versions", () => {
  const differences = combine(["{", "}", ":line{", "#1", "\n"], 7).filter((key) => {
    const braces = /\{.*\}/s.exec(`{${key}`)?.[0] ?? `{{${key}}`;
    return (
      lineKey(node, key) !== `${key}:line${/\{.*\}/s.test(key) ? "%7B%7D" : `{${key}}`}` ||
      !lineChannel(prefixed, key).endsWith(`:line${braces}`) ||
      parsePermitName(key)?.base !== /^(.*\{.+\}.*)#\d+$/s.exec(key)?.[1] ||
      isAuxiliaryKey(key) !== /^(.+):line\{.*\1\}$/s.test(key)
    );
  });
  expect(differences).toEqual([]);
});

it.each<[string, string, (name: string) => unknown]>([
  ["lineKey", "{", (name) => lineKey(node, name)],
  ["lineChannel", "{", (name) => lineChannel(prefixed, name)],
  ["parsePermitName", "{", (name) => parsePermitName(`${name}#1`)],
  ["isAuxiliaryKey", ":line{", (name) => isAuxiliaryKey(`${name.slice(0, 24_000)}x}`)],
])("%s does not block the process for a long name made of %j", (_, part, read) => {
  const startMs = performance.now();
  read("".padEnd(65_536, part));
  expect(performance.now() - startMs).toBeLessThan(500);
});
