import { join } from "node:path";
import { expect, inject, it } from "vitest";
import { packageManagers } from "../src/package-managers.ts";
import { pinVersion } from "../src/pinned-versions.ts";
import { useProjects } from "../src/projects.ts";
import { published, readJson, repository } from "../src/repository.ts";
import { run } from "../src/run.ts";
import { findTypeErrors } from "../src/type-check.ts";

// One installation from git, and one from the packed file. The folder `packaging` has the other ways.

const archive = inject("archive");
const { createClone, createProject, installFromGit, expectInstalled, expectAllProgramsWork } =
  useProjects();

it("the README's command installs from git with npm 12", async () => {
  const project = await installFromGit(12, await createClone());
  await expectInstalled(project);
  // Here the types were built without the workspace.
  expect(findTypeErrors([join(project, "typescript.mts")])).toEqual([]);
});

it("npm installs the packed file, and programs of all kinds take a lock", async () => {
  const project = createProject();
  await packageManagers.npm(project, [archive, pinVersion("ioredis")]);
  await expectInstalled(project);
  await expectAllProgramsWork(project);
});

it("no package limits the version of an optional peer, which npm would enforce even if it is unused", () => {
  const ranges = published.flatMap((path) => {
    const { peerDependencies, peerDependenciesMeta = {} } = readJson(
      repository,
      path,
      "package.json",
    );
    return Object.keys(peerDependenciesMeta).map((name) => peerDependencies[name]);
  });
  expect(new Set(ranges)).toEqual(new Set(["*"]));
});

it("the packed file contains nothing of the website", async () => {
  const files = await run(repository, "tar", ["-tzf", archive]);
  expect(files).toContain("package/apps/playground/README.md");
  expect(files).not.toContain("apps/site");
});

it("the packed file contains none of the maintainers' documents", async () => {
  const files = await run(repository, "tar", ["-tzf", archive]);
  expect(files).toContain("package/CHANGELOG.md");
  expect(files).not.toMatch(/ARCHITECTURE|CONTRIBUTING|RELEASING|\/decisions\//);
});
