import { type ChildProcess, spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** Makes sure that a server process ends with this one, even after a crash or SIGKILL. */
export function watchProcess(pid: number): void {
  tell(`pid ${pid}`);
}

/** Has to be called when the process has ended, because another process may get its ID. */
export function unwatchProcess(pid: number): void {
  tell(`pid-ended ${pid}`);
}

/** Creates an empty folder, which is removed when this process ends at the latest. */
export async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "redlatch-test-servers-"));
  tell(`directory ${directory}`);
  return directory;
}

export async function removeTemporaryDirectory(directory: string): Promise<void> {
  await rm(directory, { recursive: true, force: true, maxRetries: 10, retryDelay: 50 });
  tell(`directory-removed ${directory}`);
}

let watchdog: ChildProcess | undefined;

function tell(line: string): void {
  watchdog ??= startWatchdog();
  watchdog.stdin?.write(`${line}\n`);
}

function startWatchdog(): ChildProcess {
  // Detached, so that Ctrl-C in the terminal does not end it before its work is done.
  const child = spawn(
    process.execPath,
    [fileURLToPath(new URL("watchdog-process.ts", import.meta.url))],
    {
      stdio: ["pipe", "ignore", "ignore"],
      detached: true,
      env: {},
    },
  );
  child.unref();
  const pipe = child.stdin as typeof child.stdin & { unref?: () => void };
  pipe.unref?.();
  pipe.on("error", () => {}); // Without the watchdog, tests still run, and stop() still cleans up.
  child.on("error", () => {});
  return child;
}
