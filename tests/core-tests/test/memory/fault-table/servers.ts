import type { Command, RedisNode } from "@redlatch/core";
import { type MemoryNode, memoryNode, type VirtualClock } from "@redlatch/testing";
import {
  type Connection,
  type ConnectionEvents,
  KnownServers,
  Supervisor,
} from "../../../../../packages/connection/src/index.ts";
import { markConnectionLost } from "../../../../../packages/core/src/base/error-kinds.ts";

const HOUR_MS = 3_600_000;

/** A memory node behind connections that can be slow or lost. */
export class Server {
  readonly memory: MemoryNode;
  readonly clock: VirtualClock;
  /** How long a command takes to arrive, and so does its reply. */
  latencyMs = 1;
  readonly sockets = new Set<Socket>();
  #startMs = -HOUR_MS;
  #hasLoadedAof = false;

  constructor(name: string, clock: VirtualClock) {
    this.memory = memoryNode({ name, clock, declaredKeysOnly: true });
    this.clock = clock;
  }

  /** Creates a node as the adapters do, with the real supervisor and its server check. */
  createNode(): RedisNode {
    const { name } = this.memory;
    const client = {
      name,
      database: undefined,
      hasCredentials: true,
      hasSeveralMasters: false,
      isInCluster: false,
      isOpen: true,
      isReady: false,
      send: () => Promise.reject(new Error("there is no connection to fall back on")),
      connect: (events: ConnectionEvents) => new Socket(this, events),
    };
    const supervisor = new Supervisor(client, undefined, new KnownServers(this.clock));
    return {
      name,
      atMostOnce: true,
      get ordered() {
        return supervisor.isOrdered;
      },
      get notReady() {
        return supervisor.notReady;
      },
      send: (command, options) => supervisor.send(command, options, name),
      watchServer: supervisor.watchServer,
    } as RedisNode;
  }

  stall(ms: number): void {
    this.memory.hang();
    this.clock.after(ms, () => this.memory.resume(), true);
  }

  dropConnections(): void {
    for (const socket of this.sockets) socket.drop();
  }

  /** The open connections die without a sign, and new ones work. */
  silenceConnections(): void {
    for (const socket of this.sockets) socket.isDead = true;
  }

  restart({ downMs, keepsData }: { downMs: number; keepsData: boolean }): void {
    this.memory.kill();
    this.dropConnections();
    this.clock.after(downMs, () => {
      this.memory.restart({ persistence: keepsData ? "all" : "none" });
      this.#startMs = this.clock.now;
      this.#hasLoadedAof = keepsData;
    });
  }

  /** Runs a command. Adds the fields of INFO that a memory node lacks to the reply of a reading. */
  async execute(command: Command): Promise<unknown> {
    const reply = await this.memory.send(command);
    if (typeof reply !== "string" || !reply.startsWith("# Server")) return reply;
    return [
      reply,
      `uptime_in_seconds:${Math.floor((this.clock.now - this.#startMs) / 1_000)}`,
      "second_repl_offset:-1",
      "rdb_last_load_keys_loaded:0",
      "aof_enabled:1",
      `aof_base_size:${this.#hasLoadedAof ? 88 : 0}`,
      "aof_last_rewrite_time_sec:-1",
    ].join("\r\n");
  }
}

const createLossError = () => markConnectionLost(new Error("Connection is closed."));

class Socket implements Connection {
  isDead = false;
  readonly #server: Server;
  readonly #events: ConnectionEvents;
  readonly #unanswered = new Set<(error: Error) => void>();
  #state: "opening" | "open" | "closed" = "opening";
  /** When the last message in each direction arrives. No later one overtakes it. */
  readonly #arrivalsMs = { command: 0, reply: 0 };

  constructor(server: Server, events: ConnectionEvents) {
    this.#server = server;
    this.#events = events;
    this.send(["PING"]).then(
      () => {
        this.#state = "open";
        server.sockets.add(this);
        events.onReady();
      },
      (error) => this.#state !== "closed" && events.onFailure(error),
    );
  }

  get isReady(): boolean {
    return this.#state === "open";
  }

  send(command: Command): Promise<unknown> {
    if (this.#state === "closed") return Promise.reject(createLossError());
    const { promise, resolve, reject } = Promise.withResolvers();
    this.#unanswered.add(reject);
    this.#deliver("command", () =>
      this.#server.execute(command).then(
        (reply) => this.#deliver("reply", () => resolve(reply)),
        (error) => this.#deliver("reply", () => reject(error)),
      ),
    );
    return promise.finally(() => this.#unanswered.delete(reject));
  }

  async subscribe(): Promise<void> {}

  async unsubscribe(): Promise<void> {}

  close(): void {
    this.#state = "closed";
    this.#server.sockets.delete(this);
    for (const reject of this.#unanswered) reject(createLossError());
  }

  drop(): void {
    this.close();
    this.#events.onFailure(createLossError());
  }

  #deliver(message: "command" | "reply", onArrival: () => void): void {
    const { clock, latencyMs } = this.#server;
    this.#arrivalsMs[message] = Math.max(clock.now + latencyMs, this.#arrivalsMs[message]);
    clock.after(this.#arrivalsMs[message] - clock.now, () => {
      if (this.#state !== "closed" && !this.isDead) onArrival();
    });
  }
}
