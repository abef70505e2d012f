import { spawnSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { unlessGone } from "../errors/unless-gone.ts";
import type { JobMembers } from "./job-members.ts";
import type { ProcessEntry } from "./process-table.ts";

const POLL_MS = 20;
const LONGEST_POLL_MS = 200;
/** How long killed processes may take to be gone, for example while they wait for a disk. */
const KILLED_MS = 1_000;

export const isWindows: boolean = process.platform === "win32";

/** Chooses some of the processes. */
export type Selection = (entry: ProcessEntry) => boolean;
const ALL: Selection = () => true;

/** Signals the processes of a job, and waits for them. */
export class ProcessTree {
  readonly #members: JobMembers;
  readonly #commandPid: number | undefined;

  constructor(members: JobMembers) {
    this.#members = members;
    this.#commandPid = members.job.pid;
  }

  /** Whether a process is in the job's first session. One in another session gets signals from its parent. */
  readonly isAttached: Selection = ({ session }) =>
    session === this.#commandPid || session === this.#members.job.shared?.session;

  find(selection: Selection = ALL): readonly ProcessEntry[] {
    return this.#members.find().filter(selection);
  }

  /** Sends a signal to each process once. Returns them, including those that refuse it. */
  send(signal: NodeJS.Signals, selection?: Selection): readonly ProcessEntry[] {
    return this.#sendTo(this.find(selection), signal);
  }

  /** Kills the processes, and those that they start meanwhile. Those of another user go on. */
  async kill(): Promise<void> {
    const endMs = performance.now() + KILLED_MS;
    // Reading the table takes time, and needs the parents alive. Meanwhile the job must not work.
    signalGroup(this.#commandPid, "SIGSTOP");
    do {
      const pids = this.#sendTo(this.#findAndKeep(), "SIGKILL").map(({ pid }) => pid);
      for (const leader of [this.#commandPid, ...pids]) signalGroup(leader, "SIGKILL");
      if (pids.length === 0) return;
      await sleep(1);
    } while (performance.now() < endMs);
  }

  /** Ends the processes: first by SIGTERM, after `graceMs` by SIGKILL. */
  async terminate(graceMs: number): Promise<void> {
    this.#sendTo(this.#findAndKeep(), "SIGTERM");
    const endMs = performance.now() + graceMs;
    if (!(await this.endsWhile(() => performance.now() < endMs))) await this.kill();
  }

  /** Resolves with true when the processes have ended, or with false as soon as `shouldWait` returns false. */
  async endsWhile(shouldWait: () => boolean, selection?: Selection): Promise<boolean> {
    const startMs = performance.now();
    while (this.find(selection).length > 0 || this.#findWhileStopped(selection).length > 0) {
      if (!shouldWait()) return false;
      await sleep(Math.min(POLL_MS + (performance.now() - startMs) / 10, LONGEST_POLL_MS));
    }
    return true;
  }

  #sendTo(entries: readonly ProcessEntry[], signal: NodeJS.Signals): readonly ProcessEntry[] {
    // Windows has no signals.
    if (isWindows) spawnSync("taskkill", ["/pid", String(this.#commandPid), "/t", "/f"]);
    for (const { pid } of entries) unlessGone(() => process.kill(pid, signal));
    return entries;
  }

  /** Finds the processes before a signal ends their parents. */
  #findAndKeep(): readonly ProcessEntry[] {
    const found = this.find();
    this.#members.keep(found);
    return found;
  }

  /** A process may start another one and end while the table is read. Then neither is in it. */
  #findWhileStopped(selection?: Selection): readonly ProcessEntry[] {
    signalGroup(this.#commandPid, "SIGSTOP");
    const found = this.find(selection);
    signalGroup(this.#commandPid, "SIGCONT");
    return found;
  }
}

/** Signals at one instant the process group that a process leads or has led, if there is one. */
function signalGroup(leader: number | undefined, signal: NodeJS.Signals): void {
  if (leader && !isWindows) unlessGone(() => process.kill(-leader, signal));
}
