import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { inRepository, root } from "./repository.mjs";
import { listPackages } from "./workspace.mjs";

/** Contains the hash of the files from which `dist` was built. It is not packed. */
const STAMP = inRepository("dist/.built-from");

/** Returns whether the build of the package `redlatch` is missing, incomplete, or made from other files than today's. */
export function isRedlatchStale() {
  return !existsSync(STAMP) || readFileSync(STAMP, "utf8") !== hashInputs();
}

/**
 * Runs a build and records its inputs. A build that is interrupted, or overtaken by an edit, stays stale.
 *
 * @param {() => Promise<void>} build
 */
export async function recordBuild(build) {
  const hash = hashInputs();
  await build();
  writeFileSync(STAMP, hash);
}

function hashInputs() {
  const hash = createHash("sha256");
  for (const file of listInputs())
    hash.update(`${relative(root, file)}\0`).update(readFileSync(file));
  return hash.digest("hex");
}

function listInputs() {
  const scripts = readdirSync(inRepository("scripts")).filter((file) => file.endsWith(".mjs"));
  const paths = [
    ...["package.json", "pnpm-lock.yaml", "tsconfig.base.json"].map((file) => inRepository(file)),
    ...scripts.map((file) => inRepository("scripts", file)),
    ...listPackages().flatMap((folder) => [
      join(folder, "package.json"),
      join(folder, "tsconfig.json"),
      ...listTree(join(folder, "src")),
    ]),
  ];
  return paths.filter((path) => existsSync(path) && statSync(path).isFile()).sort();
}

/** @param {string} folder */
function listTree(folder) {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) =>
    join(folder, path),
  );
}
