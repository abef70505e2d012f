import { readdirSync, readFileSync } from "node:fs";
import { sum } from "./statistics.ts";

interface Process {
  readonly parent: number;
  /** Includes the time of children that have ended, so that short programs count, too. */
  readonly ticks: number;
}

type Snapshot = ReadonlyMap<number, Process>;

const TICKS_PER_SECOND = 100;

/**
 * Starts to measure the CPU time of all programs except for this process and its descendants, and the time that the
 * host takes from a virtual machine. The returned function says how much of one core they have used since. It returns
 * 0 on systems without /proc.
 */
export function watchOtherPrograms(): () => number {
  const before = countForeignTicks();
  const startMs = performance.now();
  return () => {
    const ticks = Math.max(0, countForeignTicks() - before);
    return ticks / TICKS_PER_SECOND / ((performance.now() - startMs) / 1_000);
  };
}

function readStolenTicks(): number {
  try {
    return Number(readFileSync("/proc/stat", "latin1").split(/\s+/)[8] ?? 0);
  } catch {
    return 0;
  }
}

/** Returns the CPU time that other programs have used until now. */
function countForeignTicks(): number {
  const processes = snapshot();
  const foreign = [...processes].filter(([pid]) => !isOwn(pid, processes));
  return sum(foreign.map(([, { ticks }]) => ticks)) + readStolenTicks();
}

function isOwn(pid: number, processes: Snapshot): boolean {
  for (let ancestor = pid; ancestor > 0; ancestor = processes.get(ancestor)?.parent ?? 0) {
    if (ancestor === process.pid) return true;
  }
  return false;
}

function snapshot(): Snapshot {
  const processes = new Map<number, Process>();
  for (const name of namesIn("/proc")) {
    const found = /^\d+$/.test(name) && readProcess(name);
    if (found) processes.set(Number(name), found);
  }
  return processes;
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

function readProcess(pid: string): Process | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    // The fields follow the program's name, which is in parentheses and may contain some itself.
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return { parent: Number(fields[1]), ticks: sum(fields.slice(11, 15).map(Number)) };
  } catch {
    // The process has ended.
    return undefined;
  }
}
