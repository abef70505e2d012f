import { type ChildProcess, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { unwatchProcess, watchProcess } from "./watchdog.ts";

/** A process whose `stdout` and `stderr` can be read. */
export type ScriptProcess = ChildProcess & {
  readonly stdout: NonNullable<ChildProcess["stdout"]>;
  readonly stderr: NonNullable<ChildProcess["stderr"]>;
};

const USE_SOURCES = new URL("use-sources.ts", import.meta.url).href;

export interface ScriptOptions {
  /** Runs the file in a terminal of its own. What is written to `stdin` is typed there. */
  readonly terminal?: boolean;
}

/**
 * Runs a TypeScript or JavaScript file in a new Node process, which can be stopped, killed or crash without ending the
 * tests. Imports of this repository's packages use their sources. The process is ended with this one at the latest.
 *
 * @example
 * ```ts
 * const holder = spawnScript(new URL("fixtures/hold-lock.ts", import.meta.url), [server.url]);
 * ```
 */
export function spawnScript(
  file: URL,
  args: readonly string[] = [],
  env: Readonly<Record<string, string>> = {},
  { terminal = false }: ScriptOptions = {},
): ScriptProcess {
  const imports = file.pathname.endsWith(".ts") ? ["--import", USE_SOURCES] : [];
  const node = [process.execPath, ...imports, fileURLToPath(file), ...args];
  const [program, ...rest] = terminal ? inTerminal(node) : node;
  const child = spawn(program as string, rest, {
    stdio: [terminal ? "pipe" : "ignore", "pipe", "pipe"],
    // Without the settings of the vitest worker, which change how a plain Node process behaves.
    env: { ...process.env, NODE_OPTIONS: "", ...env },
  }) as ScriptProcess;
  const { pid } = child;
  if (pid !== undefined) {
    watchProcess(pid);
    child.once("exit", () => unwatchProcess(pid));
  }
  return child;
}

/** The command `script` creates a terminal. It takes a program in one of two ways. */
function inTerminal(command: readonly string[]): readonly string[] {
  if (process.platform === "darwin") return ["script", "-q", "/dev/null", ...command];
  const quoted = command.map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
  // Without `exec` Ctrl-C would also reach a shell, which then ends with 130.
  return ["script", "-qec", `exec ${quoted.join(" ")}`, "/dev/null"];
}
