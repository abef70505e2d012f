import type { Address, Driver, Endpoint } from "./client.ts";
import { chooseKeepAlive } from "./sockets/keep-alive.ts";

/**
 * Longer than a DNS lookup whose first name server is dead, which takes 5 seconds. With much more, processes would end
 * later, and calls would give up before their votes could name this error.
 */
const CONNECT_TIMEOUT_MS = 5_500;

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
  connectTimeout: CONNECT_TIMEOUT_MS,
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
  // The defaults of ioredis. A lock has to follow a slot that moves, and a vote is worthless after a long delay.
  maxRedirections: 16,
  retryDelayOnMoved: 0,
  retryDelayOnTryAgain: 100,
  retryDelayOnClusterDown: 100,
  // Every node gets all messages, so one connection to any of them is enough.
  subscriberNodeRole: "all",
  shardedSubscribers: false,
  ...WITHOUT_DEFINITIONS,
} as const;

/** A Cluster fails if one name of its start-up nodes has left DNS. Sockets that resolve their own names fail alone. */
const WITHOUT_LOOKUP = {
  useSRVRecords: false,
  dnsLookup: (host: string, callback: (error: null, address: string) => void): void =>
    callback(null, host),
} as const;

// These functions create a connection for locks. It does not connect yet, and never reconnects by itself.

export function duplicateServer(client: Driver): Driver {
  const keepAlive = chooseKeepAlive(client);
  // The ready check costs a round trip. Only Sentinel needs it, to tell a master from a replica.
  return client.duplicate({ ...SETTINGS, keepAlive, enableReadyCheck: false, lazyConnect: true });
}

/** @param sentinels - In the order in which they are asked for the master. */
export function duplicateBehindSentinels(client: Driver, sentinels: readonly Address[]): Driver {
  // Without a timeout, the question to a hung Sentinel would keep its socket and the process alive for ever.
  const { sentinelCommandTimeout = CONNECT_TIMEOUT_MS } = client.options;
  return client.duplicate({
    ...SETTINGS,
    keepAlive: chooseKeepAlive(client),
    sentinels,
    sentinelCommandTimeout,
    lazyConnect: true,
  });
}

/** Asks the client's start-up nodes for the slots. */
export const duplicateCluster = (client: Driver): Driver =>
  unwrap(client).duplicate([], createClusterOptions(client));

/** Asks the nodes that the client knows now. `natMap` has been applied to them, and is not applied to start-up nodes. */
export function duplicateClusterFromKnownNodes(client: Driver): Driver {
  const nodes = client.nodes("all").map(({ options }) => ({
    host: options.host,
    port: options.port,
    ...readLogin(options),
  }));
  // The client forgets a node whose connection has ended. If that had a login of its own, the masters have it, too.
  const [master] = client.nodes("master");
  const options = createClusterOptions(client, master && readLogin(master.options));
  return unwrap(client).duplicate(nodes, { ...options, ...WITHOUT_LOOKUP });
}

/**
 * Returns the Cluster behind a Proxy that binds its methods. BullMQ's Proxy has a `duplicate` with other parameters,
 * which would drop our options, so that the duplicate would send commands again.
 */
const unwrap = (cluster: Driver): Driver => cluster.valueOf() as Driver;

const readLogin = ({ username, password, tls }: Endpoint): Endpoint => ({
  username,
  password,
  tls,
});

function createClusterOptions(client: Driver, defaultLogin?: Endpoint): object {
  const { retryStrategy: _, enableOfflineQueue: __, ...settings } = SETTINGS;
  // With the prefix, a command that goes straight to a master has the same keys as one that goes through the Cluster.
  const { keyPrefix } = client.options;
  const redisOptions = {
    ...defaultLogin,
    ...client.options.redisOptions,
    ...settings,
    // The ready check of a master would hide its LOADING from the server check, and can end seconds after the loading.
    enableReadyCheck: false,
    keyPrefix,
    keepAlive: chooseKeepAlive(client),
  };
  return { ...CLUSTER_SETTINGS, redisOptions, lazyConnect: true };
}
