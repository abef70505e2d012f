import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePort } from "../network/free-port.ts";
import { rawCommand } from "../network/raw-command.ts";
import type { Reply } from "../network/resp.ts";
import { pollUntil } from "../polling.ts";
import {
  removeTemporaryDirectory,
  temporaryDirectory,
  unwatchProcess,
  watchProcess,
} from "../processes/watchdog.ts";

const ATTEMPTS = 5;
const READY_WITHIN_MS = 15_000;

/** A program with a configuration file that speaks the protocol of Redis, such as a Sentinel or a proxy. */
export interface Companion extends AsyncDisposable {
  readonly host: "127.0.0.1";
  readonly port: number;
  readonly url: string;
  /** Sends one command over a new connection. Rejects with the server's error, or after 10 seconds. */
  command(...args: [name: string, ...args: string[]]): Promise<Reply>;
  /** Suspends the program. Connections stay open, and nothing answers. */
  hang(): void;
  /** Ends the program, even if it hangs, and removes its files. */
  stop(): Promise<void>;
}

/** How a program is started. */
export interface CompanionProgram {
  readonly program: string;
  /** Returns the text of its configuration file. */
  configuration(port: number, directory: string): string;
  args(configurationFile: string): readonly string[] | Promise<readonly string[]>;
}

/** Starts a local process. Resolves when it answers PING. The process is ended with this one at the latest. */
export async function startCompanion(settings: CompanionProgram): Promise<Companion> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await start(settings);
    } catch (error) {
      // Most likely another program has taken its port.
      if (!(error instanceof EndedError) || attempt === ATTEMPTS) throw error;
    }
  }
}

class EndedError extends Error {}

async function start({ program, configuration, args }: CompanionProgram): Promise<Companion> {
  const host = "127.0.0.1";
  const [port, directory] = [await freePort(), await temporaryDirectory()];
  const file = join(directory, "configuration");
  await writeFile(file, configuration(port, directory));
  const logPath = join(directory, "log");
  const child = spawnWithLog(program, await args(file), directory, logPath);
  const pid = child.pid as number;
  let ended = false;
  const end = once(child, "exit").then(() => {
    ended = true;
    unwatchProcess(pid);
  });
  watchProcess(pid);
  child.unref();
  const command: Companion["command"] = (...args) => rawCommand({ host, port, args });
  const stop = async () => {
    child.ref();
    child.kill("SIGKILL");
    await end;
    await removeTemporaryDirectory(directory);
  };
  try {
    const isDecided = async () => ended || Boolean(await command("PING"));
    await pollUntil(`${program} answers`, isDecided, { timeoutMs: READY_WITHIN_MS });
    if (ended) throw new EndedError(`${program} ended at once:\n${readFileSync(logPath)}`);
  } catch (error) {
    await stop();
    throw error;
  }
  const hang = () => void child.kill("SIGSTOP");
  const url = `redis://${host}:${port}`;
  return { host, port, url, command, hang, stop, [Symbol.asyncDispose]: stop };
}

function spawnWithLog(
  program: string,
  args: readonly string[],
  directory: string,
  logPath: string,
): ChildProcess {
  const log = openSync(logPath, "w");
  try {
    return spawn(program, args, { cwd: directory, stdio: ["ignore", log, log] });
  } finally {
    closeSync(log);
  }
}
