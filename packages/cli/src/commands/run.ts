import type { Lease } from "@redlatch/core";
import { getLeaseState, MOST_PERMITS } from "@redlatch/core/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import { describeHolders } from "../acquisition/describe-holders.ts";
import { reportProgress } from "../acquisition/report-progress.ts";
import { type LockOptions, useLock } from "../acquisition/use-lock.ts";
import { formatDuration, parseDuration } from "../arguments/duration.ts";
import { integer } from "../arguments/integer.ts";
import { connect } from "../connection/connect.ts";
import { readMinReplicas } from "../connection/min-replicas.ts";
import { readMismatchAction } from "../connection/node-list-mismatch.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { trackDeadline } from "../supervision/deadline.ts";
import { findExtensionFailure } from "../supervision/extension-failure.ts";
import {
  addSupervisionOptions,
  durationOption,
  lockName,
  resolveCommand,
  type SupervisionOptions,
} from "../supervision/options.ts";
import { reportFailures } from "../supervision/report-failures.ts";
import { lostError, runWhileHeld } from "../supervision/run-while-held.ts";
import { usageText } from "../supervision/usage-text.ts";
import { watchLease } from "../supervision/watch-lease.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface RunOptions extends SupervisionOptions, LockOptions {
  readonly minHold: number;
  readonly heldExitCode: number;
  readonly maxTime?: number;
}

const SHORTEST_EXTENSION_MS = 10;

const USAGE = "[options] RESOURCE -- COMMAND…";

const DESCRIPTION = `Run a command under a lock, unless somebody else holds it.

The lock is extended while the command runs. If the servers cannot be reached for too long, the command is stopped before anybody else can have the lock: first by SIGTERM, then by SIGKILL.

The command's children end with it, but on Windows they may keep running. Start a daemon with setsid -f, so that it lives on. A process of another user cannot be killed, so the lock is kept until it has ended.

If the lock is taken, run says so only in a terminal, or with --wait or --verbose, because cron mails every line.`;

const HELP = `
Exit code:
  that of the command, or 128 + the signal that ended it
  1    any other error, such as a missing permission for fencing tokens
  64   wrong usage
  69   too many servers timed out, failed, are nearly full,
       or pause after a restart: the command was not started
  70   the lock was lost while the command ran
  75   somebody else holds the lock (see --held-exit-code)
  78   other clients use other servers: the command was not started (see --on-node-list-mismatch)
  124  the command was stopped at --max-time
  126, 127  the command cannot be executed, or was not found

Variables for the command:
  REDLATCH_RESOURCE       the name of the lock
  REDLATCH_FENCING_TOKEN  a number that grows with each holder, unless --shared or --no-fencing
  REDLATCH_PERMIT         with --permits: the name of the permit

Examples:
  redlatch run nightly-backup -- ./backup.sh --full
  redlatch run --held-exit-code 0 --min-hold 30s report -- node report.js    # for cron
  redlatch run --wait 10m deploy -- sh -c "git pull && make deploy"`;

/** `redlatch run` runs a command if nobody else runs it under the same lock. */
export function runCommand(
  command: Command,
  terminal: Terminal,
  finish: (exitCode: number) => void,
  words: readonly string[],
): void {
  command
    .summary("run a command unless somebody else holds the lock")
    .description(DESCRIPTION)
    .usage(USAGE)
    .showHelpAfterError(usageText(`run ${USAGE}`, process.platform))
    .argument("<resource>", "the name of the lock", lockName)
    .option(
      "-w, --wait <duration>",
      "how long to wait for the lock (default: 0s, but up to 2m for the pause of a restart guard)",
      parseDuration,
    )
    .addOption(
      durationOption(
        "--min-hold <duration>",
        "how long the lock stays taken at least, if the command succeeds",
        "0s",
      ),
    )
    .option(
      "--permits <count>",
      "let this many commands run at the same time. Commands without this option use a separate lock",
      integer(1, MOST_PERMITS),
    )
    .addOption(
      new Option(
        "-s, --shared",
        "run beside other commands with --shared, but no others. No new one starts while a command waits for the exclusive lock",
      ).conflicts("permits"),
    )
    .option("--no-fencing", "take the lock without a fencing token, for servers that deny those")
    .option("--max-time <duration>", "stop the command after this time", maxTime)
    .option(
      "--held-exit-code <code>",
      "the exit code if somebody else holds the lock. With 0, only --verbose says who",
      integer(0, 255),
      EXIT_CODES.held,
    );
  addSupervisionOptions(command, "30s")
    .addHelpText("after", HELP)
    .action(async (resource: string, options: RunOptions) =>
      finish(await run(resource, options, words, terminal)),
    );
}

async function run(
  resource: string,
  options: RunOptions,
  words: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const settings = { ...resolveCommand(options, words, terminal), maxTimeMs: options.maxTime };
  const connection = await connect(options, terminal, {
    minReplicas: readMinReplicas(options, terminal.environment),
    allowEviction: options.allowEviction,
    onNodeListMismatch: readMismatchAction(options, terminal.environment),
    fencing: options.fencing && !options.shared,
  });
  const { redlock, close } = connection;
  const followDeadline = trackDeadline(redlock, options.ttl);
  if (options.verbose) reportFailures(redlock, terminal);
  const progress = options.verbose ? reportProgress(redlock, resource, terminal) : undefined;
  const work = async (lease: Lease): Promise<number> => {
    const startMs = performance.now();
    const watch = (stop: (leftMs: number) => void) => watchLease(lease, settings.graceMs, stop);
    const lock = {
      name: resource,
      fencingToken: lease.fencingToken,
      watch,
      followDeadline,
      isHeld: () => lease.isHeld(),
      findFailure: () => findExtensionFailure(lease),
    };
    const variables = { REDLATCH_PERMIT: options.permits ? lease.resources[0] : undefined };
    const exitCode = await runWhileHeld(connection, lock, settings, terminal, variables);
    const minHoldMs = exitCode === 0 ? options.minHold : 0;
    const restMs = minHoldMs - (performance.now() - startMs);
    await coverMinHold(lease, restMs);
    progress?.noteKept(restMs);
    const outcome = await lease.release({ minHoldMs });
    // A release that was sent twice also finds no key, but the core reports no loss for it.
    if (outcome !== "expired" || !getLeaseState(lease).notice.loss) return exitCode;
    throw lostError(lock, `was lost during the command, which ended with ${exitCode}`);
  };
  try {
    const result = await useLock(connection, resource, options, terminal, work);
    if (result !== undefined) return result;
    if (shouldExplainSkip(options, terminal)) {
      const when = options.wait ? ` after ${formatDuration(options.wait)} (--wait)` : "";
      const holders = await describeHolders(connection, resource, options.permits);
      say(terminal, `skipped${when}: ${holders}`);
    }
    return options.heldExitCode;
  } finally {
    await close();
  }
}

/**
 * Extends the lease over the rest of --min-hold. A release prolongs only the lock, but an extension also its fencing
 * token, from which `status` reads since when the lock is held.
 */
async function coverMinHold(lease: Lease, restMs: number): Promise<void> {
  if (restMs < SHORTEST_EXTENSION_MS || restMs <= lease.remainingMs()) return;
  // If this extension fails, the release still keeps the lock.
  await getLeaseState(lease).extender.coverMinHold(Math.floor(restMs));
}

/** Whether a person waits for the result. Scheduled jobs are skipped all the time, and cron mails every line. */
function shouldExplainSkip(
  { verbose, wait, heldExitCode }: RunOptions,
  { stderr }: Terminal,
): boolean {
  if (verbose) return true;
  return heldExitCode !== 0 && (Boolean(wait) || stderr.isTTY === true);
}

function maxTime(text: string): number {
  const ms = parseDuration(text);
  // Timers cannot be much longer.
  if (ms > 0 && ms <= parseDuration("24d")) return ms;
  throw new InvalidArgumentError("It must be above 0s and at most 24d.");
}
