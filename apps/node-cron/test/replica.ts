import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { pollUntil } from "@redlatch/test-servers";

/** What `pnpm start` runs; see apps/build.ts. */
const MAIN = fileURLToPath(new URL("../dist/main.js", import.meta.url));

type Environment = Readonly<Record<string, string>>;

/** A module that puts this machine's clock forward for one process. */
const skewed = (skewMs: number) =>
  `data:text/javascript,${encodeURIComponent(`
    const { now } = Date;
    globalThis.Date = class extends Date {
      constructor(...given) {
        super(...(given.length > 0 ? given : [now() + ${skewMs}]));
      }
      static now() {
        return now() + ${skewMs};
      }
    };`)}`;

function start(env: Environment, skewMs = 0): ChildProcessByStdio<null, Readable, Readable> {
  return spawn(process.execPath, ["--import", skewed(skewMs), MAIN], {
    stdio: ["ignore", "pipe", "pipe"],
    // Not the vitest worker's own settings, which change how a plain Node process behaves.
    env: { ...process.env, NODE_OPTIONS: "", ...env },
    timeout: 60_000,
    killSignal: "SIGKILL",
  });
}

/** Runs the program and gives how it ended. */
export async function runToEnd(env: Environment): Promise<{ code: unknown; stderr: string }> {
  const child = start(env);
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
  return { code, stderr };
}

/** The program in a process of its own. */
export class Replica {
  readonly name: string;
  readonly #child: ReturnType<typeof start>;
  readonly #events: string[] = [];
  readonly #ended: Promise<unknown[]>;

  constructor(name: string, env: Environment, skewMs?: number) {
    this.name = name;
    this.#child = start({ ...env, REPLICA: name }, skewMs);
    this.#child.stderr.pipe(process.stderr);
    this.#ended = once(this.#child, "close");
    createInterface({ input: this.#child.stdout }).on("line", (line) => {
      this.#events.push(JSON.parse(line).event);
    });
  }

  async said(event: string): Promise<void> {
    const told = () => this.#events.includes(event);
    await pollUntil(`${this.name} says ${event}`, told, { timeoutMs: 30_000, intervalMs: 20 });
  }

  countEvents(event: string): number {
    return this.#events.filter((logged) => logged === event).length;
  }

  async closeLog(): Promise<void> {
    const { stdout, stderr } = this.#child;
    await Promise.all([stdout, stderr].map((output) => once(output.destroy(), "close")));
  }

  /** Sends a signal and gives the exit code; null where the signal ended the process. */
  async end(signal: NodeJS.Signals): Promise<unknown> {
    this.#child.kill(signal);
    const [code] = await this.#ended;
    return code;
  }
}
