import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { setImmediate as afterPendingSignals } from "node:timers/promises";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { type StopSignal, signalExitCode, type Terminal } from "../terminal/terminal.ts";
import { KILL_EARLIER_MS } from "./deadline.ts";
import { GroupSignals } from "./group-signals.ts";
import { findSharedOrigin, type JobIdentity, JobMembers } from "./job-members.ts";
import { leftoversText, refusedText, survivorsText } from "./job-messages.ts";
import { findOwnProcess, type ProcessEntry, refusesSignals } from "./process-table.ts";
import { isWindows, ProcessTree, type Selection } from "./process-tree.ts";
import { startError } from "./start-error.ts";
import type { Watchdog } from "./watchdog.ts";

/** The signals by which a terminal or a supervisor ends a group of processes. */
const ENDING_SIGNALS: readonly (string | null)[] = ["SIGHUP", "SIGINT", "SIGQUIT", "SIGTERM"];

/** What to run, and how. */
export interface CommandSettings {
  /** The program and its arguments. No shell interprets them. */
  readonly words: readonly string[];
  /** Whether the command can use the terminal, which then sends it Ctrl-C. */
  readonly foreground: boolean;
  /** How long it may take to end after SIGTERM, in milliseconds. */
  readonly graceMs: number;
  readonly maxTimeMs?: number | undefined;
}

/** What keeps a job from running beside the next holder of its lock. */
export interface Protection {
  readonly watchdog: Watchdog;
  isHeld(): boolean;
}

/** A command that runs under a lock. It gets the signals that this process is sent. */
export class RunningCommand {
  /**
   * Resolves with its exit code when it is gone, and what it has started in the background, too. If something cannot be
   * killed, resolves at the latest when the lock is lost.
   */
  readonly ended: Promise<number>;
  readonly #child: ChildProcess;
  readonly #members: JobMembers;
  readonly #tree: ProcessTree;
  readonly #settings: CommandSettings;
  readonly #stderr: Terminal["stderr"];
  readonly #isHeld: () => boolean;
  /** Aborts after SIGKILL. What still runs then cannot be ended from here. */
  readonly #killed = new AbortController();
  #killTimer: NodeJS.Timeout | undefined;
  #isStopped = false;
  /** When the last signal has arrived that may end the job. */
  #signalledMs = -Infinity;
  /** The processes that were passed a SIGTERM. Its sender decides how long they may take. */
  #draining: readonly number[] = [];

  private constructor(
    child: ChildProcess,
    job: JobIdentity,
    settings: CommandSettings,
    { stderr }: Terminal,
    { watchdog, isHeld }: Protection,
  ) {
    this.#child = child;
    this.#members = new JobMembers(job, (members) => watchdog.tell({ members }));
    this.#tree = new ProcessTree(this.#members);
    this.#settings = settings;
    this.#stderr = stderr;
    this.#isHeld = isHeld;
    // Emitted if a signal is not permitted. Otherwise it would end this process.
    child.on("error", () => {});
    const end = new AbortController();
    if (settings.foreground) this.#members.follow(end.signal);
    this.ended = this.#waitForEnd().finally(() => end.abort());
  }

  /**
   * Starts the command.
   *
   * @param variables - What its environment contains in addition, or no longer if undefined.
   * @throws ExitError with 126 or 127 if it cannot be started.
   */
  static async start(
    settings: CommandSettings,
    terminal: Terminal,
    variables: Readonly<Record<string, string | undefined>>,
    protection: Protection,
  ): Promise<RunningCommand> {
    const { words, foreground, graceMs } = settings;
    const { environment, descriptors } = terminal;
    const { watchdog } = protection;
    const [program = "", ...args] = words;
    const mark = randomUUID();
    // A nested job belongs to the outer ones, too.
    const marks = `${environment["REDLATCH_JOBS"] ?? ""} ${mark}`.trim();
    const env = { ...environment, ...variables, REDLATCH_JOBS: marks };
    const stdio = Array.from({ length: Math.max(2, ...descriptors) + 1 }, (_, fd) =>
      fd <= 2 || descriptors.includes(fd) ? fd : "ignore",
    );
    const shared = foreground ? findSharedOrigin() : undefined;
    const group = foreground ? new GroupSignals() : undefined;
    let command: RunningCommand | undefined;
    // Before the command starts, so that no signal for it ends this process.
    terminal.takeSignals((signal) => {
      if (command) command.#forward(signal, group);
    });
    try {
      watchdog.tell({ job: { mark, shared }, graceMs });
      const child = spawn(program, args, { stdio, env, detached: !foreground && !isWindows });
      const job = { mark, shared, pid: child.pid };
      watchdog.tell({ job, graceMs });
      await once(child, "spawn");
      command = new RunningCommand(child, job, settings, terminal, protection);
      command.ended.then(() => group?.close());
      return command;
    } catch (error) {
      group?.close();
      throw startError(program, error as NodeJS.ErrnoException, process.platform);
    }
  }

  /** Ends the command within `leftMs`: by SIGTERM, and just before the end by SIGKILL. */
  stop(leftMs: number): void {
    const killMs = leftMs - KILL_EARLIER_MS;
    if (!this.#isStopped) this.#members.beginStop();
    if (killMs <= 0) this.#kill();
    else if (!this.#isStopped) {
      this.#killTimer = setTimeout(() => this.#kill(), killMs);
      this.#tree.send("SIGTERM", ({ pid }) => !this.#draining.includes(pid));
    }
    this.#isStopped = true;
  }

  async #kill(): Promise<void> {
    const killing = this.#tree.kill();
    this.#child.kill("SIGKILL");
    await killing;
    this.#killed.abort();
  }

  async #forward(signal: StopSignal, group: GroupSignals | undefined): Promise<void> {
    const { foreground } = this.#settings;
    if (signal !== "SIGUSR1" && signal !== "SIGUSR2") {
      this.#signalledMs = performance.now();
      this.#members.beginStop();
    }
    if (signal === "SIGTERM") await this.#drain(group);
    // SIGUSR1 is a message for the command, and would end its children.
    else if (!foreground && signal !== "SIGUSR1") this.#passOn(signal);
    else if (signal !== "SIGINT" && signal !== "SIGQUIT") this.#child.kill(signal);
    // Otherwise the terminal has already sent it to the job.
    else if ((await group?.findRecipient()) === "process") this.#passOn(signal);
  }

  /** Sends a signal to the job's session, and says if a process refuses it. */
  #passOn(signal: StopSignal, isExempt?: Selection): readonly ProcessEntry[] {
    const tree = this.#tree;
    const sent = tree.send(signal, (entry) => tree.isAttached(entry) && !isExempt?.(entry));
    const refusing = sent.filter(refusesSignals);
    if (refusing.length > 0) this.#stderr.write(refusedText(signal, refusing));
    return sent;
  }

  /** Passes SIGTERM on to the processes that its sender has not reached. */
  async #drain(group: GroupSignals | undefined): Promise<void> {
    const tree = this.#tree;
    // At once, because the command may already be ending.
    this.#draining = tree.find(tree.isAttached).map(({ pid }) => pid);
    const hasReachedGroup = (await group?.findRecipient()) === "group";
    const reachedGroup = hasReachedGroup ? findOwnProcess()?.group : undefined;
    const sent = this.#passOn(
      "SIGTERM",
      (entry) => entry.group === reachedGroup && !refusesSignals(entry),
    );
    this.#draining = [...this.#draining, ...sent.map(({ pid }) => pid)];
  }

  async #waitForEnd(): Promise<number> {
    const exited = new Promise<number>((resolve) => {
      this.#child.once("exit", (code, signal) => {
        // If the signal was for the whole group, a busy machine may report it to this process only after the exit.
        if (this.#settings.foreground && ENDING_SIGNALS.includes(signal)) this.#members.beginStop();
        resolve(code ?? signalExitCode(signal as NodeJS.Signals));
      });
    });
    await Promise.race([
      exited.then((exitCode) => this.#endChildren(exitCode)),
      once(this.#killed.signal, "abort"),
    ]);
    const hasEnded = !this.#killed.signal.aborted || (await this.#waitForSurvivors());
    clearTimeout(this.#killTimer);
    if (hasEnded) return exited;
    // The command itself may be a survivor.
    this.#child.unref();
    return EXIT_CODES.lost;
  }

  /** Gives the rest of the job time to finish after the command, and then ends it. */
  async #endChildren(exitCode: number): Promise<void> {
    const tree = this.#tree;
    const { graceMs } = this.#settings;
    const { signal: killed } = this.#killed;
    // A signal for the whole group may be reported after the exit that it has caused.
    await afterPendingSignals();
    // A command that works on after SIGHUP or Ctrl-C and succeeds was not stopped, and may leave daemons behind.
    const hasWorkedOn = exitCode === 0 && performance.now() - this.#signalledMs > graceMs;
    if (hasWorkedOn && !this.#isStopped && this.#draining.length === 0) this.#members.cancelStop();
    if (this.#draining.length > 0)
      await tree.endsWhile(
        () => !killed.aborted,
        ({ pid }) => this.#draining.includes(pid),
      );
    const endMs = performance.now() + graceMs;
    // A stop has its own time for SIGKILL.
    const hasTime = (): boolean => this.#isStopped || performance.now() < endMs;
    if ((await tree.endsWhile(() => !killed.aborted && hasTime())) || killed.aborted) return;
    this.#stderr.write(leftoversText(tree.find(), graceMs));
    await tree.terminate(graceMs);
    this.#killed.abort();
  }

  /** Waits for what cannot be killed while the lock is held. Resolves with whether it has ended. */
  async #waitForSurvivors(): Promise<boolean> {
    const report = (isHeld: boolean): void => {
      const survivors = this.#tree.find();
      if (survivors.length > 0) this.#stderr.write(survivorsText(survivors, isHeld));
    };
    if (this.#isHeld()) report(true);
    if (await this.#tree.endsWhile(this.#isHeld)) return true;
    report(false);
    return false;
  }
}
