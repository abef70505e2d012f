import { once } from "node:events";
import { createConnection, createServer, type Server, type Socket } from "node:net";
import { freePort } from "./free-port.ts";
import { ProxyConnection, type ProxyFaults } from "./proxy-connection.ts";

export interface ProxyTarget {
  readonly host: string;
  readonly port: number;
}

export interface DelayOptions {
  /** Which direction is delayed. @defaultValue "replies" */
  readonly of?: "requests" | "replies";
}

/** A TCP proxy on 127.0.0.1 that simulates faults of the network between a driver and its server. */
export interface TcpProxy extends AsyncDisposable {
  readonly host: "127.0.0.1";
  readonly port: number;
  readonly url: string;
  /** The number of open connections of drivers. */
  readonly connections: number;
  /** Delivers each byte `ms` milliseconds late and in order. */
  delay(ms: number, options?: DelayOptions): void;
  /**
   * Limits the rate of each connection in each direction. A piece of data is delivered whole, when its last byte would
   * arrive.
   */
  throttle(bytesPerSecond: number): void;
  /** Resets all connections. New ones are accepted. */
  cut(): void;
  /** Resets each open connection when its driver next sends data, like a NAT that has forgotten it. New ones work. */
  forget(): void;
  /**
   * `count` times: forwards the request, drops the reply and cuts the connection. So the server has executed the
   * command, and the driver cannot know. Replies to a driver's greeting count too, so let the driver connect first.
   */
  dropReplies(count: number): void;
  /** Keeps connections open and accepts new ones, but forwards nothing until heal(). */
  halfOpen(): void;
  /** Closes the port and all connections. New ones are refused. */
  refuse(): Promise<void>;
  /** Undoes refuse(). */
  listen(): Promise<void>;
  /** Ends all faults and delivers the data that was held back. */
  heal(): Promise<void>;
  stop(): Promise<void>;
}

/** Starts a proxy in front of a server. */
export async function tcpProxy(target: ProxyTarget): Promise<TcpProxy> {
  const proxy = new FaultProxy(target, await freePort());
  await proxy.listen();
  return proxy;
}

class FaultProxy implements TcpProxy {
  readonly host = "127.0.0.1" as const;
  readonly port: number;
  readonly #target: ProxyTarget;
  readonly #faults: ProxyFaults = {
    requestDelayMs: 0,
    replyDelayMs: 0,
    bytesPerSecond: Infinity,
    repliesToDrop: 0,
    halfOpen: false,
  };
  readonly #connections = new Set<ProxyConnection>();
  #listener: Server | undefined;

  constructor(target: ProxyTarget, port: number) {
    this.#target = target;
    this.port = port;
  }

  get url(): string {
    return `redis://${this.host}:${this.port}`;
  }

  get connections(): number {
    return this.#connections.size;
  }

  delay(ms: number, { of = "replies" }: DelayOptions = {}): void {
    if (of === "requests") this.#faults.requestDelayMs = ms;
    else this.#faults.replyDelayMs = ms;
  }

  throttle(bytesPerSecond: number): void {
    this.#faults.bytesPerSecond = bytesPerSecond;
  }

  cut(): void {
    for (const connection of this.#connections) connection.cut();
  }

  forget(): void {
    for (const connection of this.#connections) connection.forget();
  }

  dropReplies(count: number): void {
    this.#faults.repliesToDrop = count;
  }

  halfOpen(): void {
    this.#faults.halfOpen = true;
    for (const connection of this.#connections) connection.pause();
  }

  async refuse(): Promise<void> {
    const listener = this.#listener;
    this.#listener = undefined;
    const closed = listener && once(listener, "close");
    listener?.close();
    this.cut();
    await closed;
  }

  async listen(): Promise<void> {
    if (this.#listener) return;
    this.#listener = createServer({ noDelay: true }, (client) => this.#accept(client));
    await once(this.#listener.listen(this.port, this.host), "listening");
  }

  async heal(): Promise<void> {
    this.#faults.requestDelayMs = 0;
    this.#faults.replyDelayMs = 0;
    this.#faults.bytesPerSecond = Infinity;
    this.#faults.repliesToDrop = 0;
    this.#faults.halfOpen = false;
    for (const connection of this.#connections) connection.resume();
    await this.listen();
  }

  async stop(): Promise<void> {
    await this.refuse();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #accept(client: Socket): void {
    const { host, port } = this.#target;
    const server = createConnection({ host, port, noDelay: true });
    const connection = new ProxyConnection(client, server, this.#faults);
    this.#connections.add(connection);
    client.once("close", () => this.#connections.delete(connection));
    if (this.#faults.halfOpen) connection.pause();
  }
}
