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
   * conditions in docs/operations/failover.md.
   *
   * The price: while fewer replicas answer, this node grants and extends nothing, so held leases expire. If the number
   * covers all replicas, that happens after each failover and during each replica's maintenance.
   *
   * Replicas get 40 % of this node's `timeoutMs`, or 200 ms without it. Needs the command WAIT.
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
 * @param client - One client for each master. All processes need the same `keyPrefix` and `db`.
 * @throws TypeError if `client` is not an ioredis client, reads from a replica, or has a URL with credentials as its
 * host or path.
 * @throws TypeError if `options` has an option of the Redlock, or a misspelt `minReplicas`.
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
