import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readJson } from "./repository.mjs";

/**
 * Writes the licences of the packages that were bundled to `dist/licences.txt`. Their authors ask for a copy in what
 * contains them.
 *
 * @param {string} packageFolder - The folder in which esbuild ran.
 * @param {readonly import("esbuild").Metafile[]} metafiles - Those of esbuild's results.
 */
export function writeBundledLicences(packageFolder, metafiles) {
  const files = metafiles.flatMap(({ inputs }) => Object.keys(inputs));
  const folders = files.map((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0]);
  const texts = folders
    .filter((folder) => folder !== undefined)
    .map((folder) => licenceOf(join(packageFolder, folder)));
  mkdirSync(join(packageFolder, "dist"), { recursive: true });
  writeFileSync(join(packageFolder, "dist/licences.txt"), [...new Set(texts)].sort().join("\n\n"));
}

/** @param {string} folder */
function licenceOf(folder) {
  const { name, version, license, author } = readJson(join(folder, "package.json"));
  const file = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
  const text = file
    ? readFileSync(join(folder, file), "utf8").trim()
    : `${license}, by ${author?.name ?? author}`;
  return `${name} ${version}\n\n${text}`;
}
