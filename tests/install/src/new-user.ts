import { mkdirSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { execute, readRegistry, run, runLines } from "./run.ts";

/** The user and group `nobody`. */
const NOBODY = 65_534;

/** What the scripts of npm packages expect of any system. */
const SYSTEM_PROGRAMS = ["sh", "sed", "dirname", "uname"];

/** Runs lines of a shell in a folder, and returns what they have printed. */
type Shell = (cwd: string, lines: string) => Promise<{ stdout: string; stderr: string }>;

/**
 * Makes `home` the home of a user who is not root and has empty caches. Their PATH has Node and npm, but no pnpm, git
 * or Redis. They own what is in `home` already.
 */
export async function createNewUser(home: string): Promise<Shell> {
  const bin = join(home, "bin");
  mkdirSync(bin);
  for (const [name, path] of Object.entries(await findPrograms(home))) {
    symlinkSync(path, join(bin, name));
  }
  const isRoot = process.getuid?.() === 0;
  if (isRoot) await run(home, "chown", ["-hR", `${NOBODY}:${NOBODY}`, "."]);
  const registry = await readRegistry();
  const env = {
    PATH: bin,
    HOME: home,
    XDG_CACHE_HOME: join(home, ".cache"),
    XDG_CONFIG_HOME: join(home, ".config"),
    XDG_DATA_HOME: join(home, ".local/share"),
    XDG_STATE_HOME: join(home, ".local/state"),
    TMPDIR: home,
    npm_config_registry: registry,
    pnpm_config_registry: registry,
  };
  return (cwd, lines) =>
    execute("sh", ["-ec", lines], { cwd, env, ...(isRoot && { uid: NOBODY, gid: NOBODY }) });
}

/** Finds the programs themselves, because the shims of version managers need the real home. */
async function findPrograms(cwd: string): Promise<Record<string, string>> {
  const npm = (await run(cwd, "npm", ["exec", "--call", 'echo "$npm_execpath"'])).trim();
  const programs: Record<string, string> = {
    node: process.execPath,
    npm,
    npx: join(dirname(npm), "npx-cli.js"),
  };
  for (const name of SYSTEM_PROGRAMS) {
    programs[name] = (await runLines(cwd, `command -v ${name}`)).trim();
  }
  return programs;
}
