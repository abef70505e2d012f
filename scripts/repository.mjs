import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The root folder of this repository. */
export const root = fileURLToPath(new URL("..", import.meta.url)).replace(/[\\/]$/, "");

/**
 * Returns the path of a file in the repository.
 *
 * @param {string[]} parts
 */
export const inRepository = (...parts) => join(root, ...parts);

/** @param {string} path */
export const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));

/**
 * The fields of a package.json that the scripts read. An export such as `./package.json` has no conditions.
 *
 * @typedef {object} Manifest
 * @property {string} name
 * @property {boolean} [private]
 * @property {Record<string, { import?: ExportedFiles, require?: ExportedFiles }>} [exports]
 * @property {Record<string, string>} [devDependencies]
 * @property {Record<string, string>} [peerDependencies]
 */

/** @typedef {{ types: string, default: string }} ExportedFiles */

/**
 * @param {string} folder
 * @returns {Manifest}
 */
export const readManifest = (folder) => readJson(join(folder, "package.json"));

/** Returns the options of the compiler that all packages share, such as `target` and `lib`. */
export const readCompilerOptions = () =>
  readJson(inRepository("tsconfig.base.json")).compilerOptions;

/**
 * Returns the address of the repository on the web, or undefined if nothing contains it. CI knows it, and so does the
 * package.json of a release.
 *
 * @returns {string | undefined}
 */
export function repositoryAddress() {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = process.env;
  if (server && repository) return `${server}/${repository}`;
  return readJson(inRepository("package.json")).homepage?.replace(/#.*/, "");
}
