import { isRedlockError, type Vote } from "@redlatch/core";
import { checkRuntime } from "@redlatch/core/internal";
import { Command, CommanderError } from "commander";
import { demoCommand } from "./commands/demo.ts";
import { doctorCommand } from "./commands/doctor.ts";
import { electCommand } from "./commands/elect.ts";
import { listCommand } from "./commands/list.ts";
import { releaseCommand } from "./commands/release.ts";
import { runCommand } from "./commands/run.ts";
import { statusCommand } from "./commands/status.ts";
import { watchCommand } from "./commands/watch.ts";
import { checkNodesArgument } from "./connection/options.ts";
import { EXIT_CODES } from "./errors/exit-codes.ts";
import { ExitError } from "./errors/exit-error.ts";
import { translateOptions, withoutSecrets } from "./errors/reason.ts";
import { UsageError } from "./errors/usage-error.ts";
import { printable } from "./terminal/printable.ts";
import { Interruption, type Terminal } from "./terminal/terminal.ts";
import { version } from "./version.ts";

/** The exit codes of `demo` and of `redlatch` without a command. */
const DEMO_EXIT_CODES = { usage: 2, noQuorum: 1 };

/** The commands that start another one, which stands after `--`. */
const COMMAND_RUNNERS: readonly string[] = ["run", "elect"];

/** Runs a command line and resolves with its exit code. Never rejects: errors are printed to stderr. */
export async function run(args: readonly string[], terminal: Terminal): Promise<number> {
  const { own, words } = splitArguments(args);
  let exitCode = 0;
  const program = new Command("redlatch")
    .description("Distributed locks over a quorum of independent Redis nodes.")
    .version(version, "-V, --version", "print the version")
    .helpOption("-h, --help", "print this help")
    .helpCommand("help [command]", "print the help of a command")
    .configureOutput({
      writeOut: (text) => terminal.stdout.write(text),
      writeErr: (text) => terminal.stderr.write(text),
      outputError: (text, write) => write(printableUsageError(text)),
    })
    .configureHelp({ subcommandTerm: (command) => `${command.name()} ${command.usage()}` })
    .exitOverride();
  const finish = (code: number): void => {
    exitCode = code;
  };
  // Only commands that are created by their parent inherit its settings.
  runCommand(program.command("run"), terminal, finish, words);
  electCommand(program.command("elect"), terminal, finish, words);
  listCommand(program.command("list"), terminal);
  statusCommand(program.command("status"), terminal, finish);
  releaseCommand(program.command("release"), terminal, finish);
  watchCommand(program.command("watch"), terminal, finish);
  doctorCommand(program.command("doctor"), terminal, finish);
  demoCommand(program.command("demo"), terminal, finish);
  try {
    checkRuntime();
    checkNodesArgument(own);
    await program.parseAsync(own, { from: "user" });
    return exitCode;
  } catch (error) {
    const name = program.commands.find((command) => command.name() === args[0])?.name() ?? "demo";
    return reportError(error, terminal, name === "demo" ? DEMO_EXIT_CODES : EXIT_CODES);
  }
}

/** Splits off the command that `run` has to start, so that its options are not taken for ours. */
function splitArguments(args: readonly string[]): {
  readonly own: readonly string[];
  readonly words: readonly string[];
} {
  const end = args.indexOf("--");
  if (end < 0 || !COMMAND_RUNNERS.includes(args[0] as string)) return { own: args, words: [] };
  return { own: args.slice(0, end), words: args.slice(end + 1) };
}

function reportError(
  error: unknown,
  terminal: Terminal,
  exitCodes: { readonly usage: number; readonly noQuorum: number },
): number {
  // Commander has already printed the error.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : exitCodes.usage;
  if (error instanceof Interruption) {
    // If the reader has closed the pipe, no message is needed.
    if (error.signal !== "SIGPIPE") terminal.stderr.write(`${error.message}\n`);
    return error.exitCode;
  }
  terminal.stderr.write(`error: ${printable(withoutSecrets(describeError(error)))}\n`);
  if (error instanceof ExitError) return error.exitCode;
  if (error instanceof UsageError) return exitCodes.usage;
  return isRedlockError(error, "QUORUM_UNREACHABLE") ? exitCodes.noQuorum : 1;
}

const failureReason = (vote: Vote): readonly string[] =>
  vote.outcome === "failed" && vote.cause.cause instanceof Error ? [vote.cause.cause.message] : [];

/** The line ends in an error of commander that are its own: before a suggestion, and at the end. */
const ERROR_ENDING = /(?:\n\(Did you mean [\w ,-]+\?\))?\n$/;

/** Commander repeats the arguments that it refuses. One may have control characters, or be an address with a password. */
function printableUsageError(text: string): string {
  const [ending = ""] = ERROR_ENDING.exec(text) ?? [];
  return printable(withoutValues(text.replace(ERROR_ENDING, ""))) + ending;
}

/**
 * Cuts an unknown option or command down to its name, and also an option that was taken for the value of another one.
 * Of any other refused value, removes what follows the scheme of its first address.
 */
const withoutValues = (text: string): string =>
  text.replace(
    /(unknown option '(?:--[\w-]*(?![\w-])|-\w)|unknown command '[\w-]*(?![\w-])|argument '(?:--[\w-]+=|[^']*?:\/\/))[^'].*'/s,
    "$1…'",
  );

function describeError(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  // The message of the core contains each node's error, but not its cause.
  const source = error instanceof ExitError ? error.cause : error;
  const reasons = isRedlockError(source) ? source.votes.flatMap(failureReason) : [];
  const unsaid = reasons.filter((reason) => !message.includes(reason));
  const text = unsaid.length === 0 ? message : `${message} (${unsaid.join("; ")})`;
  return translateOptions(text).replace(/\s+/g, (spaces) => (spaces.includes("\n") ? " " : spaces));
}
