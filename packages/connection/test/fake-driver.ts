import type { Command } from "@redlatch/core";
import type { Connection, ConnectionEvents, KnownMaster, UserClient } from "../src/index.ts";

/** A reply that does not come. */
export const never = (): Promise<never> => new Promise(() => {});

/** A reply that comes after `ms`. */
export const delay = (ms: number, reply: unknown = 1) => {
  return () => new Promise((resolve) => setTimeout(resolve, ms, reply));
};

export class FakeServer implements KnownMaster {
  readonly address = undefined;
  readonly readEndMs = () => Infinity;
  /** How long it takes to accept or refuse a connection. It may be Infinity. */
  handshakeMs = 0;
  /** The error with which it refuses new connections. */
  refusal: Error | undefined;
  /** A value, an error, or a function that returns one, by the name of the command. Other commands get 1. */
  replies: Record<string, unknown>;
  readonly commands: Command[] = [];
  #resumed: Promise<void> | undefined;

  constructor(replies: Record<string, unknown> = {}) {
    this.replies = replies;
  }

  /** The names of the commands that it has received. */
  get names(): string[] {
    return this.commands.map(([name]) => name);
  }

  /** Holds back all replies until the returned function is called. It still accepts connections. */
  hang(): () => void {
    const { promise, resolve: resume } = Promise.withResolvers<void>();
    this.#resumed = promise;
    return resume;
  }

  async send(command: Command): Promise<unknown> {
    this.commands.push(command);
    const planned = this.replies[command[0]] ?? 1;
    await this.#resumed;
    const reply = await (typeof planned === "function" ? planned(command) : planned);
    if (reply instanceof Error) throw reply;
    return reply;
  }
}

export class FakeConnection implements Connection {
  isReady = false;
  notReady: string | undefined;
  findMaster?: (key: string) => KnownMaster | undefined;
  findAddress?: (key: string) => string | undefined;
  closeCount = 0;
  readonly startedMs = performance.now();
  readonly sent: { command: Command; key: string }[] = [];
  readonly #server: FakeServer;
  readonly #events: ConnectionEvents;
  readonly #unanswered = new Set<(error: Error) => void>();
  #handshake: ReturnType<typeof setTimeout> | undefined;

  constructor(server: FakeServer, events: ConnectionEvents) {
    this.#server = server;
    this.#events = events;
    const { handshakeMs, refusal } = server;
    const endHandshake = () => {
      if (this.closeCount > 0) return;
      if (refusal) this.lose(refusal);
      else this.accept();
    };
    if (handshakeMs === 0) queueMicrotask(endHandshake);
    else if (handshakeMs < Infinity) this.#handshake = setTimeout(endHandshake, handshakeMs);
  }

  /** The name and the key or channel of each command that was sent, such as "EVALSHA a". */
  get log(): string[] {
    return this.sent.map(({ command, key }) => `${command[0]} ${key}`);
  }

  accept(): void {
    this.isReady = true;
    this.#events.onReady();
  }

  lose(cause: unknown = new Error("the server has hung up")): void {
    this.isReady = false;
    this.#events.onFailure(cause);
  }

  loseServer(): void {
    this.#events.onServerLost?.();
  }

  publish(channel: string): void {
    this.#events.onMessage(channel);
  }

  send(command: Command, key: string): Promise<unknown> {
    this.sent.push({ command, key });
    return new Promise((resolve, reject) => {
      if (!this.isReady) throw new Error("Connection is closed.");
      this.#unanswered.add(reject);
      this.#server.send(command).then(resolve, reject);
    });
  }

  subscribe(channel: string): Promise<unknown> {
    return this.send(["SUBSCRIBE", channel], channel);
  }

  unsubscribe(channel: string): Promise<unknown> {
    return this.send(["UNSUBSCRIBE", channel], channel);
  }

  close(): void {
    this.closeCount++;
    this.isReady = false;
    clearTimeout(this.#handshake);
    for (const reject of this.#unanswered) reject(new Error("Connection is closed."));
  }
}

/** Creates a user's client that is connected, and that lists the connections which are opened beside it. */
export function createClient(options: Partial<UserClient> = {}) {
  const client = {
    name: "cache:7000",
    database: 0 as number | undefined,
    hasCredentials: true,
    hasSeveralMasters: false,
    isInCluster: false,
    isOpen: true,
    isReady: true,
    /** Where the address leads now. A connection stays with the server at which it began. */
    server: new FakeServer(),
    /** Receives what is sent over the user's own connection. */
    shared: new FakeServer(),
    connections: [] as FakeConnection[],
    send: (command: Command): Promise<unknown> => client.shared.send(command),
    connect(events: ConnectionEvents): FakeConnection {
      const connection = new FakeConnection(client.server, events);
      client.connections.push(connection);
      return connection;
    },
  };
  Object.assign(client, options);
  return client;
}
