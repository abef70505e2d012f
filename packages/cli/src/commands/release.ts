import { isRedlockError, type ReleaseOutcome } from "@redlatch/core";
import type { Command } from "commander";
import { unquote } from "../arguments/unquote.ts";
import { type Connection, connect } from "../connection/connect.ts";
import type { NodeOptions } from "../connection/find-addresses.ts";
import { addNodeOptions } from "../connection/options.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { ExitError } from "../errors/exit-error.ts";
import { UsageError } from "../errors/usage-error.ts";
import { describeMissingQuorum, statusText, verdictText } from "../lock-status/describe-status.ts";
import { type LockStatus, readStatus } from "../lock-status/read-status.ts";
import { nonEmpty } from "../supervision/options.ts";
import { ask } from "../terminal/ask.ts";
import { printable } from "../terminal/printable.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface ReleaseOptions extends NodeOptions {
  readonly token?: string;
  readonly force?: boolean;
}

const DESCRIPTION = `Release a lock that somebody else holds, for example after a machine has died.

Shows the holder and asks first. A holder that still works goes on until its
next extension, so two may work at the same time.`;

const HELP = `
Exit code:
  0    released, or nobody held it
  1    not released: another token, a semaphore, or you said no
  64   wrong usage
  69   too many servers timed out, failed, or pause after a restart

Examples:
  redlatch release nightly-backup
  redlatch release nightly-backup --token "$token"    # as shown by redlatch status
  redlatch release nightly-backup --force`;

/** `redlatch release` releases a lock that another process holds. */
export function releaseCommand(
  command: Command,
  terminal: Terminal,
  finish: (exitCode: number) => void,
): void {
  command
    .summary("release a lock that somebody else holds")
    .description(DESCRIPTION)
    .usage("[options] RESOURCE")
    .showHelpAfterError("usage: redlatch release [options] RESOURCE")
    .argument("<resource>", "the name of the lock", nonEmpty)
    .option("--token <token>", "do not ask, and release only the lock with this token", nonEmpty)
    .option("--force", "do not ask, and delete the lock of any holder");
  addNodeOptions(command)
    .addHelpText("after", HELP)
    .action(async (resource: string, options: ReleaseOptions) => {
      terminal.stdout.write(`${await release(resource, options, terminal)}\n`);
      finish(0);
    });
}

/** Releases the lock, and returns what was done. */
async function release(
  resource: string,
  options: ReleaseOptions,
  terminal: Terminal,
): Promise<string> {
  checkOptions(options, terminal);
  const connection = await connect(options, terminal, { onlyLooks: true });
  try {
    const status = await readStatus(connection, resource);
    if (status.verdict === "free" && !options.force) return verdictText(status);
    terminal.stderr.write(statusText(status, connection.settings));
    const [permit] = status.permits ?? [];
    if (permit)
      throw new ExitError(1, `not released: name one permit, such as "${permit.resource}"`);
    const outcome = options.force
      ? await connection.redlock.forceRelease(resource)
      : await releaseHolder(connection, status, options, terminal);
    if (outcome === "released") return `released "${printable(resource)}"`;
    if (outcome === "expired") return `nobody held "${printable(resource)}"`;
    throw new ExitError(EXIT_CODES.noQuorum, "too few servers answered: it may still be held");
  } finally {
    await connection.close();
  }
}

function checkOptions({ token, force }: ReleaseOptions, { isInteractive }: Terminal): void {
  if (token !== undefined && force) throw new UsageError("use either --token or --force");
  if (token !== undefined || force || isInteractive) return;
  throw new UsageError(
    "without a terminal, release needs --token TOKEN, which redlatch status shows, or --force",
  );
}

/** Releases the lock of the holder that the status names, if that has the given token, or after a question. */
async function releaseHolder(
  connection: Connection,
  status: LockStatus,
  options: ReleaseOptions,
  terminal: Terminal,
): Promise<ReleaseOutcome> {
  const { verdict, holder } = status;
  if (verdict === "unreachable")
    throw new ExitError(EXIT_CODES.noQuorum, `not released: ${describeMissingQuorum(status)}`);
  if (verdict !== "held" || holder?.token === undefined) {
    const reason = verdict === "held" ? "the key has no token" : "no lock has a majority";
    throw new ExitError(1, `not released: ${reason}. --force deletes what is there`);
  }
  if (options.token === undefined) await confirm(terminal);
  else if (unquote(options.token) !== holder.token)
    throw new ExitError(1, "not released: the holder has another token");
  return releaseToken(connection, status.resource, { ...holder, token: holder.token });
}

async function confirm(terminal: Terminal): Promise<void> {
  terminal.stderr.write("If the holder still works, two may work at the same time.\n");
  if (!(await ask("Release the lock?", terminal))) throw new ExitError(1, "not released");
}

/** Long enough for slow servers to answer. */
const TTL_MS = 2_000;

/** Releases the lock only if it still has this token. Also wakes those who wait for it. */
async function releaseToken(
  { redlock, settings: { restartGuard } }: Connection,
  resource: string,
  { token, owner }: { readonly token: string; readonly owner?: string | undefined },
): Promise<ReleaseOutcome> {
  const handle = {
    resources: [resource],
    token,
    ttlMs: restartGuard ? Math.min(TTL_MS, restartGuard.maxTtlMs) : TTL_MS,
    heldSinceMs: Date.now(),
    ...(owner !== undefined && { owner }),
  };
  try {
    const lease = await redlock.restore(handle, { nodeTimeoutMs: TTL_MS / 2 });
    return await lease.release();
  } catch (error) {
    if (!isRedlockError(error, "LEASE_LOST")) throw error;
    throw new ExitError(1, "not released: the lock has expired or got another holder meanwhile");
  }
}
