import { readFileSync, writeFileSync } from "node:fs";
import { inRepository, readJson } from "./repository.mjs";

// Copies the version of `redlatch` to npm's lockfile and to the core's source, which `changeset version` does not update.

const { version } = readJson(inRepository("package.json"));
const path = inRepository("package-lock.json");
const lockfile = readJson(path);
lockfile.version = version;
lockfile.packages[""].version = version;
writeFileSync(path, `${JSON.stringify(lockfile, null, 2)}\n`);

const source = inRepository("packages/core/src/base/version.ts");
writeFileSync(source, readFileSync(source, "utf8").replace(/(?<=VERSION = ").*(?=")/, version));
