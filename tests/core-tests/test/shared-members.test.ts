import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { fromRoot } from "../../test-files.ts";

// Each test edits a copy of the sources, and runs `scripts/shared-members.mjs` there.

const RECORD = "packages/core/api/shared-members.txt";
const COPIED = ["packages", "scripts", "tsconfig.base.json", "tsconfig.sources.json"];
const LEFT_OUT = ["dist", "node_modules", "test"];

let copy: string;

beforeEach(() => {
  copy = fs.mkdtempSync(join(tmpdir(), "redlatch-members-"));
  const filter = (path: string) => !LEFT_OUT.includes(basename(path));
  for (const path of COPIED) {
    fs.cpSync(fromRoot(path), join(copy, path), { recursive: true, filter });
  }
  fs.symlinkSync(fromRoot("node_modules"), join(copy, "node_modules"));
});

afterEach(() => fs.rmSync(copy, { recursive: true }));

const read = (path: string) => fs.readFileSync(join(copy, path), "utf8");

/** Replaces a pattern in a file, or in all TypeScript files of a folder. */
function replace(path: string, pattern: RegExp, replacement: string): void {
  const files = fs.statSync(join(copy, path)).isFile()
    ? [path]
    : fs
        .readdirSync(join(copy, path), { recursive: true, encoding: "utf8" })
        .filter((file) => file.endsWith(".ts"))
        .map((file) => join(path, file));
  const matching = files.filter((file) => read(file).search(pattern) >= 0);
  if (matching.length === 0) throw new Error(`${path} does not contain ${pattern}`);
  for (const file of matching) {
    fs.writeFileSync(join(copy, file), read(file).replace(pattern, replacement));
  }
}

const append = (path: string, code: string) => fs.appendFileSync(join(copy, path), code);

/** Returns the exit code, the message, and the members that the message lists. */
function run(...args: string[]) {
  const script = join(copy, "scripts/shared-members.mjs");
  const { status, stderr } = spawnSync(process.execPath, [script, ...args], { encoding: "utf8" });
  return { status, stderr, members: stderr.match(/(?<=^ {2})\w+ \S+$/gm) };
}

const PASSED = { status: 0, stderr: "", members: null };

it("renamed members fail the check, which names them and says why they must stay", () => {
  const names = /\b(stepBack|keepStraggler|areSame|cancelsCommands|warnIfRefused)\b|~open|~denial/g;
  replace("packages", names, "$&Renamed");
  const { status, stderr, members } = run();
  expect(status).toBe(1);
  expect(stderr).toContain("They must stay. A program can have several versions");
  expect(members).toEqual([
    "core Lines.warnIfRefused",
    "core LocalQueue.stepBack",
    "core NodeHealth.keepStraggler",
    "core Platform.cancelsCommands",
    "core Redlock.~open",
    "core Redlock.~open.engine",
    "core Redlock.~open.settings",
    "core ServerIdentities.areSame",
    "core VoteWithDenial.~denial",
  ]);
});

it("renewing the record after a rename fails and leaves the record as it is", () => {
  const before = read(RECORD);
  replace("packages", /\bstepBack\b/g, "retreat");
  expect(run("--write")).toMatchObject({ status: 1, members: ["core LocalQueue.stepBack"] });
  expect(read(RECORD)).toBe(before);
});

it("a member counts as gone even if a type of the same name in another file has it", () => {
  append("packages/core/src/index.ts", "interface LocalQueue { stepBack(): void }");
  replace("packages/core/src/waiting", /\bstepBack\b/g, "retreat");
  expect(run()).toMatchObject({ status: 1, members: ["core LocalQueue.stepBack"] });
});

it("a member counts as gone even if an option of its constructor has the same name", () => {
  replace("packages/core/src/base/errors.ts", /readonly owner:/, "readonly holder:");
  expect(run()).toMatchObject({ status: 1, members: ["core ResourceHeldError.owner"] });
});

it("a member that becomes static counts as gone", () => {
  replace("packages/core/src", /^ {2}stepBack\(/m, "  static stepBack(");
  expect(run()).toMatchObject({ status: 1, members: ["core LocalQueue.stepBack"] });
});

it("two shared types with the same name and member fail the check", () => {
  append("packages/core/src/index.ts", 'interface LocalQueue { "~new": 1; stepBack(): void }');
  expect(run().stderr).toContain("have core LocalQueue.stepBack. Rename one of these types");
});

it("a new member fails the check until it is recorded, however another copy can reach it", () => {
  append(
    "packages/core/src/acquire/engine.ts",
    `export interface Engine { probe: Probe }
    class ProbeBase { inherited = 1; protected guarded = 1 }
    class Probe extends ProbeBase {
      #hidden?: { unreachable: 1 };
      static unshared = 1;
      private secret = 1;
      get getter(): Promise<Map<string, { promised: 1 }[]>> {}
      optional?: { left: 1 } | ({ right: 1 } & { both: 1 });
      method<Value extends { constrained: 1 }>(value: Value, call: (a: { given: 1 }) => { returned: 1 }): void {}
      table: Record<string, [{ indexed: 1 }]>;
    }
    class SubProbe extends Probe { subclassed = 1 }`,
  );
  const { status, stderr, members } = run();
  expect(status).toBe(1);
  expect(stderr).toContain('run "pnpm records"');
  expect(members?.map((name) => name.split(".").at(-1)).sort()).toEqual(
    `both constrained getter given guarded indexed inherited left method optional probe promised returned right secret
    subclassed table`.split(/\s+/),
  );
  const before = read(RECORD).split("\n");
  expect(run("--write")).toEqual(PASSED);
  expect(read(RECORD).split("\n").sort()).toEqual([...before, ...members!].sort());
  expect(run()).toEqual(PASSED);
});

it("a renamed type passes once the record has its new name", () => {
  replace("packages", /\bServerIdentities\b/g, "Identities");
  expect(run().stderr).toContain("correct the type");
  replace(RECORD, /\bServerIdentities\b/g, "Identities");
  expect(run()).toEqual(PASSED);
});

it("a renamed file and renamed members that no other copy can reach pass the check", () => {
  const folder = join(copy, "packages/core/src/nodes");
  fs.renameSync(join(folder, "server-identities.ts"), join(folder, "identities.ts"));
  replace("packages", /server-identities\.ts/g, "identities.ts");
  replace("packages", /(?<=[ .]#)\w+|\bwaitToBegin\b/g, "$&Renamed");
  expect(run()).toEqual(PASSED);
});

it("a member that has moved to a base class only has to be recorded there", () => {
  replace("packages/core/src", /^ {2}stepBack\(/m, "  #stepBack(");
  replace(
    "packages/core/src",
    /export class LocalQueue/,
    "class Base { stepBack() {} }\n$& extends Base",
  );
  expect(run()).toMatchObject({ status: 1, members: ["core Base.stepBack"] });
  expect(run("--write")).toEqual(PASSED);
});

it("a removed member passes once its line is deleted", () => {
  replace("packages/core/src", /\bstepBack\(/g, "#stepBack(");
  replace(RECORD, /^.*\.stepBack\n/m, "");
  expect(run()).toEqual(PASSED);
});
