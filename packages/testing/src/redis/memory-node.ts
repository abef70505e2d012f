import type { RedisNode, SendOptions } from "@redlatch/core";
import { checkRuntime } from "@redlatch/core/internal";
import { systemWallClock, type WallClock } from "../clock/wall-clock.ts";
import { fromByteString, toByteString } from "./bytes.ts";
import { dumpKeyspace, type MemoryNodeDump } from "./dump.ts";
import type { Entry } from "./keyspace.ts";
import { type Reply, StatusReply } from "./reply.ts";
import { Server } from "./server.ts";
import { type MessageListener, Subscribers } from "./subscribers.ts";

/** Options of {@link memoryNode}. */
export interface MemoryNodeOptions {
  /**
   * The name of the node in votes, events and errors.
   * @defaultValue `memory-1`, `memory-2` and so on, unique in the process
   */
  readonly name?: string | undefined;
  /**
   * The clock by which keys expire, such as a {@link virtualClock}.
   * @defaultValue The machine's clock. It is read at each command, so that fake timers work
   */
  readonly clock?: WallClock | undefined;
  /**
   * Whether a script fails if it uses a key that is not in its `KEYS`. A single Redis allows that, but a Cluster or a
   * proxy may have the key on another server. Not even `redis.pcall` catches the error.
   * @defaultValue `false`
   */
  readonly declaredKeysOnly?: boolean | undefined;
}

/** What is left after {@link MemoryNode.restart}: nothing, or all keys, as with an append-only file. */
export type Persistence = "none" | "all";

/** A copy of a node's keys, made by {@link MemoryNode.snapshot}. */
export interface MemoryNodeSnapshot {
  readonly entries: ReadonlyMap<string, Entry>;
}

/** A reply as drivers return it. A script may return an array that contains an Error. */
export type NodeReply = number | string | null | Error | NodeReply[];

interface HeldBack {
  run(): void;
  fail(error: Error): void;
}

/** A Redis inside the process. See {@link memoryNode}. */
export class MemoryNode implements RedisNode {
  readonly name: string;
  readonly atMostOnce: boolean = true;
  readonly #clock: WallClock;
  readonly #subscribers: Subscribers = new Subscribers();
  readonly #server: Server;
  #state: "up" | "hung" | "down" = "up";
  #heldBack: HeldBack[] = [];

  /**
   * @param published - Called at once for each PUBLISH, and returns the number of subscribers. For simulators, which
   * deliver messages later.
   * @param options - See {@link MemoryNodeOptions.declaredKeysOnly}.
   */
  constructor(
    name: string,
    clock: WallClock,
    published: (channel: string) => number | void = () => 0,
    options: Pick<MemoryNodeOptions, "declaredKeysOnly"> = {},
  ) {
    this.name = name;
    this.#clock = clock;
    const publish = (channel: string, message: string): number => {
      const others = published(fromByteString(channel)) ?? 0;
      return others + this.#subscribers.publish(fromByteString(channel), fromByteString(message));
    };
    this.#server = new Server(toByteString(name), publish, options.declaredKeysOnly ?? false);
  }

  /** Whether the node answers, holds commands back or refuses connections. */
  get state(): "up" | "hung" | "down" {
    return this.#state;
  }

  /** The number of subscriptions to all channels. */
  get subscriptions(): number {
    return this.#subscribers.size;
  }

  /**
   * Executes a command at once, and answers in a microtask without timers. While the node hangs, the promise is
   * pending. `options` is ignored, because a command that was sent is executed even if its sender has given up.
   *
   * @throws Rejects with the error reply, such as `WRONGTYPE …`, or with ECONNREFUSED while the node is killed.
   */
  send(command: readonly string[], _options?: SendOptions): Promise<NodeReply> {
    return this.#request(() => this.execute(command));
  }

  /**
   * Executes a command synchronously. For simulators.
   *
   * @throws The error reply. An Error while the node hangs or is killed.
   */
  execute(command: readonly string[]): NodeReply {
    if (this.#state !== "up") {
      throw this.#state === "down" ? this.#refused() : new Error(`${this.name} hangs`);
    }
    return toNodeReply(this.#server.execute(encode(command), this.#clock.wallMs()));
  }

  /**
   * Calls `listener` for each message on `channel`, in a microtask after PUBLISH, until the returned function is
   * called. A subscription continues after a restart, as with a driver that subscribes again.
   */
  subscribe(channel: string, listener: MessageListener): Promise<() => Promise<void>> {
    return this.#request(() => {
      const unsubscribe = this.#subscribers.add(channel, listener);
      return async () => unsubscribe();
    });
  }

  /** Holds back all commands, like SIGSTOP. Their promises are pending. */
  hang(): void {
    if (this.#state === "up") this.#state = "hung";
  }

  /** Ends {@link hang}. Executes the commands that were held back, in order. */
  resume(): void {
    if (this.#state !== "hung") return;
    this.#state = "up";
    for (const request of this.#takeHeldBack()) request.run();
  }

  /** Ends the node. Commands that were held back are lost, and later ones are refused until {@link restart}. */
  kill(): void {
    this.#state = "down";
    const error = withCode(`read ECONNRESET ${this.name}`, "ECONNRESET");
    for (const request of this.#takeHeldBack()) request.fail(error);
  }

  /**
   * Starts the node again, and kills it first if it is running. The script cache is empty afterwards.
   *
   * @param options - `persistence`: "none" (the default) loses all keys, and "all" keeps them.
   */
  restart({ persistence = "none" }: { readonly persistence?: Persistence } = {}): void {
    this.kill();
    if (persistence === "none") this.flush();
    this.flushScripts();
    this.#server.start();
    this.#state = "up";
  }

  /**
   * Lets a replica take over behind the same address, and then this node again. It has not restarted, but its keys are
   * now those of the replica.
   *
   * @param replica - The keys that the replica had when it took over, from {@link snapshot}.
   */
  failOver(replica: MemoryNodeSnapshot): void {
    this.restoreSnapshot(replica);
    this.#server.promote();
  }

  /** Deletes all keys, even while the node hangs or is killed. */
  flush(): void {
    this.#server.keyspace.clear();
  }

  /** Empties the script cache. The next EVALSHA is answered with NOSCRIPT. */
  flushScripts(): void {
    this.#server.scripts.clear();
  }

  /** Returns the keys with their values and remaining milliseconds, even while the node hangs or is killed. */
  dump(): MemoryNodeDump {
    this.#server.keyspace.nowMs = Math.floor(this.#clock.wallMs());
    return dumpKeyspace(this.#server.keyspace);
  }

  /**
   * Returns the value and expiry of a key after the last command. For simulators, as it does not count as a command.
   */
  peek(key: string): Readonly<Entry> | undefined {
    return this.#server.keyspace.find(key);
  }

  /** Copies the keys, to go back to them later. This simulates a crash that loses the last second, for example. */
  snapshot(): MemoryNodeSnapshot {
    return { entries: this.#server.keyspace.copyEntries() };
  }

  /** Replaces all keys by those of a snapshot. Their expiry times are absolute, so some may have expired. */
  restoreSnapshot(snapshot: MemoryNodeSnapshot): void {
    this.#server.keyspace.replaceEntries(snapshot.entries);
  }

  #request<T>(answer: () => T): Promise<T> {
    if (this.#state === "down") return Promise.reject(this.#refused());
    return new Promise((resolve, reject) => {
      const run = () => {
        try {
          resolve(answer());
        } catch (error) {
          reject(error);
        }
      };
      if (this.#state === "up") run();
      else this.#heldBack.push({ run, fail: reject });
    });
  }

  #takeHeldBack(): HeldBack[] {
    const heldBack = this.#heldBack;
    this.#heldBack = [];
    return heldBack;
  }

  #refused(): Error {
    return withCode(`connect ECONNREFUSED ${this.name}`, "ECONNREFUSED");
  }
}

/** The count is global, because a process may have several copies of this package. */
const UNNAMED = Symbol.for("redlatch.testing.unnamed");

function createName(): string {
  const count = (Reflect.get(globalThis, UNNAMED) ?? 0) + 1;
  Reflect.set(globalThis, UNNAMED, count);
  return `memory-${count}`;
}

/**
 * Creates a Redis 7 inside the process, for tests, simulations and demos. It has the commands and scripts that the core
 * sends, and the usual ones for strings, hashes, sorted sets, expiry and channels. If a script uses a part of Lua that
 * it does not support, the error names that part.
 *
 * It shares nothing with other nodes or processes, and its data is lost when the process ends. It also lacks the
 * default checks: there is no pause after `restart` or `failOver`, and holders do not put their keys back.
 *
 * @example
 * ```ts
 * import { Redlock } from "@redlatch/core";
 * import { memoryNode } from "@redlatch/testing";
 *
 * const nodes = [memoryNode(), memoryNode(), memoryNode()];
 * const redlock = new Redlock(nodes);
 * nodes[0]?.hang();
 * await redlock.using("invoice:42", async () => console.log(nodes[1]?.dump()));
 * ```
 */
export function memoryNode(options: MemoryNodeOptions = {}): MemoryNode {
  checkRuntime();
  const { name = createName(), clock = systemWallClock } = options;
  if (typeof name !== "string" || !name) {
    throw new TypeError(`a node's name must be a non-empty string, got ${String(name)}`);
  }
  return new MemoryNode(name, clock, undefined, options);
}

function encode(command: readonly string[]): readonly string[] {
  if (command.length === 0) throw new TypeError("a command needs a name, got []");
  let isEncoded = true;
  for (let index = 0; index < command.length; index++) {
    const word = command[index]!;
    if (typeof word !== "string") {
      throw new TypeError(
        `a command's words must be strings, got ${String(word)} in ${command[0]}`,
      );
    }
    isEncoded &&= toByteString(word) === word;
  }
  return isEncoded ? command : command.map(toByteString);
}

function toNodeReply(reply: Reply): NodeReply {
  if (typeof reply === "string") return fromByteString(reply);
  if (reply instanceof StatusReply) return fromByteString(reply.text);
  return Array.isArray(reply) ? reply.map(toNodeReply) : reply;
}

function withCode(message: string, code: string): Error {
  return Object.assign(new Error(message), { code });
}
