import {
  attach,
  colocate,
  maskSecret,
  refuseMisplacedOptions,
  resolveReplication,
  sharedName,
} from "@redlatch/connection";
import type { RedisNode } from "@redlatch/core";
import type { RedisNode as InternalNode } from "@redlatch/core/internal";
import { asDriver, type IoredisClient } from "./client.ts";
import { nodeName, serverAddress } from "./name.ts";
import { supervise } from "./supervise.ts";

/** Options of {@link ioredisNode}. */
export interface IoredisNodeOptions {
  /**
   * The name of the node in votes, events and errors. Must be unique among the nodes of a Redlock and contain no
   * credentials.
   *
   * @defaultValue `host:port`, with `/db` unless it is 0. For a socket its path, for Sentinel the name of the master,
   * and for a Cluster `cluster:` and the first start-up node.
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
   * write. In a Cluster, it counts the replicas of each key's master, and locks fail while their slot moves key by key.
   *
   * @defaultValue 0, which waits for none
   */
  readonly minReplicas?: number | undefined;
}

/**
 * Creates a node of a Redlock from an ioredis client: a `Redis` or a `Cluster` of ioredis 5 or 6.
 *
 * Locks use a connection of their own, which is a duplicate of the client and closes with it. The adapter never closes
 * your client. It connects a client that was created with `lazyConnect`. A command that finds no connection opens one
 * and waits for it. Commands in flight when a connection is lost are rejected and never sent again.
 *
 * The adapter listens to the client's `error` event, so ioredis no longer prints "Unhandled error event". The errors
 * become the causes of failed votes. Your own listeners are still called.
 *
 * While the client has left its database with `select()`, or a Cluster refuses the one in `redisOptions.db`, calls for a
 * new lock throw a TypeError. Held leases can still be extended and released.
 *
 * **Your client's options.** Locks use its address, `tls`, credentials, `protocol`, `natMap`, `connectionName`,
 * `keepAlive`, `Connector`, and how it finds Sentinels and slots. They fail if one of its retry strategies gives up.
 * They do not use its timeouts, queues, pipelining, `reconnectOnError`, `scaleReads`, `monitor`, `scripts` or
 * `himportFieldsets`, nor a Cluster's retries of commands, subscriber options and `enableReadyCheck`.
 *
 * Unless you set `keepAlive`, the adapter's connections send TCP keep-alive probes after 30 seconds, so that a gateway
 * does not drop them while they are idle. ioredis 5 and iovalkey default to 0, which means two hours on Linux. The
 * adapter cannot tell your own 0 from that default, and replaces both, except in a Cluster's `redisOptions`.
 *
 * The client's `keyPrefix` also applies to lock keys. A process with `"app:"` on its client and another with
 * `"app:lock:"` on its Redlock share only plain locks: `once` can run twice, and a writer and a reader can hold the
 * same lock.
 *
 * **Connections.** An attempt to connect fails after 5.5 seconds. The connection for subscriptions stays open for 30
 * seconds after the last wait, except in Cloudflare Workers. Locks fall back to your connection after a refused login
 * only if it is still in the same database.
 *
 * **Sentinel and Cluster.**
 *
 * - If the listed Sentinels or start-up nodes are gone or hang, locks use those that your client has discovered. One
 *   that hangs delays a new connection by a few seconds, so a call that does not wait may fail.
 * - The connection for locks also subscribes to each Sentinel. A Sentinel has 5.5 seconds to answer, unless you set
 *   `sentinelCommandTimeout`. If none answers, there is no new connection. One that is down or hangs delays the
 *   process's exit by a few seconds.
 * - In a Cluster, the adapter opens a connection to each master and one for subscriptions. ioredis picks the node for
 *   subscriptions at random, and waiting calls poll while that node hangs. If the nodes announce addresses that you
 *   cannot reach, set `natMap`.
 * - To guard the TLS handshakes of a Cluster, the adapter wraps `duplicate()` of its connections, including yours.
 *
 * **Rare limits.**
 *
 * - The check for `select()` misses a call on a Cluster, and a raw `SELECT` in upper case with ioredis 5. ioredis
 *   remembers a `select()` after `reset()`, and version 5 also one that the server rejected. Such a client gets no lock
 *   until you select its own database again.
 * - The adapter removes the `command` field from your client's errors, because it may contain the password.
 * - If a Proxy does not bind the client's methods, the adapter cannot listen to its errors, so ioredis prints them
 *   unless you do.
 *
 * @param client - One client for each master. All processes need the same `keyPrefix` and `db`.
 * @throws TypeError if `client` is not an ioredis client, reads from a replica, or has a URL with credentials as its
 * host or path.
 * @throws TypeError if `options` has an option of the Redlock, or a misspelt `minReplicas`. So that you can pass
 * your client's configuration, `signal` and a `keyPrefix` that equals the client's are ignored.
 * @throws TypeError or RangeError if `minReplicas` is not a whole number of at least 0.
 * @example
 * ```ts
 * import { Redlock } from "@redlatch/core";
 * import { ioredisNode } from "@redlatch/ioredis";
 * import { Redis } from "ioredis";
 *
 * const urls = ["redis://10.0.0.1", "redis://10.0.0.2", "redis://10.0.0.3"];
 * const redlock = new Redlock(urls.map((url) => ioredisNode(new Redis(url))));
 * ```
 */
export function ioredisNode(client: IoredisClient, options: IoredisNodeOptions = {}): RedisNode {
  const userClient = asDriver(client);
  const { name = nodeName(userClient), timeoutMs } = options;
  const replication = resolveReplication(options);
  // A client without a prefix has "" here, and must not hide a misplaced `keyPrefix: ""`.
  refuseMisplacedOptions(options, userClient.options.keyPrefix || undefined);
  if (replication && userClient.isCluster && !Array.isArray(userClient.slots))
    throw new TypeError(
      "minReplicas does not work with the Cluster of this ioredis, which hides the masters of its slots: use ioredis 5 or 6, or node-redis",
    );
  // Each client has an object of its own for its options, which is the same behind every Proxy.
  const supervisor = attach(userClient.options, sharedName("supervisor", replication), () =>
    supervise(userClient, replication),
  );
  // The published type lacks `watchServer`.
  const node: InternalNode = {
    ...(replication && { minReplicas: replication.minReplicas }),
    name,
    timeoutMs,
    client,
    address: serverAddress(userClient),
    get ordered() {
      return supervisor.isOrdered;
    },
    get atMostOnce() {
      return supervisor.isAtMostOnce;
    },
    get notReady() {
      return supervisor.notReady;
    },
    send: (command, options) => supervisor.send(maskSecret(command, options), options, name),
    keyPrefix: userClient.options.keyPrefix,
    subscribe: (channel, listener) => supervisor.subscribe(channel, listener),
    watchServer: supervisor.watchServer,
    ...(userClient.isCluster && {
      colocate: (key, lockKey) => colocate(key, lockKey, userClient.options.keyPrefix),
    }),
  };
  return node;
}
