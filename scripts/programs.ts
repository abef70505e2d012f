import { rmSync } from "node:fs";
import { relative } from "node:path";
import {
  findProgram,
  isProgramName,
  PROGRAMS,
  type ProgramName,
  privateFolder,
  requireProgram,
} from "../tests/test-servers/src/programs/find-program.ts";
import { Failure, main, output, works } from "./command.ts";
import { copyFromApt, copyFromConda } from "./private-copy.ts";
import { root } from "./repository.mjs";

// `node scripts/programs.ts [name…]` provides the programs that tests start, by default all of them.

/** Prints each program's path, after fetching a private copy if necessary. Fails with a cure for each missing one. */
export function ensurePrograms(names: readonly string[] = Object.keys(PROGRAMS)): void {
  const failures: string[] = [];
  for (const name of names) {
    if (!isProgramName(name)) {
      throw new Failure(
        `Unknown program ${name}. Choose from ${Object.keys(PROGRAMS).join(", ")}.`,
      );
    }
    try {
      if (!findProgram(name)) fetchPrivateCopy(name);
      console.log(`${name}: ${requireProgram(name)}`);
    } catch (error) {
      failures.push((error as Error).message);
    }
  }
  if (failures.length > 0) throw new Failure(failures.join("\n"));
}

function fetchPrivateCopy(name: ProgramName): void {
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
      console.error((error as Error).message);
    }
  }
}

if (import.meta.main) {
  await main(() => {
    const names = process.argv.slice(2);
    ensurePrograms(names.length > 0 ? names : undefined);
    return 0;
  });
}
