import { type Command, Redlock, type RedlockOptions } from "@redlatch/core";
import type { RedisNode } from "@redlatch/core/internal";
import { type MemoryNode, memoryNode, type VirtualClock } from "@redlatch/testing";
import { onTestFinished } from "vitest";
import {
  type ConnectionEvents,
  KnownServers,
  Supervisor,
} from "../../../../../../packages/connection/src/index.ts";
import { MUTEX_REPAIR } from "../../../../../../packages/core/src/lua/scripts.generated.ts";

/** What a test can see and change of one process. */
export interface Link {
  readonly node: RedisNode;
  readonly commands: Command[];
  /** For how long the commands that put a key back are held up, as by thousands of others. */
  repairMs: number;
  /** If true, no command arrives any more. */
  isDead: boolean;
  /** Closes the connection. */
  cut(): void;
}

/** A memory node behind the adapters' real supervisor, in virtual time. */
export class SupervisedServer {
  readonly memory: MemoryNode;
  readonly #clock: VirtualClock;
  readonly #links: Link[] = [];
  #startMs = -3_600_000;

  constructor(clock: VirtualClock, { name = "server", declaredKeysOnly = false } = {}) {
    this.#clock = clock;
    this.memory = memoryNode({ name, clock, declaredKeysOnly });
  }

  get hasNotice(): boolean {
    return Object.keys(this.memory.dump()).some((key) => key.includes("returning-holders"));
  }

  /** Gives the holders time to reconnect. Scripts see no uptime, so the new server is of age immediately. */
  async restart(options?: Parameters<MemoryNode["restart"]>[0]): Promise<void> {
    await this.#clock.advance(100);
    this.memory.restart(options);
    this.#startMs = this.#clock.monotonicMs();
    for (const link of this.#links) link.cut();
    await this.#clock.advance(50);
  }

  /** Starts a process with a Redlock on this server. */
  start(options?: RedlockOptions): Link & { readonly redlock: Redlock } {
    const link = this.connect();
    return Object.assign(link, { redlock: createRedlock(this.#clock, [link.node], options) });
  }

  connect(): Link {
    const { name } = this.memory;
    let events: ConnectionEvents | undefined;
    const connect = (next: ConnectionEvents) => {
      events = next;
      this.#clock.after(1, () => {
        connection.isReady = true;
        next.onReady();
      });
      const connection = {
        isReady: false,
        send: (command: Command) => this.#send(link, command),
        subscribe: async () => {},
        unsubscribe: async () => {},
        close: () => {},
      };
      return connection;
    };
    const client = {
      name,
      database: undefined,
      hasCredentials: false,
      isOpen: true,
      isReady: false,
      hasSeveralMasters: false,
      isInCluster: false,
      connect,
      send: () => Promise.reject(new Error("there is no connection to fall back on")),
    };
    const supervisor = new Supervisor(client, undefined, new KnownServers(this.#clock));
    const link: Link = {
      node: {
        name,
        ordered: true,
        send: (command, options) => supervisor.send(command, options, name),
        watchServer: supervisor.watchServer,
      },
      commands: [],
      repairMs: 0,
      isDead: false,
      cut: () => events?.onFailure(new Error("Connection is closed.")),
    };
    this.#links.push(link);
    return link;
  }

  async #send(link: Link, command: Command): Promise<unknown> {
    link.commands.push(command);
    const isRepair = command[1] === MUTEX_REPAIR.lua;
    await new Promise<void>((resolve) => this.#clock.after(isRepair ? link.repairMs : 1, resolve));
    if (link.isDead) return new Promise(() => {});
    const reply = await this.memory.send(command);
    if (!`${reply}`.includes("run_id:")) return reply;
    const seconds = Math.floor((this.#clock.monotonicMs() - this.#startMs) / 1_000);
    return `${reply}\nuptime_in_seconds:${seconds}\nsecond_repl_offset:-1\nrdb_last_load_keys_loaded:0\naof_enabled:0`;
  }
}

export function createRedlock(
  clock: VirtualClock,
  nodes: readonly RedisNode[],
  options?: RedlockOptions,
): Redlock {
  const redlock = new Redlock(nodes, { clock, ttlMs: 60_000, ...options });
  onTestFinished(() => clock.runUntil(redlock.close({ graceMs: 0 })).then(() => {}));
  return redlock;
}
