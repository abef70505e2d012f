import { type Command, Option } from "commander";
import { connect } from "../connection/connect.ts";
import type { NodeOptions } from "../connection/find-addresses.ts";
import { addNodeOptions } from "../connection/options.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { statusJson, statusText } from "../lock-status/describe-status.ts";
import { readStatus } from "../lock-status/read-status.ts";
import { nonEmpty } from "../supervision/options.ts";
import { jsonLine } from "../terminal/printable.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface StatusOptions extends NodeOptions {
  readonly expect?: "free" | "held";
  readonly json?: boolean;
}

const DESCRIPTION = `Say who holds a lock, since when and for how long. Changes nothing.

With a restart guard, a server that is new or has restarted stays in quarantine until the guard's pause has begun and ended. An attempt to lock begins it, and so does redlatch doctor --only restart-guard. Until then, --json marks the server with isPending.

Prints "since unknown" if the lock has no fencing token, or while the library's minHoldMs keeps it beyond its TTL. The --min-hold of run does not hide the time.

Also lists the readers of a read-write lock, and the permits of a semaphore. If no lock has the name, it searches all 1,000 possible permits, with one command for each. status and release also take a single permit, such as "{payment-api}#0".`;

const HELP = `
Exit code:
  0    the servers answered, and --expect is right
  1    --expect is wrong
  64   wrong usage
  69   too many servers timed out, failed, or pause after a restart

Examples:
  redlatch status nightly-backup
  redlatch status --json nightly-backup
  redlatch status --expect free deploy >/dev/null && echo nobody deploys`;

/** `redlatch status` says who holds a lock. */
export function statusCommand(
  command: Command,
  terminal: Terminal,
  finish: (exitCode: number) => void,
): void {
  command
    .summary("say who holds a lock, since when and for how long")
    .description(DESCRIPTION)
    .usage("[options] RESOURCE")
    .showHelpAfterError("usage: redlatch status [options] RESOURCE")
    .argument("<resource>", "the name of the lock", nonEmpty)
    .addOption(
      new Option("--expect <state>", "exit with 1 if the lock is in another state").choices([
        "free",
        "held",
      ]),
    )
    .option("--json", "print JSON");
  addNodeOptions(command)
    .addHelpText("after", HELP)
    .action(async (resource: string, options: StatusOptions) =>
      finish(await status(resource, options, terminal)),
    );
}

async function status(
  resource: string,
  options: StatusOptions,
  terminal: Terminal,
): Promise<number> {
  const connection = await connect(options, terminal, { onlyLooks: true });
  try {
    const found = await readStatus(connection, resource);
    const text = options.json
      ? jsonLine(statusJson(found, connection.settings))
      : statusText(found, connection.settings);
    terminal.stdout.write(text);
    if (found.verdict === "unreachable") return EXIT_CODES.noQuorum;
    return options.expect && options.expect !== found.verdict ? 1 : 0;
  } finally {
    await connection.close();
  }
}
