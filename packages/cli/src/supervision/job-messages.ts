import { formatDuration } from "../arguments/duration.ts";
import { printable } from "../terminal/printable.ts";
import type { ProcessEntry } from "./process-table.ts";

/** Names processes in a message, as in "process 4711 (sleep), 4712 (psql)". */
const nameProcesses = (entries: readonly ProcessEntry[]): string =>
  `process ${entries.map(({ pid, name }) => `${pid} (${printable(name)})`).join(", ")}`;

const endThem = (entries: readonly ProcessEntry[]): string =>
  `sudo kill ${entries.map(({ pid }) => pid).join(" ")}`;

/** The message for processes that did not get a signal which was passed on. */
export const refusedText = (signal: NodeJS.Signals, entries: readonly ProcessEntry[]): string =>
  `redlatch: cannot pass ${signal} on to ${nameProcesses(entries)} of another user: keeping the lock while that runs. To end it: ${endThem(entries)}\n`;

/** The message for processes that SIGKILL has not ended. */
export function survivorsText(entries: readonly ProcessEntry[], isHeld: boolean): string {
  const result = isHeld
    ? "keeping the lock until that has ended"
    : "the lock is lost, and that goes on without it";
  return `redlatch: cannot kill ${nameProcesses(entries)}, which belongs to another user or hangs in the kernel: ${result}. To end it: ${endThem(entries)}\n`;
}

/** The message for processes that have outlasted the command by `graceMs`. */
export function leftoversText(entries: readonly ProcessEntry[], graceMs: number): string {
  const which = entries.length > 0 ? ` (process ${entries.map(({ pid }) => pid).join(", ")})` : "";
  return `redlatch: ending what still runs ${formatDuration(graceMs)} after the command${which}: start a daemon with setsid -f, as nohup is not enough. For other work, wait for it in the command, or raise --grace and --ttl\n`;
}
