import { EventEmitter } from "node:events";
import type { Command, RedisNode } from "@redlatch/core";
import { afterEach, beforeEach, vi } from "vitest";
import { type IoredisNodeOptions, ioredisNode } from "../src/index.ts";

// The files that import this one run on fake timers.
beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

export type Options = Record<string, unknown>;

export const BEHIND_SENTINEL = { name: "main", sentinels: [{ host: "127.0.0.1", port: 1 }] };

class FakeSocket extends EventEmitter {
  keepsProcessAlive = true;

  unref(): void {
    this.keepsProcessAlive = false;
  }
}

/** Has the members and events of an ioredis client, but no server. The test decides what happens to it. */
export class FakeClient extends EventEmitter {
  status = "ready";
  readonly isCluster: boolean = false;
  readonly options: Options;
  readonly stream = new FakeSocket();
  readonly commands: string[][] = [];
  readonly duplicates: this[] = [];
  /** Its connections to Sentinels. */
  readonly sentinels: FakeClient[] = [];
  /** The addresses of the Sentinels that it has learned of, with the listed ones. */
  knownSentinels: readonly object[] | undefined;
  /** Returns the reply to a command, or throws its error. A replica acknowledges each WAIT. */
  answer = (_command: string[]): unknown => 1;

  constructor(options: Options = {}) {
    super();
    this.options = { host: "127.0.0.1", port: 1, ...options };
    if (options["lazyConnect"]) this.status = "wait";
  }

  get connector() {
    return {
      failoverDetector: { sentinels: this.sentinels.map((client) => ({ client })) },
      sentinelIterator: { sentinels: this.knownSentinels },
    };
  }

  duplicate(...args: unknown[]): this {
    const Class = this.constructor as new (options: Options) => this;
    const duplicate = new Class({ ...this.options, ...(args.at(-1) as Options) });
    this.duplicates.push(duplicate);
    return duplicate;
  }

  async connect(): Promise<void> {
    this.status = "connecting";
  }

  async call(...command: string[]): Promise<unknown> {
    this.commands.push(command);
    return this.answer(command);
  }

  subscribe(channel: string): Promise<unknown> {
    return this.call("subscribe", channel);
  }

  unsubscribe(channel: string): Promise<unknown> {
    return this.call("unsubscribe", channel);
  }

  sendCommand(): void {}

  disconnect(): void {
    this.enter("end");
  }

  /** Goes through these statuses, and emits the event of each. */
  enter(...statuses: string[]): void {
    for (const status of statuses) {
      this.status = status;
      this.emit(status);
    }
  }

  /** Ends like a client that does not reconnect. */
  fail(error: Error): void {
    this.emit("error", error);
    this.enter("end");
  }

  /** Lets the server answer every command with this error. */
  refuse(error: Error): void {
    this.answer = () => Promise.reject(error);
  }
}

export class FakeCluster extends FakeClient {
  override readonly isCluster = true;
  readonly startupNodes = [{ host: "127.0.0.1", port: 1 }];
  readonly slots: string[][] = [];
  readonly masters: FakeClient[] = [];
  readonly replicas: FakeClient[] = [];
  readonly subscriberClient = new FakeClient();
  readonly subscriber = { getInstance: () => this.subscriberClient };

  readonly refreshSlotsCache = vi.fn();

  nodes(role: string): FakeClient[] {
    return role === "master" ? this.masters : [...this.masters, ...this.replicas];
  }

  addMaster(host = "127.0.0.1", port = 1): FakeClient {
    const master = new FakeClient({ host, port });
    this.masters.push(master);
    this.emit("+node", master);
    return master;
  }
}

/** Makes a node. `own` is the connection that it begins to open for locks. */
export function createNode<Client extends FakeClient>(
  client: Client,
  options?: IoredisNodeOptions,
) {
  const node = ioredisNode(client, options);
  return { client, node, own: client.duplicates.at(-1) as Client };
}

/** Makes a node whose connection for locks is ready. That of a Cluster has one master. */
export async function createReadyNode<Client extends FakeClient>(
  client: Client,
  options?: IoredisNodeOptions,
) {
  const created = createNode(client, options);
  await open(created.own);
  return created;
}

export async function open(connection: FakeClient): Promise<void> {
  if (connection instanceof FakeCluster) connection.addMaster();
  connection.enter("connect", "ready");
  await vi.advanceTimersByTimeAsync(0);
}

/** Sends a script, and resolves with its reply or error. */
export function sendScript(node: RedisNode, key = "a"): Promise<unknown> {
  const command: Command = ["EVAL", "return 1", "1", key];
  return node.send(command, { key, signal: new AbortController().signal }).catch((error) => error);
}

/** Returns the value of a promise, or "pending" if it needs time or a further event. */
export function peek(promise: Promise<unknown>): Promise<unknown> {
  return Promise.race([promise, vi.advanceTimersByTimeAsync(0).then(() => "pending")]);
}

export const listNames = ({ commands }: FakeClient) => commands.map(([name]) => name);

/** An error that the server has sent. */
export const replyError = (message: string, fields: object = {}): Error =>
  Object.assign(new Error(message), { name: "ReplyError", ...fields });
