import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { copyRepository, published, readJson, repository, version } from "../src/repository.ts";
import { run } from "../src/run.ts";

/** A copy of the repository, prepared as the release workflow does before it publishes. */
const copy = mkdtempSync(join(tmpdir(), "redlatch-release-"));
let lintError: unknown;

const readText = (folder: string, file: string) => readFileSync(join(folder, file), "utf8");

const CHANGESETS = {
  "a.md": /```text\n(---.+?)```/s.exec(readText(repository, "CONTRIBUTING.md"))![1]!,
  "b.md": '---\n"redlatch": minor\n---\n\nA change\nwithout steps.\n',
  "c.md": '---\n"redlatch": patch\n---\n\n### Upgrade steps\n\n- If you do this,\n  do that.\n',
};

beforeAll(async () => {
  await copyRepository(copy);
  symlinkSync(join(repository, "node_modules"), join(copy, "node_modules"));
  const pending = readdirSync(join(copy, ".changeset")).filter((name) => name.endsWith(".md"));
  for (const name of pending) rmSync(join(copy, ".changeset", name));
  for (const [name, text] of Object.entries(CHANGESETS)) {
    writeFileSync(join(copy, ".changeset", name), text);
  }
  await run(copy, "npm", ["run", "release:version"]);
  await run(copy, "git", ["add", "--all"]);
  await run(copy, join(repository, "node_modules/.bin/biome"), ["check", "--staged"]).catch(
    (error) => {
      lintError = error;
    },
  );
  const address = { GITHUB_SERVER_URL: "https://git.example", GITHUB_REPOSITORY: "owner/redlatch" };
  await run(copy, process.execPath, ["scripts/set-repository.ts"], address);
});
afterAll(() => rmSync(copy, { recursive: true, force: true }));

it("a release gives all packages and npm's lockfile the same new version", () => {
  const lockfile = readJson(copy, "package-lock.json");
  expect(lockfile.version).not.toBe(version);
  expect(lockfile.packages[""].version).toBe(lockfile.version);
  for (const folder of published) {
    expect(readJson(copy, folder, "package.json").version, folder).toBe(lockfile.version);
  }
});

it("a release writes the new version into the core, which refuses a Redlock of any other", () => {
  const { version: next } = readJson(copy, "package.json");
  expect(readText(copy, "packages/core/src/base/version.ts")).toContain(`VERSION = "${next}"`);
});

it.each(published)("%s depends on exactly its own version of our other packages", (folder) => {
  const { dependencies, peerDependencies } = readJson(copy, folder, "package.json");
  const looseRanges = Object.entries({ ...dependencies, ...peerDependencies }).filter(
    // When pnpm packs a package, it replaces this range with the exact version.
    ([name, range]) => name.startsWith("@redlatch/") && range !== "workspace:*",
  );
  expect(looseRanges).toEqual([]);
});

it("a release lists its changes and then their upgrade steps, and leaves older versions as they are", () => {
  const [title, newest, ...older] = readText(copy, "CHANGELOG.md").split(/^(?=## )/m);
  expect(newest).toBe(`## ${readJson(copy, "package.json").version}

### Minor Changes

- A change
  without steps.

### Patch Changes

- If a master of a Cluster does not answer, \`redlatch doctor\` names it and exits with 1.

### Upgrade steps

- If a script runs \`redlatch doctor\` on a Cluster, expect exit code 1 whenever a master does not answer.
- If you do this,
  do that.

`);
  expect([title, ...older].join("")).toBe(readText(repository, "CHANGELOG.md"));
});

it.each(["### Upgrade step\n\n- Do this.", "### Upgrade steps\n\nDo this."])(
  "a release refuses a changeset whose steps it would misplace: %j",
  async (text) => {
    const file = join(copy, ".changeset/wrong.md");
    writeFileSync(file, `---\n"redlatch": patch\n---\n\nA change.\n\n${text}\n`);
    onTestFinished(() => rmSync(file));
    const changelog = readText(copy, "CHANGELOG.md");
    await expect(run(copy, "npm", ["run", "release:version"])).rejects.toThrow(
      "wrong.md, the only heading",
    );
    expect(readText(copy, "CHANGELOG.md")).toBe(changelog);
  },
);

it("the commit of a release passes the checks of format and lint", () => {
  expect(lintError).toBeUndefined();
});

it.each(published)("the release completes the manifest and the links of %s", (folder) => {
  const manifest = readJson(copy, folder, "package.json");
  expect(manifest).toMatchObject({
    homepage: "https://git.example/owner/redlatch#readme",
    bugs: "https://git.example/owner/redlatch/issues",
    repository: { type: "git", url: "git+https://git.example/owner/redlatch.git" },
    keywords: expect.arrayContaining(["redlock"]),
  });
  expect(manifest.repository.directory).toBe(folder === "." ? undefined : folder);
  const readme = readFileSync(join(copy, folder, "README.md"), "utf8");
  expect(readme.match(/\]\((?!https:\/\/|#).*?\)/g)).toBeNull();
  if (folder === ".") {
    expect(readme).toContain("](https://git.example/owner/redlatch/raw/main/apps/playground/");
  }
  if (folder === "packages/core") {
    expect(readme).toContain(
      "](https://git.example/owner/redlatch/blob/main/docs/reference/api.md)",
    );
  }
  if (folder === ".") expect(readme).toMatch(/!\[[^\]]+\]\(https:[^)]+\/raw\/main\/[^)]+\.png\)/);
});
