import { onTestFinished, vi } from "vitest";
import * as processTable from "../../src/supervision/process-table.ts";

/** Above the largest ID that a system gives out, so that no signal can reach a real process. */
const FIRST_PID = 5_000_000;

export interface Traits {
  /** By default, a process has the group and the session of its parent. */
  readonly leads?: "group" | "session" | undefined;
  readonly environment?: string;
  /** Whether it goes on after each signal but SIGKILL. */
  readonly isDeaf?: boolean;
  /** Whether it belongs to another user. */
  readonly isForeign?: boolean;
  readonly pid?: number;
  readonly onEnd?: (code: number | null, signal: string | null) => void;
}

type FakeProcess = Traits & Omit<processTable.ProcessEntry, "parent"> & { parent: number };

/**
 * Replaces the table of processes, `process.kill`, `process.env` and the timers for one test. Processes have unique
 * names. At first there are "init", the terminal's "shell", and "redlatch", which is this process. The
 * clocks begin at 0.
 */
export class FakeMachine {
  /** The signals that have arrived, such as "step SIGTERM at 200", without SIGSTOP and SIGCONT. */
  readonly signals: string[] = [];
  /** The processes that SIGSTOP has paused. */
  readonly paused: Set<string> = new Set();
  /** Called after each reading of the table. */
  afterReading = (): void => {};
  readonly #running = new Map<string, FakeProcess>();
  #started = 0;

  constructor() {
    this.start("init", "init", { leads: "session" });
    this.start("shell", "init", { leads: "session" });
    this.start("redlatch", "shell", { leads: "group", pid: process.pid });
    vi.useFakeTimers({ now: 0 });
    vi.spyOn(processTable, "listProcesses").mockImplementation(() => this.#read());
    vi.spyOn(processTable, "findOwnProcess").mockImplementation(() => this.get("redlatch"));
    vi.spyOn(process, "kill").mockImplementation((pid, signal) => this.#kill(pid, `${signal}`));
    vi.spyOn(process, "cpuUsage").mockReturnValue({ user: 0, system: 0 });
    // Tests compare whole environments. A failure must not show the real one, which may hold secrets.
    const { env } = process;
    process.env = {};
    onTestFinished(() => {
      process.env = env;
      vi.useRealTimers();
      vi.restoreAllMocks();
    });
  }

  /** Starts a process, and returns its ID. */
  start(name: string, parentName: string, traits: Traits = {}): number {
    const start = ++this.#started;
    const { pid = FIRST_PID + start, leads, environment, isForeign } = traits;
    const parent = this.#running.get(parentName)!;
    this.#running.set(name, {
      ...traits,
      name,
      pid,
      start,
      parent: parent?.pid ?? 0,
      group: leads ? pid : parent.group,
      session: leads === "session" ? pid : parent.session,
      readEnvironment: () => (isForeign ? undefined : environment),
    });
    return pid;
  }

  /** Ends a process. Its children become those of "init". */
  end(name: string, code: number | null = 0, signal: string | null = null): void {
    const { pid, onEnd } = this.get(name);
    this.#running.delete(name);
    this.paused.delete(name);
    for (const child of this.#running.values())
      if (child.parent === pid) child.parent = this.get("init").pid;
    // A parent hears of an exit only in a later turn of the event loop.
    if (onEnd) setImmediate(onEnd, code, signal);
  }

  get(name: string): FakeProcess {
    return this.#running.get(name)!;
  }

  /** The names of the processes that a test has started, and that still run. */
  get running(): string[] {
    return [...this.#running.keys()].filter((name) => !/^(init|shell|redlatch)$/.test(name));
  }

  #read(): FakeProcess[] {
    const entries = [...this.#running.values()].map((entry) => ({ ...entry }));
    this.afterReading();
    return entries;
  }

  #kill(target: number, signal: string): true {
    const found = [...this.#running.values()].filter(({ pid, group }) =>
      target > 0 ? pid === target : group === -target,
    );
    const reached = found.filter(({ isForeign }) => !isForeign);
    if (reached.length === 0)
      throw Object.assign(new Error("kill"), { code: found.length > 0 ? "EPERM" : "ESRCH" });
    for (const { name, isDeaf } of reached) {
      if (signal === "SIGSTOP") this.paused.add(name);
      else if (signal === "SIGCONT") this.paused.delete(name);
      else if (signal !== "0") {
        this.signals.push(`${name} ${signal} at ${performance.now()}`);
        if (signal === "SIGKILL" || !isDeaf) this.end(name, null, signal);
      }
    }
    return true;
  }
}
