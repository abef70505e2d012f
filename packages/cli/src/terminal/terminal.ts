import { constants } from "node:os";
import { isatty } from "node:tty";
import { findInheritedDescriptors, shareOutputs } from "./descriptors.ts";

/** Environment variables, like `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** An output. `columns` and `rows` are defined if it is a terminal. */
export type Output = NodeJS.WritableStream & {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
};

/** What a command needs from its surroundings: outputs, environment variables, and the signals to stop. */
export interface Terminal {
  readonly stdout: Output;
  readonly stderr: Output;
  readonly environment: Environment;
  /** Whether somebody can type into this process. */
  readonly isInteractive: boolean;
  /** The file descriptors above 2 that a command inherits. */
  readonly descriptors: readonly number[];
  /** Aborts on Ctrl-C and similar signals. The reason is an {@link Interruption}. */
  readonly interrupted: AbortSignal;
  /**
   * Passes all further signals to `listener`, including SIGQUIT, SIGUSR1 and SIGUSR2. They no longer end this process or abort
   * `interrupted`.
   */
  takeSignals(listener: (signal: StopSignal) => void): void;
}

/** The signals that end a process unless it does something else with them. */
export type StopSignal = "SIGHUP" | "SIGINT" | "SIGQUIT" | "SIGUSR1" | "SIGUSR2" | "SIGTERM";

/** A signal that tells the process to end. */
export class Interruption extends Error {
  override readonly name = "Interruption";
  readonly signal: StopSignal | "SIGPIPE";
  readonly exitCode: number;

  constructor(signal: StopSignal | "SIGPIPE") {
    super(`stopped by ${signal}`);
    this.signal = signal;
    this.exitCode = signalExitCode(signal);
  }
}

/** The exit code after a signal, by the shell's convention: 128 plus its number. */
export const signalExitCode = (signal: NodeJS.Signals): number =>
  // Windows has no number for SIGPIPE.
  128 + (constants.signals[signal] ?? 13);

/**
 * Returns the terminal of this process, which has to be closed.
 *
 * @param isWrapper - Whether this process runs a command, and so should be invisible to it and to the shell.
 */
export function processTerminal(isWrapper: boolean): Terminal & { close(exitCode: number): void } {
  const environment = { ...process.env };
  // It is meant for the command, and would let ioredis print the passwords.
  delete process.env["DEBUG"];
  const descriptors = isWrapper ? findInheritedDescriptors() : [];
  if (isWrapper) shareOutputs();
  // Without a listener Node opens its debugger, which would show the passwords.
  process.on("SIGUSR1", () => {});
  let hadCtrlC = false;
  const controller = new AbortController();
  let interrupt = (signal: StopSignal | "SIGPIPE"): void => {
    // A second Ctrl-C ends the process without cleaning up.
    if (controller.signal.aborted && signal !== "SIGPIPE") process.exit(signalExitCode(signal));
    controller.abort(new Interruption(signal));
  };
  const onSignal = (signal: NodeJS.Signals): void => {
    hadCtrlC ||= signal === "SIGINT";
    interrupt(signal as StopSignal);
  };
  const signals: StopSignal[] = ["SIGHUP", "SIGINT", "SIGTERM"];
  for (const signal of signals) process.on(signal, onSignal);
  // With `redlatch demo | head` the reader ends first, which is no error.
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") throw error;
    controller.abort(new Interruption("SIGPIPE"));
  });
  // Nobody reads the messages any more. That must not end a process that holds a lock.
  process.stderr.on("error", () => {});
  return {
    stdout: process.stdout,
    stderr: process.stderr,
    environment,
    // `process.stdin` would make the input non-blocking, also for a command that inherits it.
    isInteractive: isatty(0),
    descriptors,
    interrupted: controller.signal,
    takeSignals(listener) {
      interrupt = listener as typeof interrupt;
      const more: StopSignal[] = ["SIGQUIT", "SIGUSR1", "SIGUSR2"];
      for (const signal of more) process.on(signal, onSignal);
      signals.push(...more);
    },
    close(exitCode) {
      process.exitCode = exitCode;
      for (const signal of signals) process.off(signal, onSignal);
      // A shell ends its script only if the signal itself has ended the step.
      if (isWrapper && hadCtrlC && exitCode === signalExitCode("SIGINT"))
        process.once("exit", () => process.kill(process.pid, "SIGINT"));
    },
  };
}
