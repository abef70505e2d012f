import { refuseMisplacedOptions } from "@redlatch/connection";
import { type OpenConnection, type SupervisedNode, supervisedNode } from "@redlatch/driver";
import { type BunTlsOptions, requireRedisClient } from "./client.ts";
import { openConnection } from "./connection.ts";
import { readUrl } from "./url.ts";

/** Options of {@link bunNode}. */
export interface BunNodeOptions {
  /**
   * The name of the node in votes, events and errors. Must be unique among the nodes of a Redlock and contain no
   * credentials.
   *
   * @defaultValue `host:port`, with `/db` unless it is 0, or the path of a socket
   */
  readonly name?: string | undefined;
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
  /** Bun's TLS options, or true for its defaults. A URL that begins with `rediss://` always uses TLS. */
  readonly tls?: boolean | BunTlsOptions | undefined;
}

/**
 * Creates a node of a Redlock that uses Bun's built-in Redis client. Use Bun 1.5 or newer.
 *
 * The node has its own connections. The first command opens one, and `node.close()` ends them all. Commands in flight
 * when a connection is lost are rejected and never sent again.
 *
 * For a socket, write `redis+unix:///path` or `redis+unix://user:password@/path`. Encode the password with
 * `encodeURIComponent`.
 *
 * @param url - The address of one master, such as `redis://user:password@host:6379/0`. There is no default: the type
 * allows undefined only so that you can pass an environment variable.
 * @throws TypeError if the runtime is not Bun, or if `url` is missing or malformed.
 * @throws TypeError if `options` has an option of the Redlock, or a misspelt `minReplicas`.
 * @throws TypeError or RangeError if `minReplicas` is not a whole number of at least 0.
 * @example
 * ```ts
 * import { bunNode } from "@redlatch/bun";
 * import { Redlock } from "@redlatch/core";
 *
 * const node = bunNode(process.env["REDIS_URL"]);
 * const redlock = new Redlock([node]);
 * await redlock.using("invoice:42", async (lease) => lease.assertHeld());
 * await redlock.close();
 * node.close();
 * ```
 */
export function bunNode(url: string | undefined, options: BunNodeOptions = {}): SupervisedNode {
  const RedisClient = requireRedisClient();
  const { href, server, database } = readUrl(url);
  refuseMisplacedOptions(options);
  const { name = database ? `${server}/${database}` : server, tls, ...common } = options;
  // Without reconnection Bun resends nothing. By default it has no timeout for commands or idle connections.
  const clientOptions = { autoReconnect: false, ...(tls && { tls: resolveTls(tls) }) };
  const open: OpenConnection = (context) =>
    openConnection(new RedisClient(href, clientOptions), database, context);
  // Some proxies serve several servers under one address, and tell them apart by the name in the TLS handshake.
  const { serverName, servername }: BunTlsOptions = Object(tls);
  const address = `${server} ${serverName ?? servername ?? ""}`;
  // Bun's client adds no prefix to keys, whatever options an untyped program passes.
  const node = supervisedNode(name, open, { ...common, keyPrefix: undefined, colocate: undefined });
  return Object.assign(node, { address });
}

/** Bun refuses an object in which no option is set. An empty list counts as not set. */
function resolveTls(tls: true | BunTlsOptions): true | BunTlsOptions {
  // Bun also reads inherited options, such as the getters of a class.
  const prototype = Object.getPrototypeOf(tls);
  if (prototype !== null && prototype !== Object.prototype) return tls;
  const values = Object.values(tls).flat();
  return values.some((value) => value !== undefined && value !== null) ? tls : true;
}
