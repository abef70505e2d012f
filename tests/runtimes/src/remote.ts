import { once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { BunNodeOptions } from "@redlatch/bun";
import type { RedlockOptions } from "@redlatch/core";
import { startProgram } from "./run-program.ts";
import type { Runtime } from "./runtimes.ts";

export interface RemoteServer {
  readonly url: unknown;
  readonly options?: BunNodeOptions;
}

/** A Redlock in another process. Commands and subscriptions go to its first node. */
export interface RemoteClient {
  /** Returns the node's properties. `shown` is what a log shows of it. */
  describe(): Promise<Record<string, unknown> & { shown: string }>;
  /** Returns the token. */
  acquire(resource: string, options?: RedlockOptions): Promise<string>;
  release(resource: string): Promise<string>;
  send(...command: string[]): Promise<unknown>;
  /** Sends all commands without waiting for a reply between them. */
  sendAll(commands: readonly string[][]): Promise<unknown[]>;
  subscribe(channel: string): Promise<void>;
  /** Ends the last subscription. */
  unsubscribe(): Promise<void>;
  countMessages(): Promise<number>;
  /** Listens for `nodeFailed` and `nodeRecovered`, which turns off the warnings about failing nodes. */
  recordNodeEvents(): Promise<void>;
  /** Returns the names of the recorded events. */
  listNodeEvents(): Promise<string[]>;
  /** Closes the Redlock and its nodes. */
  close(): Promise<void>;
}

/** A process that many tests can use at once, which saves the CPU time of starting one for each. */
export interface Remote {
  /** The errors of its calls have the property `shown`, too. */
  create(servers: readonly RemoteServer[], options?: RedlockOptions): Promise<RemoteClient>;
  /** Closes its input. Resolves with the exit code or signal, when it has ended by itself or was killed. */
  end(): Promise<unknown>;
  kill(): void;
}

interface Answer {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: object;
}

/** Starts programs/remote.mjs. */
export function startRemote(runtime: Runtime, driver: string): Remote {
  const child = startProgram(runtime, "remote.mjs", driver);
  const ended = once(child, "close").then(([code, signal]) => code ?? signal);
  const crashed = Promise.all([ended, text(child.stderr)]).then(
    ([end, stderr]): Answer => ({ id: 0, error: { message: `ended with ${end}: ${stderr}` } }),
  );
  const waiting = new Map<number, (answer: Answer) => void>();
  let lastId = 0;
  child.stdin.on("error", () => {});
  createInterface({ input: child.stdout }).on("line", (line) => {
    const answer: Answer = JSON.parse(line);
    waiting.get(answer.id)?.(answer);
  });

  async function call(client: number, method: string, args: readonly unknown[]): Promise<unknown> {
    const id = ++lastId;
    const answered = new Promise<Answer>((resolve) => waiting.set(id, resolve));
    child.stdin.write(`${JSON.stringify({ id, client, method, args })}\n`);
    const { value, error } = await Promise.race([answered, crashed]);
    if (error) throw Object.assign(new Error(), error);
    return value;
  }

  return {
    async create(servers, options = {}) {
      const client = ++lastId;
      await call(client, "create", [servers, options]);
      return new Proxy({} as RemoteClient, {
        get: (_, method: string) =>
          method === "then" ? undefined : (...args: unknown[]) => call(client, method, args),
      });
    },
    end() {
      child.stdin.end();
      return ended;
    },
    kill: () => void child.kill("SIGKILL"),
  };
}
