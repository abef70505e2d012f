import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pollUntil } from "@redlatch/test-servers";
import { cli, folder } from "./bundle.ts";

export interface RunningScript {
  /** The name of its lock, which the script finds in $NAME. */
  readonly name: string;
  readonly pid: number;
  touch(file: string): void;
  /** Waits until it has written a text that matches, and returns that. */
  hears(pattern: RegExp): Promise<string>;
  readonly ended: Promise<{ status: number | string; text: string }>;
}

/** A line of shell that waits until a file is there, for a minute at most. */
export const waitFor = (file: string): string =>
  `for _ in $(seq 600); do [ -e ${file} ] && break; sleep 0.1; done`;

/** Runs a bash script in a folder and a process group of its own. `job` is saved there as ./job. */
export function startScript(script: string, job: string, variables: object): RunningScript {
  const cwd = mkdtempSync(join(folder, "job-"));
  const name = basename(cwd);
  writeFileSync(join(cwd, "job"), `#!/bin/bash\n${job}\n`, { mode: 0o755 });
  const env = {
    PATH: process.env["PATH"],
    CLI: cli,
    NAME: name,
    ...variables,
  };
  const child = spawn("bash", ["--norc", "-c", script], {
    cwd,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  let text = "";
  for (const output of [child.stdout, child.stderr])
    output.on("data", (chunk) => {
      text += chunk;
    });
  return {
    name,
    pid: child.pid!,
    touch: (file: string) => writeFileSync(join(cwd, file), ""),
    hears: (pattern: RegExp) =>
      pollUntil(`${pattern}`, () => pattern.exec(text)?.[0], { timeoutMs: 30_000 }),
    ended: once(child, "close").then(([code, signal]) => ({ status: code ?? signal, text })),
  };
}
