import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Program } from "../tests/test-servers/src/programs/find-program.ts";
import { output } from "./command.ts";

// Each function creates `bin/<command>` in a folder. Neither needs root or starts a service.

/** Installs a package from conda-forge. */
export function copyFromConda({ conda, condaDependencies = [] }: Program, folder: string): void {
  const channel = ["--override-channels", "--channel", "conda-forge"];
  const folders = ["--root-prefix", join(folder, "../micromamba"), "--prefix", folder];
  const packages = [conda!, ...condaDependencies];
  output("micromamba", ["create", "--yes", "--quiet", ...channel, ...folders, ...packages]);
}

/** Unpacks a package of this machine's own distribution, with the libraries that the machine lacks. */
export function copyFromApt(program: Program, folder: string): void {
  const { apt, command } = program as Required<Program>;
  const work = join(folder, "apt");
  for (const archive of download([apt.name, ...(apt.luaPackages ?? [])], command, work)) {
    output("dpkg-deb", ["--extract", archive, join(folder, "root")]);
  }
  rmSync(work, { recursive: true });
  renameSync(join(folder, "root", apt.file), join(folder, "root", command));
  mkdirSync(join(folder, "bin"));
  const launcher = apt.luaPackages ? luaLauncher : binaryLauncher;
  writeFileSync(join(folder, "bin", command), launcher(command), { mode: 0o755 });
}

function download(names: readonly string[], command: string, work: string): string[] {
  mkdirSync(join(work, "lists/partial"), { recursive: true });
  // The system's package lists may be empty or outdated, and only root may update them.
  const settings = ["-o", `Dir::State::Lists=${work}/lists`, "-o", `Dir::Cache=${work}`];
  const aptGet = (...args: string[]) => output("apt-get", [...settings, ...args], { cwd: work });
  aptGet("update");
  const plan = aptGet("install", "--simulate", "--no-install-recommends", ...names);
  // A dependency may have the program itself, as Debian 13 has promtool. JavaScript libraries only serve web pages.
  const isNeeded = (name: string) => name === command || /^lib(?!js-)/.test(name);
  const dependencies = (plan.match(/(?<=^Inst )\S+/gm) ?? []).filter(isNeeded);
  aptGet("download", ...new Set([...names, ...dependencies]));
  return readdirSync(work)
    .filter((file) => file.endsWith(".deb"))
    .map((file) => join(work, file));
}

const FIND_LIBRARIES = `#!/bin/sh
root=\${0%/*}/../root
for folder in "$root"/usr/lib/*-linux-* "$root"/lib/*-linux-*; do libraries=$libraries:$folder; done
export LD_LIBRARY_PATH="\${libraries#:}"`;

// `exec` keeps the process ID, to which the tests send signals.
const binaryLauncher = (command: string) => `${FIND_LIBRARIES}
exec "$root/${command}" "$@"
`;

const luaLauncher = (command: string) => `${FIND_LIBRARIES}
export LUA_PATH="$root/usr/share/lua/5.1/?.lua;$root/usr/share/lua/5.1/?/init.lua"
for folder in "$root"/usr/lib/*-linux-*/lua/5.1; do export LUA_CPATH="$folder/?.so"; done
exec "$root/usr/bin/lua5.1" "$root/${command}" "$@"
`;
