import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseCommandLine } from "../../tools/simulation/arguments.ts";

const run = promisify(execFile);
const program = fileURLToPath(new URL("../../tools/simulation/run.ts", import.meta.url));

describe("pnpm simulate", () => {
  let directory: string;
  let state: string;

  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), "redlatch-simulate-"));
    state = join(directory, "state.json");
  });

  afterAll(() => rmSync(directory, { recursive: true }));

  it("pnpm simulate runs seeds on several threads, says how fast, and continues where it stopped", async () => {
    const args = ["--seeds", "2", "--workers", "2", "--state", state];
    const first = await run(process.execPath, [program, ...args, "--from", "0"]);
    expect(first.stdout).toMatch(/2 seeds from 0: 0 with violations/);
    expect(first.stdout).toMatch(/seeds\/s, \d+\.\d acquisitions\/s/);
    expect(JSON.parse(readFileSync(state, "utf8"))).toEqual({ next: 2, failing: [] });
    const second = await run(process.execPath, [program, ...args]);
    expect(second.stdout).toMatch(/2 seeds from 2/);
  });

  it("pnpm simulate continues with the remaining seeds of a range after a stop", async () => {
    const range = ["--from", "3", "--until", "8", "--state", join(directory, "range.json")];
    writeFileSync(join(directory, "range.json"), '{ "next": 6, "failing": [] }');
    const rest = await run(process.execPath, [program, ...range]);
    expect(rest.stdout).toMatch(/2 seeds from 6/);
    const nothing = await run(process.execPath, [program, ...range]);
    expect(nothing.stdout).toMatch(/0 seeds from 8/);
  });

  it("pnpm simulate does not forget failing seeds if its file cannot be read", async () => {
    const broken = join(directory, "broken.json");
    writeFileSync(broken, '{ "next": 1.5');
    const refused = run(process.execPath, [program, "--seeds", "1", "--state", broken]);
    await expect(refused).rejects.toThrow(
      /broken.json does not contain the progress of the last run/,
    );
    expect(readFileSync(broken, "utf8")).toContain("1.5");
  });

  it("pnpm simulate removes a failing seed from its file when it passes", async () => {
    const mended = join(directory, "mended.json");
    const failing = [0, 9].map((seed) => ({ seed, violation: "was broken" }));
    writeFileSync(mended, JSON.stringify({ next: 0, failing }));
    await run(process.execPath, [program, "--seeds", "1", "--state", mended]);
    expect(JSON.parse(readFileSync(mended, "utf8"))).toEqual({ next: 1, failing: [failing[1]] });
  });

  it("pnpm simulate says in one line what is wrong with a command line, and ends with 2", async () => {
    const error = await run(process.execPath, [program, "--sneeds", "5"]).catch((reason) => reason);
    expect(error.code).toBe(2);
    expect(error.stderr).toMatch(/^Unknown option '--sneeds'.*\n\npnpm simulate \[options\]/);
  });

  it("pnpm simulate replays one seed with its timeline", async () => {
    const { stdout } = await run(process.execPath, [program, "--seed", "40"]);
    expect(stdout).toMatch(/^seed 40: 0 violations/);
    expect(stdout).toMatch(/● .*holds c\d-\d+ /);
  });
});

it.each([
  [["--seeds", "many"], /--seeds must be a whole number from 1, got many/],
  [["--seeds", "1.5"], /--seeds must be a whole number/],
  [["--seeds", "0"], /--seeds must be a whole number/],
  [["--from="], /--from must be a whole number from 0, got nothing/],
  [["--from", "9", "--until", "9"], /--until must be a whole number from 10, got 9/],
  [["--minutes", "0"], /--minutes must be a number above 0/],
  [["--sneeds", "5"], /Unknown option/],
  [["5"], /Unexpected argument/],
])("pnpm simulate refuses %j", (args, message) => {
  expect(() => parseCommandLine("/", args)).toThrow(message);
});

it("pnpm simulate runs as many seeds as fit into the minutes, unless it is told how many", () => {
  expect(parseCommandLine("/", ["--minutes", "1"]).seeds).toBe(Number.MAX_SAFE_INTEGER);
  expect(parseCommandLine("/", ["--minutes", "1", "--seeds", "7"]).seeds).toBe(7);
  expect(parseCommandLine("/", ["--", "--seed", "7"]).seed).toBe(7);
});
