import { type SpawnOptions, type SpawnSyncOptions, spawn, spawnSync } from "node:child_process";

/** Ends a script with a message and without a stack trace. */
export class Failure extends Error {}

/** Runs a program in this terminal. Returns its exit code, or 1 if a signal ended it. */
export function run(
  program: string,
  args: readonly string[],
  options: SpawnOptions = {},
): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { stdio: "inherit", ...options });
    // Ctrl-C also reaches the child process, which may have to clean up. So this process waits for it to end.
    const wait = () => {};
    const passOn = () => child.kill("SIGTERM");
    process.on("SIGINT", wait).on("SIGTERM", passOn);
    child.on("error", reject);
    child.on("exit", (code) => {
      process.off("SIGINT", wait).off("SIGTERM", passOn);
      resolve(code ?? 1);
    });
  });
}

/** Runs a program and returns its output. If it fails, throws an error with everything that it printed. */
export function output(
  program: string,
  args: readonly string[],
  options: Omit<SpawnSyncOptions, "encoding"> = {},
): string {
  const result = spawnSync(program, args, {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "pipe"],
    ...options,
  });
  if (result.error) throw result.error;
  if (result.status === 0) return result.stdout;
  const command = [program, ...args].join(" ");
  throw new Failure(
    `${command} failed (${result.status ?? result.signal}):\n${result.stdout}${result.stderr}`,
  );
}

/** Returns whether a program is available and runs. */
export function works(program: string, args: readonly string[]): boolean {
  const result = spawnSync(program, args, { stdio: "ignore" });
  return result.error === undefined && result.status === 0;
}

/** Runs the main function of a script. A Failure is printed as a message, with exit code 1. */
export async function main(action: () => number | Promise<number>): Promise<void> {
  try {
    process.exitCode = await action();
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.error(error.message);
    process.exitCode = 1;
  }
}
