import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { inRepository } from "./repository.mjs";
import { listPackages } from "./workspace.mjs";

/** Returns whether the build of the package `redlatch` is missing, or older than something that it may be made of. */
export function isRedlatchStale() {
  // The types are written last.
  const builtAt = changedAt(inRepository("dist/index.d.cts"));
  return listInputs().some((path) => changedAt(path) > builtAt);
}

/** Folders count, too, because their time shows that a file was deleted or renamed. */
function listInputs() {
  const scripts = readdirSync(inRepository("scripts")).filter((file) => file.endsWith(".mjs"));
  return [
    inRepository("package.json"),
    ...scripts.map((file) => inRepository("scripts", file)),
    ...listPackages().flatMap((folder) => [
      join(folder, "package.json"),
      ...listTree(join(folder, "src")),
    ]),
  ];
}

function listTree(folder) {
  if (!existsSync(folder)) return [];
  return [folder, ...readdirSync(folder, { recursive: true }).map((path) => join(folder, path))];
}

function changedAt(path) {
  return existsSync(path) ? statSync(path).mtimeMs : 0;
}
