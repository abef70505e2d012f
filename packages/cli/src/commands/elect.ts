import { Election, isRedlockError, type Leader, type Leadership } from "@redlatch/core";
import { isNodeListRefusal } from "@redlatch/core/internal";
import type { Command } from "commander";
import { explainDenial } from "../acquisition/explain-denial.ts";
import { reportProgress } from "../acquisition/report-progress.ts";
import { connect } from "../connection/connect.ts";
import { readMinReplicas } from "../connection/min-replicas.ts";
import { mismatchError, readMismatchAction } from "../connection/node-list-mismatch.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { reasonText } from "../errors/reason.ts";
import { trackDeadline, VALID_PART } from "../supervision/deadline.ts";
import {
  addSupervisionOptions,
  lockName,
  resolveCommand,
  type SupervisionOptions,
} from "../supervision/options.ts";
import { reportFailures } from "../supervision/report-failures.ts";
import { runWhileHeld } from "../supervision/run-while-held.ts";
import { usageText } from "../supervision/usage-text.ts";
import { jsonLine, printable } from "../terminal/printable.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface ElectOptions extends SupervisionOptions {
  readonly observe?: boolean;
  readonly json?: boolean;
}

const USAGE = "[options] NAME -- COMMAND…";

const DESCRIPTION = `Run a command on one of several machines, and on another one if that fails.

Waits until this process is elected, and runs the command as long as it leads. When the command ends, another process can be elected, and redlatch exits. Let a supervisor like systemd start it again.

The command's children end with it, but on Windows they may keep running. Start a daemon with setsid -f, so that it lives on.

While too many servers are nearly full, this process stays a standby. It prints the reason after four times --ttl, or immediately with --verbose.`;

const HELP = `
Exit code:
  that of the command, or 128 + the signal that ended it
  1    any other error, such as a missing permission
  64   wrong usage
  69   too many servers timed out or failed at the start, or they deny elections
  70   another process may lead now: the command was stopped
  78   other clients use other servers: the command was not started (see --on-node-list-mismatch)
  126, 127  the command cannot be executed, or was not found

Variables for the command:
  REDLATCH_TERM           a number that grows with each leader, also as REDLATCH_FENCING_TOKEN
  REDLATCH_RESOURCE       the name of the election

Examples:
  redlatch elect scheduler -- node scheduler.js
  redlatch elect scheduler --observe --json`;

/** `redlatch elect` runs a command on one of several machines at a time. */
export function electCommand(
  command: Command,
  terminal: Terminal,
  finish: (exitCode: number) => void,
  words: readonly string[],
): void {
  command
    .summary("run a command on one of several machines, and on another one if that fails")
    .description(DESCRIPTION)
    .usage(USAGE)
    .showHelpAfterError(usageText(`elect ${USAGE}`, process.platform))
    .argument("<name>", "the name of the election, the same for all candidates", lockName)
    .option("--observe", "print the leader and each change, without a command")
    .option("--json", "with --observe: print JSON, one object per line");
  addSupervisionOptions(command, "15s")
    .addHelpText("after", HELP)
    .action(async (name: string, options: ElectOptions) => {
      if (options.observe) return observe(name, options, terminal);
      finish(await elect(name, options, words, terminal));
    });
}

async function elect(
  name: string,
  options: ElectOptions,
  words: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const settings = resolveCommand(options, words, terminal);
  const connection = await connect(options, terminal, {
    minReplicas: readMinReplicas(options, terminal.environment),
    allowEviction: options.allowEviction,
    onNodeListMismatch: readMismatchAction(options, terminal.environment),
  });
  const { redlock, close } = connection;
  const followDeadline = trackDeadline(redlock, options.ttl);
  if (options.verbose) {
    reportFailures(redlock, terminal);
    reportProgress(redlock, name, terminal);
  }
  // Stays if the lease ended before the command could start.
  let exitCode: number = EXIT_CODES.lost;
  const lead = async (leadership: Leadership): Promise<void> => {
    const { term, signal } = leadership;
    if (options.verbose) say(terminal, `elected for "${name}", term ${term}`);
    const watch = (stop: (leftMs: number) => void) => onAbort(signal, () => stop(settings.graceMs));
    const lock = {
      name,
      fencingToken: term,
      watch,
      followDeadline,
      isHeld: () => !leadership.signal.aborted,
      findFailure: () =>
        isRedlockError(signal.reason, "LEASE_LOST")
          ? (signal.reason.cause as Error | undefined)
          : undefined,
    };
    const variables = { REDLATCH_TERM: String(term) };
    exitCode = await runWhileHeld(connection, lock, settings, terminal, variables);
  };
  try {
    const election = new Election(redlock, name, {
      candidateId: options.owner,
      leaseMs: options.ttl,
      // The rest of the lease, less the drift of clocks, is what the command has to end.
      renewDeadlineMs: options.ttl * VALID_PART - settings.graceMs,
    });
    const campaign = new AbortController();
    onAbort(terminal.interrupted, () => campaign.abort(terminal.interrupted.reason));
    let lastText = "";
    election.on("error", ({ error }) => {
      const text = reasonText(error as Error);
      // Such an error can return every second, until somebody changes the servers.
      const isRepeated = text === lastText && isMisconfigured(error);
      lastText = text;
      // A candidate that went on would look like a healthy standby, although it can never lead.
      if (isNodeListRefusal(error)) campaign.abort(mismatchError());
      else if (!isRepeated) say(terminal, text);
    });
    // Rejects if too many servers time out or fail. `run` would wait for them.
    await election.leader();
    // `lead` reports a loss itself, with its own exit code.
    await election.run(lead, { once: true, onLost: "return", signal: campaign.signal });
    campaign.signal.throwIfAborted();
    return exitCode;
  } catch (error) {
    throw explainDenial(error, "elections", connection);
  } finally {
    await close();
  }
}

const isMisconfigured = (error: unknown): boolean =>
  isRedlockError(error, "QUORUM_UNREACHABLE") && error.reason === "configuration";

/** Calls `listener` when the signal aborts, or now if it has. Returns a function that removes the listener. */
function onAbort(signal: AbortSignal, listener: () => void): () => void {
  if (signal.aborted) listener();
  signal.addEventListener("abort", listener);
  return () => signal.removeEventListener("abort", listener);
}

/** Prints who leads, now and after each change, until this process is told to stop. */
async function observe(name: string, options: ElectOptions, terminal: Terminal): Promise<void> {
  const { stdout, interrupted } = terminal;
  const connection = await connect(options, terminal);
  const { redlock, close } = connection;
  try {
    const election = new Election(redlock, name);
    await election.leader();
    election.on("change", ({ leader }) => {
      stdout.write(options.json ? leaderJson(leader) : `${leaderText(leader)}\n`);
    });
    await new Promise((_, reject) => onAbort(interrupted, () => reject(interrupted.reason)));
  } catch (error) {
    throw explainDenial(error, "elections", connection);
  } finally {
    await close();
  }
}

const leaderText = (leader: Leader | null): string =>
  leader ? `${printable(leader.candidateId)} leads, term ${leader.term}` : "nobody leads";

const leaderJson = (leader: Leader | null): string =>
  jsonLine({ leader: leader?.candidateId ?? null, term: leader?.term ?? null });
