import { type Command, Redlock, type RedlockOptions } from "@redlatch/core";
import { type MemoryNode, memoryNode, type VirtualClock, virtualClock } from "@redlatch/testing";
import { upstashNode } from "@redlatch/upstash";
import { Redis } from "@upstash/redis";
import { onTestFinished, vi } from "vitest";
import { storeNodeList } from "../stored-node-list.ts";

/** Cloudflare lets this many requests wait for an answer, and queues the others. */
const CONNECTIONS = 6;

/** An Upstash database that knows no script at first. */
export interface Database {
  readonly memory: MemoryNode;
  roundTripMs: number;
  /** A mute one executes commands but never answers, as if each request ended before the reply. */
  state: "up" | "hangs" | "refuses" | "mute";
}

/**
 * Poses as workerd, with the real Upstash adapter on a virtual clock. A request that is cancelled while it waits for a
 * connection never reaches its database. One that has a connection does.
 */
export class WorkerSetup {
  readonly clock: VirtualClock = virtualClock();
  readonly databases: readonly Database[];
  /** The bodies of all requests so far. */
  readonly requests: string[] = [];
  /** The causes of all `nodeFailed` events so far, each after the name of its node. */
  readonly failures: string[] = [];
  openConnections = 0;
  readonly #queue: (() => void)[] = [];

  constructor(roundTripsMs: readonly number[]) {
    this.databases = roundTripsMs.map((roundTripMs) => ({
      memory: memoryNode({ clock: this.clock }),
      roundTripMs,
      state: "up",
    }));
    storeNodeList(
      this.databases.map(({ memory }) => memory),
      roundTripsMs.map((_, index) => `db-${index}.test`),
    );
    vi.stubGlobal("WebSocketPair", class {});
    vi.stubGlobal("fetch", (url: string, init: RequestInit) => this.#fetch(url, init));
    onTestFinished(() => void vi.unstubAllGlobals());
  }

  redlock(options: RedlockOptions = {}): Redlock {
    const nodes = this.databases.map((_, index) =>
      upstashNode(new Redis({ url: `https://db-${index}.test`, token: "token" })),
    );
    const redlock = new Redlock(nodes, { clock: this.clock, ...options });
    redlock.on("nodeFailed", ({ node, cause }) => this.failures.push(`${node}: ${cause.message}`));
    return redlock;
  }

  database(index: number): Database {
    return this.databases[index] as Database;
  }

  run<Value>(promise: Promise<Value>): Promise<Value> {
    return this.clock.runUntil(promise, 120_000);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.after(ms, resolve));
  }

  async #fetch(url: string, { body, signal }: RequestInit): Promise<unknown> {
    this.requests.push(String(body));
    const aborted = new Promise<never>((_, reject) => {
      signal?.addEventListener("abort", () => reject(new Error("The operation was aborted")));
    });
    const connected = this.#connect();
    try {
      await Promise.race([connected, aborted]);
      return await Promise.race([this.#answer(url, String(body)), aborted]);
    } finally {
      connected.then(() => this.#disconnect());
    }
  }

  async #connect(): Promise<void> {
    if (this.openConnections < CONNECTIONS) this.openConnections++;
    else await new Promise<void>((resolve) => this.#queue.push(resolve));
  }

  #disconnect(): void {
    const next = this.#queue.shift();
    if (next) next();
    else this.openConnections--;
  }

  async #answer(url: string, body: string): Promise<unknown> {
    const { memory, roundTripMs, state } = this.database(Number(/db-(\d)/.exec(url)?.[1]));
    if (state === "hangs") return new Promise(() => {});
    await this.sleep(roundTripMs / 2);
    if (state === "refuses") throw new Error("Network connection lost.");
    const execute = (command: Command): Promise<unknown> =>
      memory.send(command).then(
        (result) => ({ result }),
        ({ message }) => ({ error: message }),
      );
    const answer = url.endsWith("/pipeline")
      ? await Promise.all(JSON.parse(body).map(execute))
      : await execute(JSON.parse(body));
    if (state === "mute") return new Promise(() => {});
    await this.sleep(roundTripMs / 2);
    const text = async () => JSON.stringify(answer);
    return { ok: true, status: 200, headers: new Headers(), text };
  }
}
