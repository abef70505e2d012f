import type { Redlock } from "@redlatch/core";
import { formatDuration } from "../arguments/duration.ts";
import type { Connection } from "../connection/connect.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { ExitError } from "../errors/exit-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { FollowDeadline } from "./deadline.ts";
import { type CommandSettings, RunningCommand } from "./running-command.ts";
import { startWatchdog } from "./watchdog.ts";

const STOPPED = "stopped the command";

/** The lock under which a command runs. */
export interface HeldLock {
  readonly name: string;
  readonly fencingToken: number | undefined;
  readonly followDeadline: FollowDeadline;
  isHeld(): boolean;
  /** Why the last extension has failed, if it has. */
  findFailure(): Error | undefined;
  /** Calls `stop` with the remaining time when the lock is about to end. Returns a function that ends the watch. */
  watch(stop: (leftMs: number) => void): () => void;
}

/**
 * Runs a command, and stops it before its lock ends. Resolves with its exit code.
 *
 * @param variables - More environment variables for the command.
 * @throws ExitError if the command was stopped, or cannot be started.
 */
export async function runWhileHeld(
  { redlock, source }: Connection,
  lock: HeldLock,
  settings: CommandSettings,
  terminal: Terminal,
  variables: Readonly<Record<string, string | undefined>>,
): Promise<number> {
  const watchdog = await startWatchdog(() =>
    terminal.stderr.write(
      "redlatch: the watchdog was killed: if redlatch is killed, too, the job outlives its lock\n",
    ),
  );
  try {
    terminal.interrupted.throwIfAborted();
    if (!lock.isHeld()) throw lostError(lock, "was lost before the command began");
    lock.followDeadline((deadline) => watchdog.tell({ deadline }));
    const environment = {
      ...variables,
      REDLATCH_RESOURCE: lock.name,
      REDLATCH_FENCING_TOKEN: lock.fencingToken?.toString(),
      // It may contain passwords.
      REDLATCH_NODES: undefined,
      REDLATCH_NODES_FROM: source,
    };
    const command = await RunningCommand.start(settings, terminal, environment, {
      watchdog,
      isHeld: lock.isHeld,
    });
    return await supervise(command, redlock, lock, settings);
  } finally {
    watchdog.dismiss();
  }
}

/** Says what has happened to a lock, and why its last extension has failed. */
export function lostError(lock: HeldLock, what: string): ExitError {
  const cause = lock.findFailure();
  const why = cause ? `. The last extension failed: ${cause.message}` : "";
  return new ExitError(EXIT_CODES.lost, `the lock on "${lock.name}" ${what}${why}`, { cause });
}

async function supervise(
  command: RunningCommand,
  redlock: Redlock,
  lock: HeldLock,
  { graceMs, maxTimeMs }: CommandSettings,
): Promise<number> {
  let failure: ExitError | undefined;
  const stop = (leftMs: number, reason: ExitError): void => {
    failure ??= reason;
    command.stop(leftMs);
  };
  const removeListener = redlock.on("lost", ({ error }) =>
    stop(0, new ExitError(EXIT_CODES.lost, `${error.message}: ${STOPPED}`, { cause: error })),
  );
  const endWatch = lock.watch((leftMs) =>
    stop(leftMs, lostError(lock, `could not be extended in time: ${STOPPED}`)),
  );
  const timer =
    maxTimeMs &&
    setTimeout(
      stop,
      maxTimeMs,
      graceMs,
      new ExitError(
        EXIT_CODES.timedOut,
        `--max-time ${formatDuration(maxTimeMs)} is over: ${STOPPED}`,
      ),
    );
  const exitCode = await command.ended;
  // The watchdog may have ended it while this process stood still.
  reportLossIfExpired(lock);
  clearTimeout(timer);
  endWatch();
  removeListener();
  if (failure) throw failure;
  return exitCode;
}

/** `isHeld` reads the clocks, and emits `lost` if the deadline has passed. */
function reportLossIfExpired(lock: HeldLock): void {
  lock.isHeld();
}
