import type { Redlock, ReleaseOutcome } from "@redlatch/core";
import { formatDuration } from "../arguments/duration.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface ProgressReport {
  /** Notes that the release will leave the lock taken for this many milliseconds. */
  noteKept(ms: number): void;
}

/** For `--verbose`: says when a Redlock begins to wait for its one lock, acquires it and releases it. */
export function reportProgress(
  redlock: Redlock,
  resource: string,
  terminal: Terminal,
): ProgressReport {
  let keptMs = 0;
  const stopListening = redlock.on("waiting", () => {
    say(terminal, `waiting for "${resource}"`);
    stopListening();
  });
  redlock.on("acquired", ({ waitedMs }) => {
    say(terminal, `acquired "${resource}" after ${formatDuration(waitedMs)}`);
  });
  redlock.on("released", ({ outcome }) => {
    // A lock that has expired is reported as an error.
    if (outcome !== "expired") say(terminal, describeRelease(resource, outcome, keptMs));
  });
  return {
    noteKept(ms) {
      keptMs = ms;
    },
  };
}

function describeRelease(resource: string, outcome: ReleaseOutcome, keptMs: number): string {
  if (outcome === "unreachable")
    return `too few servers have confirmed the release of "${resource}": it may stay taken until it expires`;
  if (keptMs <= 0) return `released "${resource}"`;
  return `released "${resource}", but --min-hold keeps it taken for another ${formatDuration(keptMs)}`;
}
