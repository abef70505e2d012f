import { formatValue } from "../runtime/format-value.ts";
import { describeNotANode } from "./not-a-node.ts";
import { checkOption, POSITIVE_MS } from "./validate.ts";

/** A Redis command: its name and arguments as strings. Each call gets a new array. */
export type Command = [name: string, ...args: string[]];

/** What a driver receives in addition to the command. */
export interface SendOptions {
  /** The first key of the command, for drivers that route by key. */
  readonly key: string;
  /**
   * Aborts when nobody needs the reply any more. You may ignore it, because the core has its own timeout. For a
   * command that sets a lock's keys, that may be as late as when those keys would have expired.
   *
   * After an abort, reject or stay pending: never resolve with anything but Redis' reply. This property is a getter,
   * so a spread copy of the options does not contain it.
   */
  readonly signal: AbortSignal;
  /**
   * Present if the command asks for a lock, or reads the list of nodes before a scheduled run. Only drivers that check
   * or prepare their client need it.
   */
  readonly acquisition?: Acquisition | undefined;
  /**
   * Present if the command asks for a new lock, or needs to know its server. Adapters with their own connection act on
   * it.
   *
   * @internal
   */
  readonly serverCheck?: ServerCheck | undefined;
  /**
   * Present if an argument of the command contains the user's data: that argument. The adapters for ioredis and
   * node-redis hide it from tracers.
   *
   * @internal
   */
  readonly secret?: string | undefined;
  /**
   * True for an extension that waits out a stall. No further command may come in time to reveal a dead connection, so
   * adapters with their own connection check it by themselves.
   *
   * @internal
   */
  readonly checksSilence?: boolean | undefined;
}

/** When a node abstains from a new lock. The adapter passes that on as the options of `lua/include/server-check.lua`. */
export interface ServerCheck {
  /** For how long it abstains after a restart or failover, in milliseconds. */
  readonly pauseMs: number;
  /** It abstains if at least this much is at risk of eviction (`lua/include/eviction.lua`). */
  readonly refusedRisk?: number | undefined;
  /** The wait of the call. One that was waiting at a failover was not idle, however seldom it asks. */
  readonly wait?: { waitedMs(): number } | undefined;
  /** Whether the call would wait for a server that has just started. Otherwise such a server counts as failing. */
  readonly waitsForStart?: boolean | undefined;
  /** If present, it also abstains while holders with this `keyPrefix` are putting their keys back. */
  readonly keyPrefix?: string | undefined;
  /** If present, the command only reads. The adapter then passes the error of a node that abstains to this function. */
  readonly report?: (abstention: Error) => void;
  /** If present, the command asks about the keys of a lost lease, and its reply waits for a reading of the server. */
  readonly lostKeys?: LostKeysCheck;
}

/** Asks an adapter whether keys went with their server. */
export interface LostKeysCheck {
  /** How long ago the node last granted the keys. */
  grantedAgoMs(): number;
  /** Called before the reply or error, if another run of a server has taken over since that grant. */
  onReplaced(): void;
}

/** Called when a node has found another run of a server. In a Cluster, that concerns only some keys. */
export type ReplacementListener = (isOnServer: (key: string) => boolean) => void;

/** What an adapter needs to know about the holders of one Redlock, to keep their return notice on a new server. */
export interface ReturningHolders {
  /** The key of the notice, with the client's prefix. */
  readonly noticeKey: string;
  /** The number of leases and lost leases. */
  count(): number;
  /** Whether some of their keys have yet to come back since the adapter last called its listener. */
  areKeysMissing(): boolean;
}

/** Tells a driver when to bring its client's reads up to date, so that a new holder sees the previous one's writes. */
export interface Acquisition {
  /** Whether the user's work may begin after this reply, as after a granted lock or a result of `once`. */
  startsWork(reply: unknown): boolean;
  /** How much longer the core waits for the reply at least, in milliseconds. Negative once that time has passed. */
  leftMs(): number;
  /** True if the command only extends a lock that is held already, as `restore` and `extendByOwner` do. */
  readonly isExtension?: boolean | undefined;
}

/**
 * An independent Redis master that votes. A whole Redis Cluster, or an HTTP endpoint, is one node.
 *
 * An implementation sends each command at most once if possible, rejects at once while it is disconnected, and never
 * answers from a replica. The core takes care of timeouts, errors, EVALSHA and EVAL, and the forms of replies. A
 * promise that never settles, a synchronous throw or a meaningless reply is a `failed` vote.
 */
export interface RedisNode {
  /**
   * Appears in votes, events and errors. Must be unique among the nodes of a Redlock, and must not contain a
   * password.
   */
  readonly name: string;
  /** The default for `nodeTimeoutMs` on this node, in milliseconds. */
  readonly timeoutMs?: number | undefined;
  /**
   * Whether the user cannot change the timeout, as on the command line. Errors then do not advise raising it.
   *
   * @internal
   */
  readonly hasFixedTimeout?: boolean;
  /**
   * The adapter's option of this name, if it is above 0.
   *
   * @internal
   */
  readonly minReplicas?: number;
  /** The driver's client. Two nodes with the same client are refused. */
  readonly client?: object | undefined;
  /**
   * Where the server is, without the number of a database. Two nodes with the same address are refused, because the
   * databases of one server fail together.
   *
   * @defaultValue `name`, without the database if that stands behind a port
   */
  readonly address?: string | undefined;
  /**
   * Identifies the server when clients compare their nodes, if `name` does not. It is read after the node has answered.
   *
   * @defaultValue `name`
   */
  readonly serverName?: string | undefined;
  /**
   * Sends a command. Resolves with Redis' reply, or rejects with Redis' error.
   *
   * If the message begins with `BUSY`, `CLUSTERDOWN`, `LOADING`, `MISCONF`, `NOAUTH`, `NOREPLICAS`, `OOM` or `READONLY`
   * and a space, the core concludes that the command has written nothing. So keep the start of Redis' message as it is,
   * and begin no other message that way.
   *
   * Three properties of an error also help the core:
   *
   * - `code: "NOT_SENT"`: the command was certainly not executed and never will be. The core sends no release for it,
   *   and repeats a release that fails in this way sooner than others.
   * - `isConnectionLost: true`: the connection ended before the answer, and the next command opens a new one. An
   *   acquisition that has time left retries immediately: up to twice, or once in a Cloudflare Worker.
   * - `hasRun: true`: the server has executed the command, but its reply must not count. One release is enough then.
   */
  send(command: Command, options: SendOptions): Promise<unknown>;
  /**
   * Whether commands reach the server in the order of the calls, as over a single connection. If true, the next local
   * caller can send its command before the previous release is confirmed, and late grants need no second release.
   * Leave it out for drivers that send commands again.
   */
  readonly ordered?: boolean | undefined;
  /**
   * Whether the driver never sends a command a second time. Only then does a release that finds no key show that the
   * lease was lost, and only then does the core skip the release of an attempt that Redis has rejected.
   *
   * @defaultValue `ordered`
   */
  readonly atMostOnce?: boolean | undefined;
  /**
   * Why commands have to wait, while the connection is being opened. The error of such a command's timeout contains
   * this text. The command gets up to twice the time, unless it is a release, or an attempt whose `waitMs` has passed.
   */
  readonly notReady?: string | undefined;
  /**
   * What the client puts before the keys of every command, but not before channels. The core needs it to keep a line of
   * waiters in the slot of its lock.
   */
  readonly keyPrefix?: string | undefined;
  /**
   * For Cluster clients: takes the names of an auxiliary key and of its lock's key, and returns a name for the
   * auxiliary key in the lock's hash slot. Return `key` itself if it is in that slot, which it is unless the client
   * adds a prefix or `lockKey` has stray braces. A node with this method counts as a Cluster, of which a single shard
   * can fail.
   */
  colocate?(key: string, lockKey: string): string;
  /**
   * Subscribes to a channel. Resolves when the server has confirmed the subscription, with a function that ends it.
   * Rejects if the node cannot subscribe. Subscribes again after a lost connection. Messages may be lost, repeated or
   * late.
   */
  subscribe?(channel: string, listener: () => void): Promise<() => Promise<void>>;
  /**
   * Of adapters that check their server: adds a listener, and returns a function that removes it. While there is one,
   * the adapter replaces a lost connection without waiting for a command. In a Cluster, it looks for the masters of
   * the keys that `listKeys` returns. Elsewhere it leaves a return notice for `returning` on a new server.
   *
   * @internal
   */
  readonly watchServer?:
    | ((
        listener: ReplacementListener,
        listKeys: () => readonly string[],
        returning?: ReturningHolders,
      ) => () => void)
    | undefined;
}

export const isAtMostOnce = ({ ordered = false, atMostOnce = ordered }: RedisNode): boolean =>
  atMostOnce;

/** Options of {@link defineNode}. */
export interface NodeExtras
  extends Pick<
    RedisNode,
    "timeoutMs" | "client" | "ordered" | "atMostOnce" | "keyPrefix" | "colocate"
  > {
  readonly subscribe?: RedisNode["subscribe"] | undefined;
}

/**
 * Makes a node of any Redis client that matches replies to concurrent commands, reports an error reply without
 * retrying, and keeps working afterwards. Some clients do not, so run `conformanceCases` on your node. For a client
 * with a socket, prefer `supervisedNode`, which also replaces lost connections.
 *
 * @param name - Appears in votes, events and errors. Must be unique among the nodes of a Redlock, and must not
 *   contain a password.
 * @param send - Sends a command and resolves with Redis' reply, for example `(command) => client.send(command)`.
 * @throws TypeError if `name` is empty or `send` is not a function.
 * @example
 * ```ts
 * import { defineNode, Redlock } from "@redlatch/core";
 *
 * declare const driver: { send(command: string[]): Promise<unknown> };
 * const redlock = new Redlock([defineNode("redis-a", (command) => driver.send(command))]);
 * ```
 */
export function defineNode(
  name: string,
  send: RedisNode["send"],
  extras: NodeExtras = {},
): RedisNode {
  if (typeof name !== "string" || !name) {
    throw new TypeError(`a node's name must be a non-empty string, got ${formatValue(name)}`);
  }
  if (typeof send !== "function") {
    throw new TypeError(`node ${name}: send must be a function, got ${typeof send}`);
  }
  const { subscribe, ...rest } = extras;
  return { ...rest, name, send, ...(subscribe && { subscribe }) };
}

/** Refuses what is no node, and what would be one node twice. */
export function checkNodes(nodes: readonly RedisNode[]): void {
  const list: readonly (RedisNode | undefined)[] = Array.isArray(nodes) ? nodes : [nodes];
  const seen = new Set<unknown>();
  for (const node of list) {
    if (typeof node?.name !== "string" || typeof node.send !== "function") {
      throw new TypeError(`a node must be a RedisNode, got ${describeNotANode(node)}`);
    }
    const { name, timeoutMs, client } = node;
    const { address = name.replace(/(:\d+)(\/\d+)?$/, "$1/") } = node;
    if (timeoutMs !== undefined) checkOption(`timeoutMs of ${name}`, timeoutMs, POSITIVE_MS);
    for (const [what, identity] of [
      ["node", node],
      ["client", client],
      ["name", name],
      ["address", address],
    ] as const) {
      if (identity !== undefined && seen.has(identity)) {
        throw new TypeError(
          `two nodes have the same ${what} (${name}): use one node for each Redis server`,
        );
      }
    }
    seen.add(node).add(client).add(name).add(address);
  }
  if (list !== nodes || list.length === 0) {
    throw new TypeError("nodes must be an array of at least one RedisNode");
  }
}
