import { rmSync } from "node:fs";
import { relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import {
  findProgram,
  PROGRAMS,
  privateFolder,
  requireProgram,
} from "../tests/test-servers/src/programs/find-program.ts";
import { Failure, main, output, works } from "./command.ts";
import { copyFromApt, copyFromConda } from "./private-copy.ts";
import { root } from "./repository.mjs";

// `node scripts/programs.ts [name…]` provides the programs that tests start, by default all of them.

/** Prints each program's path, after fetching a private copy if necessary. Fails with a cure for each missing one. */
export function ensurePrograms(names = Object.keys(PROGRAMS)) {
  const failures = [];
  for (const name of names) {
    if (!Object.hasOwn(PROGRAMS, name)) {
      throw new Failure(
        `Unknown program ${name}. Choose from ${Object.keys(PROGRAMS).join(", ")}.`,
      );
    }
    try {
      if (!findProgram(name)) fetchPrivateCopy(name);
      console.log(`${name}: ${requireProgram(name)}`);
    } catch (error) {
      failures.push(error.message);
    }
  }
  if (failures.length > 0) throw new Failure(failures.join("\n"));
}

function fetchPrivateCopy(name) {
  const program = PROGRAMS[name];
  const folder = privateFolder(name);
  const sources = [
    { tool: "apt-get", packageName: program.apt?.name, copy: copyFromApt },
    { tool: "micromamba", packageName: program.conda, copy: copyFromConda },
  ];
  const clear = () => rmSync(folder, { recursive: true, force: true });
  for (const { tool, packageName, copy } of sources) {
    if (!packageName || !works(tool, ["--version"])) continue;
    console.log(`Fetching ${packageName} with ${tool} into ${relative(root, folder)}`);
    try {
      clear();
      copy(program, folder);
      output(requireProgram(name), ["--version"]);
      return;
    } catch (error) {
      clear();
      console.error(error.message);
    }
  }
}

if (process.argv[1] && import.meta.url === pathToFileURL(resolve(process.argv[1])).href) {
  await main(() => {
    const names = process.argv.slice(2);
    ensurePrograms(names.length > 0 ? names : undefined);
    return 0;
  });
}
