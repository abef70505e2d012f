import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/** A runtime that can start programs. */
export interface Runtime {
  readonly name: string;
  /** The path of its program. Reading it throws if the program is missing. */
  readonly program: string;
  readonly args: readonly string[];
  /** Additional environment variables. */
  readonly env?: Readonly<Record<string, string>>;
}

const require = createRequire(import.meta.url);
const { platform, arch } = process;

/** The Node that runs the tests. */
export const node: Runtime = { name: "Node", program: process.execPath, args: [] };

export const deno: Runtime = runtime(
  "Deno",
  nested("deno", `@deno/${platform}-${arch}-glibc`, "deno") ??
    nested("deno", `@deno/${platform}-${arch}`, "deno"),
  ["run", "--quiet", "--allow-all", "--no-config", "--node-modules-dir=manual"],
);

const bunArch = arch === "arm64" ? "aarch64" : arch;

export const bun: Runtime = runtime(
  "Bun",
  nested("bun", `@oven/bun-${platform}-${bunArch}`, "bin/bun"),
  ["run", "--no-install"],
);

function runtime(name: string, program: string | undefined, args: readonly string[] = []): Runtime {
  const variable = `REDLATCH_${name.toUpperCase()}`;
  return {
    name,
    args,
    get program() {
      const path = process.env[variable] || program;
      if (path) return path;
      throw new Error(
        `No installed package has ${name} for ${platform} ${arch}. Install it and set ${variable} to its path.`,
      );
    },
  };
}

function findFile(name: string, file: string, from: NodeRequire = require): string | undefined {
  try {
    const path = join(dirname(from.resolve(`${name}/package.json`)), file);
    return existsSync(path) ? path : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the path of a file in a package that only `parent` depends on. */
function nested(parent: string, name: string, file: string): string | undefined {
  const manifest = findFile(parent, "package.json");
  return manifest && findFile(name, file, createRequire(manifest));
}
