import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { unlessGone } from "../errors/unless-gone.ts";

/** A process that runs. Zombies do not count: in a container, nobody may ever collect them. */
export interface ProcessEntry {
  readonly pid: number;
  /** The name of its program, without arguments, which may contain passwords. */
  readonly name: string;
  readonly parent: number;
  readonly group: number;
  /** Outside Linux this is the process group, because `ps` does not show the session everywhere. */
  readonly session: number;
  /** When it has started, in any unit. Tells it from a later process with the same ID. */
  readonly start: number;
  readEnvironment(): string | undefined;
}

/** Whether the table has real sessions, and not process groups in their place. */
export const SHOWS_SESSIONS: boolean = process.platform === "linux";

export const findOwnProcess = (): ProcessEntry | undefined =>
  listProcesses().find(({ pid }) => pid === process.pid);

export const listProcesses = (): readonly ProcessEntry[] =>
  unlessGone(process.platform === "linux" ? listFromProc : listFromPs) ?? [];

/** Whether a process belongs to another user, so that this one may not signal it. */
export function refusesSignals({ pid }: ProcessEntry): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function listFromProc(): readonly ProcessEntry[] {
  return readdirSync("/proc").flatMap((pid) => {
    const read = (file: string): string | undefined =>
      unlessGone(() => readFileSync(`/proc/${pid}/${file}`, "latin1"));
    const stat = /^\d+$/.test(pid) && read("stat");
    if (!stat) return [];
    // The program's name is in parentheses and may contain some itself.
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    const { 0: state, 1: parent, 2: group, 3: session, 17: threads, 19: start } = fields;
    if ((state === "Z" || state === "X") && Number(threads) <= 1) return [];
    return {
      pid: Number(pid),
      name: stat.slice(stat.indexOf("(") + 1, stat.lastIndexOf(")")),
      parent: Number(parent),
      group: Number(group),
      session: Number(session),
      start: Number(start),
      readEnvironment: () => read("environ"),
    };
  });
}

function listFromPs(): readonly ProcessEntry[] {
  const withEnvironment = process.platform === "darwin" ? "-E" : "-e";
  const args = ["-Aww", withEnvironment, "-o", "pid,ppid,pgid,stat,lstart,command"];
  const text = execFileSync("/bin/ps", args, { encoding: "latin1", env: {}, maxBuffer: Infinity });
  const rows = text.matchAll(/^ *(\d+) +(\d+) +(\d+) +[^Z ]\S* +(.{24})(.*)$/gm);
  return Array.from(rows, ([, pid, parent, group, start = "", rest = ""]) => ({
    pid: Number(pid),
    name: rest.trim().split(" ", 1)[0] as string,
    parent: Number(parent),
    group: Number(group),
    session: Number(group),
    start: Date.parse(start),
    readEnvironment: () => rest,
  }));
}
