import type { Command, RedisNode } from "@redlatch/core";
import { type MemoryNode, memoryNode } from "@redlatch/testing";
import { onTestFinished, vi } from "vitest";

// The replacements take no clock, so these servers run on fake timers.

export function useFakeTimers(): void {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
}

export const sleep = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

/** Runs the fake timers until the promise settles. */
export async function run<Value>(promise: Promise<Value>): Promise<Value> {
  let isSettled = false;
  Promise.allSettled([promise]).then(() => {
    isSettled = true;
  });
  for (let step = 0; step < 100_000; step++) {
    await new Promise(setImmediate);
    if (isSettled) return promise;
    vi.advanceTimersToNextTimer();
  }
  throw new Error("the promise never settles");
}

/** What happens to a command on its way. */
export type Route = (execute: () => Promise<unknown>) => Promise<unknown>;

export const lose: Route = () => new Promise(() => {});

/** A server that is a millisecond away. It is a node for the core, and a client for the replacements. */
export class Server implements RedisNode {
  readonly name: string;
  readonly memory: MemoryNode = memoryNode({ clock: { wallMs: () => Date.now() } });
  readonly ordered = true;
  /** How many scripts it was sent. One that had to be repeated with its text counts once. */
  scripts = 0;
  route: Route | undefined;

  constructor(name: string) {
    this.name = name;
  }

  /** All keys except the list of nodes and a leader's term, which do not have to be on every node. */
  get keys(): string[] {
    const keys = Object.keys(this.memory.dump());
    return keys.filter((key) => !/^(node-list|term-0lqh):/.test(key)).sort();
  }

  async send(command: Command): Promise<unknown> {
    if (command[0].startsWith("EVAL")) this.scripts++;
    const execute = () => sleep(1).then(() => this.memory.send(command));
    try {
      return await (this.route?.(execute) ?? execute());
    } catch (error) {
      if (String(error).includes("NOSCRIPT")) this.scripts--;
      throw error;
    }
  }

  eval(...args: unknown[]): Promise<unknown> {
    return this.#call("EVAL", args);
  }

  evalsha(...args: unknown[]): Promise<unknown> {
    return this.#call("EVALSHA", args);
  }

  #call(name: string, args: unknown[]): Promise<unknown> {
    const callback = args.find((arg) => typeof arg === "function");
    const words = args.flat().filter((arg) => arg !== callback);
    const reply = this.send([name, ...words.map(String)]);
    if (!callback) return reply;
    return reply.then(
      (value) => callback(null, value),
      (error) => callback(error),
    );
  }
}

export const createServers = (count: number): [Server, ...Server[]] =>
  Array.from({ length: count }, (_, index) => new Server(`node-${index + 1}`)) as [Server];
