import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { Failure, main } from "./command.ts";
import { inRepository, readJson, repositoryAddress } from "./repository.mjs";

// Writes the address of the repository to the manifests and READMEs of the published packages. npm compares it with the
// repository of the workflow that publishes, and readers need it for links to files that the package does not contain.

/** A page that a README names by its path from the root, because its package does not contain it. */
const NAMED_PAGE = /(?<!\[)`([\w/-]+\.md(?:#[\w-]+)?)`/g;

/** Lists the folders of the published packages, from the root. */
function publishedFolders(): string[] {
  const packages = readdirSync(inRepository("packages")).map((name) => `packages/${name}`);
  return [".", ...packages].filter((folder) => {
    const manifest = inRepository(folder, "package.json");
    return existsSync(manifest) && !readJson(manifest).private;
  });
}

function writeAddress(folder: string, address: string): void {
  const path = inRepository(folder, "package.json");
  const manifest = {
    ...readJson(path),
    homepage: `${address}#readme`,
    bugs: `${address}/issues`,
    repository: {
      type: "git",
      url: `git+${address}.git`,
      ...(folder !== "." && { directory: folder }),
    },
  };
  writeFileSync(path, `${JSON.stringify(manifest, null, 2)}\n`);
}

function completeLinks(folder: string, address: string): void {
  const path = inRepository(join(folder, "README.md"));
  const text = readFileSync(path, "utf8")
    .replace(/\]\((?!https?:|#)([^)]+)\)/g, (_, target: string) => {
      // The other address is a page around the picture.
      const view = target.endsWith(".png") ? "raw" : "blob";
      return `](${address}/${view}/main/${posix.join(folder, target)})`;
    })
    .replace(NAMED_PAGE, (name, page: string) => `[${name}](${address}/blob/main/${page})`);
  writeFileSync(path, text);
}

await main(() => {
  const address = repositoryAddress();
  if (!address) throw new Failure("set GITHUB_SERVER_URL and GITHUB_REPOSITORY");
  for (const folder of publishedFolders()) {
    writeAddress(folder, address);
    completeLinks(folder, address);
  }
  return 0;
});
