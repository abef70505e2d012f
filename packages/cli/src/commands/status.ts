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

const HELP = `
Exit code:
  0    the servers answered, and --expect is right
  1    --expect is wrong
  64   wrong usage
  69   too many servers timed out, failed or are in quarantine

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
    .description("Say who holds a lock, since when and for how long. Changes nothing.")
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
  const connection = await connect(options, terminal);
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
