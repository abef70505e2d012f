import { EventEmitter } from "node:events";
import { computeHashSlot } from "@redlatch/connection";
import type { Command, RedisNode } from "@redlatch/core";
import { afterEach, beforeEach, vi } from "vitest";
import { type NodeRedisNodeOptions, nodeRedisNode } from "../src/index.ts";

// The files that import this one run on fake timers.
beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

type Options = Record<string, unknown>;

/** Has the members and events that all of node-redis' clients share, but no server. The test decides what happens. */
class FakeDriver extends EventEmitter {
  isOpen = true;
  /** The arguments of each call of `sendCommand`. */
  readonly calls: unknown[][] = [];
  /** Returns the reply to a command, or throws its error. A replica acknowledges each WAIT. */
  answer = (_command: string[]): unknown => 1;

  async connect(): Promise<void> {
    this.isOpen = true;
  }

  async sendCommand(...args: unknown[]): Promise<unknown> {
    this.calls.push(args);
    return this.answer(args.find(Array.isArray) as string[]);
  }

  withTypeMapping(): void {}

  /** The names of the commands that it was sent. */
  get commandNames(): string[] {
    return this.calls.map((args) => args.find(Array.isArray)?.[0]);
  }

  /** Lets the server answer every command with this error. */
  refuse(message: string): void {
    this.answer = () => Promise.reject(new Error(message));
  }

  /** Holds back the reply to the next command. Returns a function that delivers it. */
  holdReply(): (reply: unknown) => void {
    const { answer } = this;
    let deliver = (_reply: unknown): void => {};
    this.answer = () => {
      this.answer = answer;
      return new Promise((resolve) => (deliver = resolve));
    };
    return (reply) => deliver(reply);
  }
}

export class FakeClient extends FakeDriver {
  isReady = true;
  keepsProcessAlive = true;
  readonly options: Options;
  readonly duplicates: FakeClient[] = [];
  /** Whether its duplicates connect by themselves. Otherwise the test calls their `open`. */
  opensDuplicates = true;
  readonly #listeners = new Map<string, (message: string, channel: string) => void>();

  constructor(options: Options = {}) {
    super();
    this.options = { socket: { host: "127.0.0.1", port: 1 }, ...options };
  }

  duplicate(overrides: Options): FakeClient {
    const duplicate = new FakeClient({ ...this.options, ...overrides });
    Object.assign(duplicate, { isOpen: false, isReady: false });
    this.duplicates.push(duplicate);
    if (this.opensDuplicates) queueMicrotask(() => duplicate.open());
    return duplicate;
  }

  async select(database: number): Promise<unknown> {
    return this.sendCommand(["SELECT", `${database}`]);
  }

  async subscribe(channel: string, listener: () => void): Promise<void> {
    this.#listeners.set(channel, listener);
  }

  async unsubscribe(channel: string, listener: () => void): Promise<void> {
    if (this.#listeners.get(channel) === listener) this.#listeners.delete(channel);
  }

  unref(): void {
    this.keepsProcessAlive = false;
  }

  destroy(): void {
    if (!this.isOpen) throw new Error("The client is closed");
    Object.assign(this, { isOpen: false, isReady: false });
    this.emit("end");
  }

  get channels(): string[] {
    return [...this.#listeners.keys()];
  }

  publish(channel: string): void {
    this.#listeners.get(channel)?.("a message", channel);
  }

  /** Lets the server accept the connection and its greeting. */
  open(): void {
    this.isOpen = true;
    this.emit("connect");
    if (!this.isOpen) return;
    this.isReady = true;
    this.emit("ready");
  }

  /** Loses the connection, or fails to open it. The client stays open, as it would try again. */
  fail(error: Error): void {
    this.isReady = false;
    this.emit("error", error);
  }
}

/** A client whose duplicates connect only when the test calls their `open`. */
export const createSlowClient = (options?: Options): FakeClient =>
  Object.assign(new FakeClient(options), { opensDuplicates: false });

export class FakePool extends FakeDriver {
  /** Returns the client that the pool lends. */
  lend: () => FakeClient | Promise<FakeClient>;

  constructor(client = new FakeClient()) {
    super();
    this.lend = () => client;
  }

  async execute(task: (client: FakeClient) => unknown): Promise<unknown> {
    return task(await this.lend());
  }
}

export class FakeSentinel extends FakeDriver {
  master = new FakeClient();
  readonly replica = new FakeClient();

  getMasterNode(): void {}

  async _execute(isReadonly: boolean, task: (client: FakeClient) => unknown): Promise<unknown> {
    return task(isReadonly ? this.replica : this.master);
  }
}

export class FakeCluster extends FakeDriver {
  readonly masters = [];
  readonly slots: { master: { client: FakeClient } }[];

  /** @param client - That of the master with all slots. Without it, the cluster does not know its slots yet. */
  constructor(client?: FakeClient) {
    super();
    this.slots = client ? Array(16_384).fill({ master: { client } }) : [];
  }

  moveSlot(key: string, client: FakeClient): void {
    this.slots[computeHashSlot(key)] = { master: { client } };
  }
}

/** Makes a node of a client. `own` is the connection that it opens for locks. */
export async function createNode(client = new FakeClient(), options?: NodeRedisNodeOptions) {
  const node = nodeRedisNode(client, options);
  await vi.advanceTimersByTimeAsync(0);
  return { client, node, own: client.duplicates.at(-1) as FakeClient };
}

export const SCRIPT: Command = ["EVAL", "return 1", "1", "a"];

/** Sends `SCRIPT`, and resolves with its reply or error. */
export function sendScript(node: RedisNode, signal = new AbortController().signal) {
  return node.send([...SCRIPT], { key: "a", signal }).catch((error) => error);
}

/** Returns the value of a promise, or "pending" if it needs time or a further event. */
export function peek(promise: Promise<unknown>): Promise<unknown> {
  return Promise.race([promise, vi.advanceTimersByTimeAsync(0).then(() => "pending")]);
}

/** Makes this process look like a Cloudflare Worker with one request, until the end of the test. */
export function imitateWorker(): void {
  vi.stubGlobal(
    "WebSocketPair",
    class {
      0 = { readyState: 1 };
    },
  );
}
