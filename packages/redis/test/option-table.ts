import { lookup } from "node:dns";
import type { OptionDecision } from "@redlatch/test-servers";
import type * as redis6 from "redis";
import { RESP_TYPES } from "redis";
import type * as redis5 from "redis5";

/** The types do not compile if a driver gets an option that has no row. */
type Table<Options6, Options5> = Readonly<Record<keyof Options6 | keyof Options5, OptionDecision>>;

const inherited = (value: unknown): OptionDecision => ({ inherited: value });
const overridden = (value: unknown): OptionDecision => ({ overridden: value });
/** An option of a pool, cluster or sentinel stays with the driver, and reaches the adapter only through its clients. */
const ofDriver = inherited;
/** @param file - A test in this folder, or with `adapters/` one that all drivers share. */
const seeTest = (file: string): OptionDecision => ({ seeTest: file });

/** node-redis sets it by itself, for clients that the tests of pools, clusters and sentinels duplicate. */
const INTERNAL = seeTest("options.slow");

const commandOptions = {
  asap: true,
  timeout: 20_000,
  typeMapping: { [RESP_TYPES.BLOB_STRING]: Buffer, [RESP_TYPES.NUMBER]: String },
};

const credentialsProvider = {
  type: "async-credentials-provider",
  credentials: async () => ({ username: "default", password: "unchecked" }),
};

export const CLIENT_OPTIONS: Table<redis6.RedisClientOptions, redis5.RedisClientOptions> = {
  // How to reach the server, and who we are there.
  url: seeTest("adapters/connection"),
  socket: seeTest("options.slow"),
  username: seeTest("adapters/select-and-auth"),
  password: seeTest("adapters/select-and-auth"),
  credentialsProvider: inherited(credentialsProvider),
  database: inherited(3),
  readonly: seeTest("wrong-client"),
  keyPrefix: seeTest("adapters/wrong-client"),
  pingInterval: inherited(5),

  // The greeting.
  RESP: inherited(2),
  name: inherited("app"),
  clientInfoTag: inherited("app"),
  disableClientInfo: inherited(true),
  maintNotifications: inherited("disabled"),
  maintEndpointType: inherited("none"),
  maintRelaxedCommandTimeout: inherited(20_000),
  maintRelaxedSocketTimeout: inherited(1),
  metrics: inherited({ customAttributes: { service: "app" } }),

  // Time limits, queues and the forms of replies are the adapter's business, and it caches nothing.
  commandOptions: overridden(commandOptions),
  commandsQueueMaxLength: overridden(8),
  disableOfflineQueue: overridden(false),
  clientSideCache: seeTest("adapters/client-side-cache"),
  emitInvalidate: overridden(true),

  // These have no effect on `sendCommand`.
  modules: inherited({ own: {} }),
  functions: inherited({}),
  scripts: inherited({}),
  unstableResp3: inherited(true),
  himportRegistry: INTERNAL,
  cacheTypeMapping: INTERNAL,
};

/** The options that node-redis adds to those of Node's sockets. */
type OwnSocketOptions<Options extends { readonly socket?: unknown }> = Omit<
  NonNullable<Options["socket"]>,
  keyof import("node:net").TcpNetConnectOpts | keyof import("node:tls").ConnectionOptions
>;

/** Node's own options are inherited, except for `localPort`, and `highWaterMark` of its streams. */
export const SOCKET_OPTIONS: Table<
  OwnSocketOptions<redis6.RedisClientOptions> &
    Record<"localPort" | "highWaterMark" | "noDelay" | "lookup", unknown>,
  OwnSocketOptions<redis5.RedisClientOptions>
> = {
  tls: seeTest("adapters/every-client"),
  connectTimeout: inherited(60_000),
  noDelay: inherited(false),
  lookup: inherited(lookup),
  reconnectStrategy: overridden(false),
  socketTimeout: overridden(20_000),
  localPort: seeTest("options.slow"),
  highWaterMark: overridden(4_096),
};

type PoolOptions<Redis extends { createClientPool(...args: never): unknown }> = NonNullable<
  Parameters<Redis["createClientPool"]>[1]
>;

export const POOL_OPTIONS: Table<PoolOptions<typeof redis6>, PoolOptions<typeof redis5>> = {
  minimum: ofDriver(0),
  maximum: ofDriver(1),
  acquireTimeout: ofDriver(0),
  cleanupDelay: ofDriver(1),
  clientSideCache: seeTest("adapters/client-side-cache"),
  unstableResp3Modules: ofDriver(true),
};

/** What a cluster and a sentinel have in common. */
const COMMON_OPTIONS = {
  RESP: ofDriver(2),
  commandOptions: ofDriver(commandOptions),
  clientSideCache: seeTest("adapters/client-side-cache"),
  keyPrefix: seeTest("adapters/wrong-client"),
  nodeAddressMap: ofDriver({ "192.0.2.1:1": { host: "127.0.0.1", port: 1 } }),
  modules: ofDriver({}),
  functions: ofDriver({}),
  scripts: ofDriver({}),
  unstableResp3: ofDriver(true),
};

/** The clients of the masters get these, and the adapter overrides them as for any client. */
const nodeOptions = { commandOptions, commandsQueueMaxLength: 8, emitInvalidate: true };

export const CLUSTER_OPTIONS: Table<redis6.RedisClusterOptions, redis5.RedisClusterOptions> = {
  ...COMMON_OPTIONS,
  rootNodes: seeTest("cluster.slow"),
  defaults: ofDriver(nodeOptions),
  minimizeConnections: ofDriver(true),
  useReplicas: ofDriver(true),
  maxCommandRedirections: ofDriver(0),
  topologyRefreshOnReconnectionAttemptStrategy: ofDriver(false),
  himportRegistry: INTERNAL,
};

export const SENTINEL_OPTIONS: Table<redis6.RedisSentinelOptions, redis5.RedisSentinelOptions> = {
  ...COMMON_OPTIONS,
  name: seeTest("sentinel.slow"),
  sentinelRootNodes: seeTest("sentinel.slow"),
  nodeClientOptions: ofDriver(nodeOptions),
  sentinelClientOptions: ofDriver({ name: "app" }),
  masterPoolSize: ofDriver(3),
  replicaPoolSize: ofDriver(1),
  reserveClient: ofDriver(true),
  maxCommandRediscovers: ofDriver(0),
  scanInterval: ofDriver(60_000),
  passthroughClientErrorEvents: ofDriver(true),
};
