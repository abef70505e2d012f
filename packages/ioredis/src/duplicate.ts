import type { Driver } from "./client.ts";

/** The user's scripts become methods, which may replace those of ioredis. Each new connection would send the fieldsets. */
const WITHOUT_DEFINITIONS = { scripts: undefined, himportFieldsets: undefined } as const;

/**
 * Options for locks, which override those of the user's client. All of them are documented by ioredis.
 * test/option-table.ts lists every option, including those that are inherited.
 */
const SETTINGS = {
  // Commands in flight when the connection is lost are rejected at once and never sent again.
  retryStrategy: null,
  // Otherwise an error reply, such as NOSCRIPT, could end the connection. The supervisor itself leaves a replica.
  reconnectOnError: null,
  // Otherwise it would ask the Sentinels forever, and votes could not say why none has named a master.
  sentinelRetryStrategy: null,
  // ioredis needs the queue while it moves the connection to another server. At other times nothing enters it.
  enableOfflineQueue: true,
  // Otherwise commands would wait behind those that a hung server has not answered.
  enableAutoPipelining: false,
  // The core has timeouts of its own.
  commandTimeout: undefined,
  // Otherwise the connection to a hung server would be closed, and the server would execute its commands after newer
  // ones.
  socketTimeout: undefined,
  // Shorter than a whole attempt to connect, so that votes can name this error.
  connectTimeout: 5_000,
  // If the server hangs, a closed connection keeps the process alive for this long.
  disconnectTimeout: 100,
  // With Sentinel: disconnects from the old master as soon as there is a new one.
  failoverDetector: true,
  // With Sentinel: replicas never vote.
  role: "master",
  // A connection in monitor mode takes no commands.
  monitor: false,
  ...WITHOUT_DEFINITIONS,
} as const;

/** Options for a Cluster itself. Its connections to the nodes get the options above. */
const CLUSTER_SETTINGS = {
  clusterRetryStrategy: null,
  // Otherwise commands in flight would be sent again when the connection to their master is lost.
  retryDelayOnFailover: 0,
  clusterNodeRetryStrategy: null,
  enableAutoPipelining: false,
  // Replicas never vote.
  scaleReads: "master",
  // Otherwise commands would fail while the connection to their master is being opened.
  enableOfflineQueue: true,
  // The defaults of ioredis. A lock has to follow a slot that moves, and a vote is worthless after a long pause.
  maxRedirections: 16,
  retryDelayOnMoved: 0,
  retryDelayOnTryAgain: 100,
  retryDelayOnClusterDown: 100,
  // Every node gets all messages, so one connection to any of them is enough.
  subscriberNodeRole: "all",
  shardedSubscribers: false,
  ...WITHOUT_DEFINITIONS,
} as const;

/** Creates a connection for locks to the client's server. It does not connect yet, and never reconnects by itself. */
export function duplicateForLocks(client: Driver): Driver {
  // The ready check costs a round trip. Only Sentinel needs it, to tell a master from a replica.
  const readyCheck = client.options.sentinels ? {} : { enableReadyCheck: false };
  if (!client.isCluster) return client.duplicate({ ...SETTINGS, ...readyCheck, lazyConnect: true });
  const { retryStrategy: _, enableOfflineQueue: __, ...settings } = SETTINGS;
  // With the prefix, a command that goes straight to a master has the same keys as one that goes through the Cluster.
  const { keyPrefix } = client.options;
  const redisOptions = { ...client.options.redisOptions, ...settings, keyPrefix };
  return client.duplicate([], { ...CLUSTER_SETTINGS, redisOptions, lazyConnect: true });
}
