import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { requireProgram } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import {
  expand,
  isInclude,
  type LuaFiles,
  listLuaFolders,
  readLuaFiles,
} from "../../../../scripts/lua.ts";

const OPTIONS = [
  ["--no-config", "--formatter", "plain", "--no-max-line-length"],
  // Only what all versions of Lua have.
  ["--std", "min"],
  // The variables and parameters of a function may have the same names as variables of the script that includes it.
  ["--ignore", "431", "432"],
].flat();

/** Runs luacheck on texts by their paths, and returns its warnings. */
function runLuacheck(texts: LuaFiles, globals: readonly string[]): string[] {
  if (texts.size === 0) return [];
  const folder = mkdtempSync(join(tmpdir(), "redlatch-luacheck-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of texts) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  // Neither these globals nor their fields can be assigned to.
  const args = [...texts.keys(), ...OPTIONS, "--read-globals", ...globals];
  const { status, stdout, stderr } = spawnSync(requireProgram("luacheck"), args, {
    cwd: folder,
    encoding: "utf8",
  });
  const warnings = stdout.split("\n").filter(Boolean);
  if (status !== 0 && warnings.length === 0) throw new Error(`luacheck has failed: ${stderr}`);
  return warnings;
}

/** Checks the expanded scripts. Also checks each include by itself, so that it cannot use the variables of a script. */
function findProblems(files: LuaFiles): string[] {
  const expanded = [...files.keys()].map((path) => [path, expand(files, path)] as const);
  const scripts = new Map(expanded.filter(([path]) => !isInclude(path)));
  const includes = new Map(expanded.filter(([path]) => isInclude(path)));
  const warnings = [
    ...runLuacheck(scripts, ["redis", "KEYS", "ARGV"]),
    ...runLuacheck(includes, ["redis"]),
  ];
  // A script need not call all functions of its includes, but some script has to.
  const isCalled = (name: string) =>
    [...scripts.values()].some((text) => new RegExp(`(?<!function )\\b${name}\\(`).test(text));
  return warnings.filter((warning) => {
    const [, unused] = /unused function '(\w+)'/.exec(warning) ?? [];
    return !unused || !isCalled(unused);
  });
}

const folders = listLuaFolders().map((folder) => [basename(join(folder, "../..")), folder]);

it.each(folders)("luacheck finds nothing in the scripts of %s", (_, folder) => {
  expect(findProblems(readLuaFiles(folder))).toEqual([]);
});

it("luacheck finds typos, dead code, changed arguments, shared variables and functions of Lua 5.1 only", () => {
  const problems = findProblems(
    new Map([
      ["typo.lua", "local value = ARGV[1]\nreturn valeu"],
      ["dead.lua", "local function forgotten() end\nreturn 1"],
      ["changed.lua", "KEYS[#KEYS] = nil"],
      ["old.lua", "return unpack(KEYS)"],
      ["include/peek.lua", "local function peek() return ahead end"],
      ["shared.lua", "local ahead = 0\n--- @include peek\nreturn peek()"],
    ]),
  );
  expect(problems).toEqual([
    expect.stringMatching(/^typo.lua.* unused variable 'value'/),
    expect.stringMatching(/^typo.lua.* undefined variable 'valeu'/),
    expect.stringMatching(/^dead.lua.* unused function 'forgotten'/),
    expect.stringMatching(/^changed.lua.* read-only .*'KEYS'/),
    expect.stringMatching(/^old.lua.* undefined variable 'unpack'/),
    expect.stringMatching(/^include.peek.lua.* undefined variable 'ahead'/),
  ]);
});
