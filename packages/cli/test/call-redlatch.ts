import { run } from "../src/program.ts";
import type { Environment } from "../src/terminal/terminal.ts";
import { captureTerminal } from "./capture.ts";

export interface RedlatchCall {
  /** What it has written so far, to both outputs. */
  text(): string;
  /** The same for standard output alone. */
  stdout(): string;
  readonly ended: Promise<{ code: number; text: string }>;
}

/** Runs a command line in this process, which is much cheaper than a new one. Only for calls that start no job. */
export function callRedlatch(
  line: string,
  environment: Environment,
  interrupted?: AbortSignal,
): RedlatchCall {
  const terminal = captureTerminal(undefined, interrupted, environment);
  const { text } = terminal;
  const ended = run(line.split(" "), terminal).then((code) => ({ code, text: text() }));
  return { text, stdout: () => terminal.out.text, ended };
}
