import {
  refuseMisplacedOptions,
  resolveReplication,
  Supervisor,
  type UserClient,
  warnOnce,
} from "@redlatch/connection";
import type { RedisNode } from "@redlatch/core";
import { findMistake, GuardedConnection } from "./connection.ts";
import type { OpenConnection } from "./contract.ts";

/** Options of {@link supervisedNode}. */
export interface SupervisedNodeOptions {
  /**
   * The default timeout of this node for one command, in milliseconds. `nodeTimeoutMs` of the Redlock overrides it.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How many replicas have to acknowledge a lock, an extension, a fencing token or a result before it counts. If the
   * number covers all replicas, including those with priority 0, a failover never gives a lock two holders, under the
   * conditions in docs/operations.md#no-second-holder-after-a-failover.
   *
   * The price: while fewer replicas answer, this node grants and extends nothing, so held leases expire. If the number
   * covers all replicas, that happens after each failover and during each replica's maintenance.
   *
   * Replicas get 40 % of this node's `timeoutMs`, or 200 ms without it. Releases and refusals also wait for them. While
   * a replica is missing, a release still frees the lock, but its outcome is `unreachable`.
   *
   * It needs the WAIT command, and free memory on the master even for extensions, because each WAIT follows a small
   * write.
   *
   * @defaultValue 0, which waits for none
   */
  readonly minReplicas?: number | undefined;
  /**
   * Whether each connection keeps the order of commands, and never reconnects or resends. Set it to false for Valkey
   * GLIDE, and for any pool or Cluster client. The node then still recovers from faults, but is neither `ordered` nor
   * `atMostOnce`, and cannot have `minReplicas`.
   *
   * @defaultValue true
   */
  readonly ordered?: boolean | undefined;
  /**
   * What your client puts before the keys of every command. Redlatch does not add it, but needs it to find the line of
   * waiters that other clients with this prefix use.
   */
  readonly keyPrefix?: string | undefined;
  /**
   * For Cluster clients: takes the names of an auxiliary key and of its lock's key, and returns a name for the
   * auxiliary key in the lock's hash slot. Return `key` itself if it is in that slot, which it is unless the client
   * adds a prefix or `lockKey` has stray braces. None of these names includes the client's prefix, but the slots must
   * match once the client has added it. A node with this option counts as a Cluster, of which a single shard can fail.
   */
  readonly colocate?: ((key: string, lockKey: string) => string) | undefined;
}

/** A node that owns its connections. */
export interface SupervisedNode extends RedisNode {
  /** Ends all connections for good, and rejects unanswered commands. Call it after `redlock.close()`. */
  close(): void;
}

/**
 * Creates a node of a Redlock from a function that opens one connection with your Redis client.
 *
 * The client must match replies to concurrent commands, report an error reply without retrying, and keep working
 * afterwards. Some clients do not, so run `conformanceCases` on your node.
 *
 * The first command opens a connection. Redlatch replaces it if it is lost, stays silent or leads to an old primary, as
 * it does for ioredis and node-redis. If the function throws, hangs or returns no connection, the node's vote fails.
 *
 * The conformance case for resent commands closes a connection with `CLIENT KILL`, and tests only ordered nodes. It
 * tests nothing if the server refuses `CLIENT ID` or `CLIENT KILL`, or if a proxy spreads commands over several
 * connections. With `minReplicas`, it fails if commands arrive on several connections. It cannot detect a client that
 * rejects its commands in flight and then reconnects, as node-redis and GLIDE do by default.
 *
 * @param name - Appears in votes, events and errors. Must be unique among the nodes of a Redlock, and must not contain a
 * password.
 * @throws TypeError if `name` is empty, `open` is not a function, or `minReplicas` is set although `ordered` is false.
 * @throws TypeError if `options` has an option of the Redlock, or a misspelt `minReplicas`.
 * @throws TypeError or RangeError if `minReplicas` is not a whole number of at least 0.
 * @example
 * ```ts
 * import { type Command, Redlock } from "@redlatch/core";
 * import { supervisedNode } from "@redlatch/driver";
 *
 * interface Client {
 *   on(event: "close", listener: () => void): void;
 *   call(command: Command): Promise<unknown>;
 *   destroy(): void;
 * }
 * declare function openClient(url: string, signal: AbortSignal): Promise<Client>;
 *
 * const node = supervisedNode("cache", async ({ signal, onClose }) => {
 *   // Turn off the client's reconnection and retries.
 *   const client = await openClient("redis://10.0.0.1", signal);
 *   client.on("close", onClose);
 *   return { send: (command) => client.call(command), close: () => client.destroy() };
 * });
 * const redlock = new Redlock([node]);
 * ```
 */
export function supervisedNode(
  name: string,
  open: OpenConnection,
  options: SupervisedNodeOptions = {},
): SupervisedNode {
  const { timeoutMs, keyPrefix, colocate, ordered = true } = options;
  const replication = resolveReplication(options);
  checkArguments(name, open, ordered);
  refuseMisplacedOptions(options, keyPrefix);
  warnOfIgnoredOptions(options);
  if (replication && !ordered)
    throw new TypeError(
      "minReplicas does not work with `ordered: false`, as a script and its WAIT could reach different servers: remove it, or use a client with a single connection",
    );

  let isOpen = true;
  /** Known once a connection has been opened. */
  let canSubscribe: boolean | undefined;
  const openAndInspect: OpenConnection = async (context) => {
    const connection = await open(context);
    if (!findMistake(connection)) canSubscribe ??= typeof connection.subscribe === "function";
    return connection;
  };
  const supervisor = new Supervisor(
    {
      ...NO_CLIENT,
      name,
      keyPrefix,
      hasSeveralMasters: !ordered,
      get isOpen() {
        return isOpen;
      },
      connect: (events) => new GuardedConnection(openAndInspect, events, { ordered }),
    },
    replication,
  );

  const subscribe: NonNullable<RedisNode["subscribe"]> = async (channel, listener) => {
    // Waits for the connection for commands, so that no other one is opened in vain.
    if (canSubscribe === undefined)
      await supervisor
        .send(["PING"], { key: channel, signal: new AbortController().signal }, name)
        .catch((error) => {
          // A refused PING has opened the connection, too.
          if (canSubscribe === undefined) throw error;
        });
    if (!canSubscribe) throw new TypeError(`the connections of ${name} have no method subscribe`);
    return supervisor.subscribe(channel, listener);
  };

  return {
    ...(replication && { minReplicas: replication.minReplicas }),
    name,
    timeoutMs,
    keyPrefix,
    ...(colocate && { colocate }),
    get ordered() {
      return supervisor.isOrdered;
    },
    atMostOnce: ordered,
    get notReady() {
      return supervisor.notReady;
    },
    send: (command, options) => supervisor.send(command, options, name),
    watchServer: supervisor.watchServer,
    get subscribe() {
      return canSubscribe === false ? undefined : subscribe;
    },
    close() {
      isOpen = false;
      supervisor.close();
    },
  } as SupervisedNode;
}

/** There is no client of the user's own, which could select another database or stand in for a refused connection. */
const NO_CLIENT = {
  database: undefined,
  hasCredentials: true,
  isInCluster: false,
  isReady: false,
  adviceIfClosed: "use the node only before node.close()",
  send: () => Promise.reject(new Error("there is no connection to fall back on")),
} satisfies Partial<UserClient>;

/** The options that only `defineNode` takes, each with the reason. */
const IGNORED_OPTIONS = {
  atMostOnce: "it follows from the option ordered",
  client: "each connection has a client of its own",
  subscribe: "make it a method of the connection",
};

function warnOfIgnoredOptions(options: SupervisedNodeOptions): void {
  for (const [option, reason] of Object.entries(IGNORED_OPTIONS)) {
    if (Reflect.get(options, option) !== undefined)
      warnOnce(`supervisedNode ignores the option ${option}: ${reason}`);
  }
}

function checkArguments(name: unknown, open: unknown, ordered: unknown): void {
  if (typeof name !== "string" || !name)
    throw new TypeError("supervisedNode takes a name first, which must be a non-empty string");
  if (typeof open !== "function")
    throw new TypeError(
      `node ${name}: supervisedNode takes a function that opens a connection, got ${typeof open}`,
    );
  if (typeof ordered !== "boolean")
    throw new TypeError(`node ${name}: ordered must be true or false, got ${typeof ordered}`);
}
