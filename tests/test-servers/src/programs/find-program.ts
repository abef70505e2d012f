import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

// This file must import no package, because scripts/ uses it before anything is installed.

const CACHE = fileURLToPath(new URL("../../../../.cache/programs/", import.meta.url));

const WITH_MICROMAMBA =
  "Install micromamba (https://mamba.readthedocs.io) and run `node scripts/programs.ts`";

/** `redis-server` is the default server, of any version. `redis-py` is a Python that has this library. */
export type ProgramName =
  | "redis-server"
  | "redis-6"
  | "redis-8"
  | "valkey"
  | "redis-py"
  | "twemproxy"
  | "luacheck"
  | "promtool"
  | "chromium";

export interface Program {
  /** Its names on PATH. */
  readonly onPath?: readonly string[];
  /** Its name in a private copy. */
  readonly command?: string;
  /** The package of a private copy. A program that is written in Lua also needs its `luaPackages`. */
  readonly apt?: {
    readonly name: string;
    readonly file: string;
    readonly luaPackages?: readonly string[];
  };
  /** The package of a private copy from conda-forge. */
  readonly conda?: string;
  readonly condaDependencies?: readonly string[];
  /** Says how to get the program. */
  readonly cure: string;
}

/** The programs that tests start. */
export const PROGRAMS: Readonly<Record<ProgramName, Program>> = {
  "redis-server": {
    onPath: ["redis-server", "valkey-server"],
    command: "redis-server",
    // Debian's server is a link to this file, which decides by its name what it does.
    apt: { name: "redis-tools", file: "usr/bin/redis-check-rdb" },
    conda: "redis-server=8.8.0",
    cure: "Install Redis or Valkey (`brew install redis`, `dnf install valkey`, `apk add redis`; with apt, `npm test` fetches it)",
  },
  "redis-6": { command: "redis-server", conda: "redis-server=6.2.6", cure: WITH_MICROMAMBA },
  "redis-8": { command: "redis-server", conda: "redis-server=8.8.0", cure: WITH_MICROMAMBA },
  valkey: { command: "valkey-server", conda: "valkey-server=9.1.0", cure: WITH_MICROMAMBA },
  "redis-py": {
    command: "python",
    conda: "redis-py=7.4.0",
    // Otherwise micromamba installs the newest Python, which may remove something that this redis-py uses.
    condaDependencies: ["python=3.15"],
    cure: WITH_MICROMAMBA,
  },
  twemproxy: {
    onPath: ["nutcracker"],
    command: "nutcracker",
    apt: { name: "nutcracker", file: "usr/sbin/nutcracker" },
    cure: "Install the package nutcracker (with apt, `node scripts/programs.ts` fetches it)",
  },
  luacheck: {
    onPath: ["luacheck"],
    command: "luacheck",
    apt: {
      name: "lua-check",
      file: "usr/bin/luacheck",
      luaPackages: ["lua5.1", "lua-argparse", "lua-filesystem"],
    },
    cure: "Install luacheck (`brew install luacheck`, `luarocks install luacheck`; with apt, `node scripts/programs.ts` fetches it)",
  },
  promtool: {
    onPath: ["promtool"],
    command: "promtool",
    apt: { name: "prometheus", file: "usr/bin/promtool" },
    cure: "Install Prometheus (`brew install prometheus`; with apt, `node scripts/programs.ts` fetches it)",
  },
  chromium: {
    onPath: ["chromium-headless-shell", "google-chrome", "chromium", "chromium-browser"],
    cure: "Install Chromium or Chrome (on Debian, `apt-get install chromium-headless-shell`)",
  },
};

export const isProgramName = (name: string): name is ProgramName => Object.hasOwn(PROGRAMS, name);

/** Returns the folder of a program's private copy. Its name changes with the pinned version. */
export function privateFolder(name: ProgramName): string {
  const version = PROGRAMS[name].apt ? undefined : PROGRAMS[name].conda?.split("=")[1];
  return join(CACHE, version ? `${name}@${version}` : name);
}

/** Looks for a program in its environment variable, on PATH, and among the private copies. */
export function findProgram(name: ProgramName): string | undefined {
  const declared = process.env[variableName(name)];
  if (declared) {
    if (isProgram(declared)) return declared;
    throw new Error(`${variableName(name)} must name a program, got ${declared}`);
  }
  const { onPath = [], command } = PROGRAMS[name];
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter(Boolean);
  const candidates = onPath.flatMap((file) => folders.map((folder) => join(folder, file)));
  if (command) candidates.push(join(privateFolder(name), "bin", command));
  return candidates.find(isProgram);
}

/**
 * Returns the path of a program that tests start.
 *
 * @throws Error if the program is missing. The message says how to get it.
 */
export function requireProgram(name: ProgramName): string {
  const path = findProgram(name);
  if (path) return path;
  throw new Error(
    `The tests need ${name}. ${PROGRAMS[name].cure}, or set ${variableName(name)} to its path.`,
  );
}

function variableName(name: ProgramName): string {
  return `REDLATCH_${name.toUpperCase().replaceAll("-", "_")}`;
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
