import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/** The path of Deno's program in the package for this machine. Undefined if there is none. */
export const program = findProgram();

function findProgram(): string | undefined {
  const { platform, arch } = process;
  const deno = createRequire(createRequire(import.meta.url).resolve("deno/package.json"));
  for (const name of [`@deno/${platform}-${arch}-glibc`, `@deno/${platform}-${arch}`]) {
    try {
      return join(dirname(deno.resolve(`${name}/package.json`)), "deno");
    } catch {}
  }
  return undefined;
}

// For `pnpm start`. The command in the package is a script that does not forward signals.
if (import.meta.main) console.log(program ?? "deno");
