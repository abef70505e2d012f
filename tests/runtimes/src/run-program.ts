import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { consumer } from "./folders.ts";
import type { Runtime } from "./runtimes.ts";

/** The result of a case or scenario. */
export interface Result {
  readonly name: string;
  readonly tookMs: number;
  /** The error, if it failed. */
  readonly fault?: string;
}

/** The output of a program. */
export interface Said {
  readonly versions: Record<string, string>;
  readonly results: readonly Result[];
}

/** Kills a hung program before its test times out, so that the error shows the program's output. */
const WITHIN_MS = 480_000;

/** Starts a program in the test project. */
export function startProgram(
  { program, args, env: variables }: Runtime,
  ...more: readonly string[]
): ChildProcessWithoutNullStreams {
  const env = {
    ...process.env,
    NO_COLOR: "1",
    DENO_NO_UPDATE_CHECK: "1",
    DENO_DIR: join(consumer, ".deno"),
    ...variables,
  };
  const options = { cwd: consumer, env, timeout: WITHIN_MS, killSignal: "SIGKILL" } as const;
  return spawn(program, [...args, ...more], options);
}

/**
 * Runs a program in the test project and returns its output. If it fails, throws an error with everything that it
 * printed.
 */
export async function runProgram(runtime: Runtime, ...more: readonly string[]): Promise<string> {
  const child = startProgram(runtime, ...more);
  child.stdin.end();
  const [stdout, stderr, [code, signal]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close"),
  ]);
  if (code === 0) return stdout;
  const program = `${runtime.name} ${more[0]}`;
  throw new Error(`${program} ended with ${code ?? signal}:\n${stdout}\n${stderr}`);
}
