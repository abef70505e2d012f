import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { readManifest, root } from "./repository.mjs";

// Reads from the manifests which packages and modules there are, so that a new one is not forgotten.
// `checkout` is this repository, or a folder with the packages of another commit.

/**
 * Something that programs can import, and the path of its source.
 *
 * @typedef {{ readonly name: string, readonly source: string }} Module
 */

/** Lists the folders of the packages in `packages`. */
export function listPackages(checkout = root) {
  return readdirSync(join(checkout, "packages"))
    .map((name) => join(checkout, "packages", name))
    .filter((folder) => existsSync(join(folder, "package.json")));
}

/** A module that no manifest exports. Other packages of the workspace bundle it from its source. */
const INTERNAL = "./internal";

/** Lists the modules of these packages, such as `@redlatch/core` and `@redlatch/testing/simulator`. */
export function listModules(checkout = root) {
  return listPackages(checkout).flatMap((folder) => {
    const manifest = readManifest(folder);
    return [...Object.keys(manifest.exports ?? {}), INTERNAL].flatMap((subpath) => {
      const source = findSource(folder, subpath);
      const name = manifest.name + subpath.slice(".".length);
      const isPrivate = manifest.private === true || subpath === INTERNAL;
      return source ? [{ name, source, isPrivate }] : [];
    });
  });
}

/**
 * Lists the modules of the package `redlatch`. Each is a module of another package: `redlatch` is `@redlatch/core`, and
 * `redlatch/ioredis` is `@redlatch/ioredis`. `file` is the name of its files in `dist`, without their endings.
 */
export function listRedlatchModules() {
  const modules = listModules();
  const { exports = {} } = readManifest(root);
  return Object.entries(exports).flatMap(([subpath, conditions]) => {
    if (!conditions.import) return [];
    const name = `redlatch${subpath.slice(".".length)}`;
    const original = subpath === "." ? "@redlatch/core" : `@${name}`;
    const { source } = modules.find((module) => module.name === original) ?? {};
    if (!source) throw new Error(`package.json exports ${name}, but no package has ${original}`);
    return { name, original, source, file: basename(conditions.import.default, ".js") };
  });
}

/**
 * Returns the sources of modules by their names, as the option `alias` of a bundler. Longer names come first, because
 * an alias also stands for the paths below it.
 *
 * @param {readonly Module[]} modules
 */
export function toAliases(modules) {
  const longestFirst = modules.toSorted((a, b) => b.name.length - a.name.length);
  return Object.fromEntries(longestFirst.map(({ name, source }) => [name, source]));
}

/**
 * `./entry` is built from `src/entry.ts` or `src/entry/index.ts`. Exports such as `./package.json` have no source.
 *
 * @param {string} folder
 * @param {string} subpath
 */
function findSource(folder, subpath) {
  const entry = join(folder, "src", subpath);
  return [`${entry}.ts`, join(entry, "index.ts")].find((file) => existsSync(file));
}
