import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pollUntil } from "../polling.ts";
import { processState } from "../processes/process-state.ts";
import { unwatchProcess, watchProcess } from "../processes/watchdog.ts";
import { requireProgram } from "./find-program.ts";
import {
  PortTakenError,
  type ProgramSettings,
  READY_LINE,
  type ServerProgram,
} from "./server-program.ts";

const READY_WITHIN_MS = 15_000;

/** Starts a `redis-server` process on this machine. */
export async function launchLocalProcess(settings: ProgramSettings): Promise<ServerProgram> {
  const binary = settings.program ?? requireProgram("redis-server");
  const logPath = join(settings.dataDirectory, "server.log");
  const program = new LocalProcess(spawnServer(binary, settings, logPath));
  const readLog = () => readFileSync(logPath, "utf8");
  try {
    await pollUntil(
      `${settings.name} (${binary}) is ready`,
      () => !program.alive || READY_LINE.test(readLog()),
      { timeoutMs: READY_WITHIN_MS },
    );
  } catch (error) {
    await program.kill();
    throw error;
  }
  if (program.alive) return program;
  const log = readLog();
  const story = `${settings.name} (${binary}) ended at once on port ${settings.port}:\n${log}`;
  throw /Address already in use/i.test(log) ? new PortTakenError(story) : new Error(story);
}

function spawnServer(binary: string, settings: ProgramSettings, logPath: string): ChildProcess {
  const address = ["--bind", "127.0.0.1", "--port", String(settings.port)];
  const log = openSync(logPath, "w");
  try {
    // Standard output goes to a file. With a pipe, the server would depend on this process.
    return spawn(binary, [...address, "--dir", settings.dataDirectory, ...settings.flags], {
      stdio: ["ignore", log, log],
      cwd: settings.dataDirectory,
    });
  } finally {
    closeSync(log);
  }
}

class LocalProcess implements ServerProgram {
  readonly #child: ChildProcess;
  #ended = false;

  constructor(child: ChildProcess) {
    this.#child = child;
    const { pid } = child;
    const onEnd = () => {
      this.#ended = true;
      if (pid !== undefined) unwatchProcess(pid);
    };
    child.once("exit", onEnd);
    child.once("error", onEnd);
    if (pid !== undefined) watchProcess(pid);
    // Lets the process end if a test forgot stop(). The watchdog then ends the server.
    child.unref();
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get alive(): boolean {
    return !this.#ended;
  }

  async hang(): Promise<void> {
    await this.#signal("SIGSTOP", "stopped");
  }

  async resume(): Promise<void> {
    await this.#signal("SIGCONT", "running");
  }

  async kill(): Promise<void> {
    if (this.#ended) return;
    this.#child.ref();
    const end = once(this.#child, "exit");
    this.#child.kill("SIGKILL");
    await end;
  }

  async #signal(signal: NodeJS.Signals, result: "stopped" | "running"): Promise<void> {
    const { pid } = this.#child;
    if (this.#ended || pid === undefined) throw new Error(`${signal} to a server that has ended`);
    this.#child.kill(signal);
    // A signal takes a moment to work, and callers expect the new state when this function returns.
    await pollUntil(`process ${pid} is ${result}`, () => processState(pid) === result, {
      intervalMs: 1,
    });
  }
}
