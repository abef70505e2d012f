import { globSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, inject, it } from "vitest";
import { findDeadLinks } from "../../links.ts";
import { published, repository } from "../src/repository.ts";
import { run } from "../src/run.ts";

const createFolder = () => mkdtempDisposableSync(join(tmpdir(), "redlatch-links-"));

async function expectNoDeadLinks(archive: string): Promise<void> {
  using folder = createFolder();
  await run(folder.path, "tar", ["-xzf", archive, "--strip-components=1"]);
  const documents = globSync("**/*.md", { cwd: folder.path });
  expect(documents).toContain("README.md");
  const deadLinks = documents.flatMap((document) =>
    findDeadLinks(folder.path, document).map((target) => `${document}: ${target}`),
  );
  expect(deadLinks).toEqual([]);
}

it("all links, images and anchors resolve inside the file that npm packs", async () => {
  await expectNoDeadLinks(inject("archive"));
});

it.each(published)(
  "all links, images and anchors resolve inside the file that pnpm packs in %s",
  async (path) => {
    using folder = createFolder();
    const archive = join(folder.path, "package.tgz");
    await run(join(repository, path), "pnpm", ["pack", "--out", archive]);
    await expectNoDeadLinks(archive);
  },
);
