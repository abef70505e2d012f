import { lookup, resolveSrv } from "node:dns";
import { connect } from "node:net";
import type { OptionDecision } from "@redlatch/test-servers";
import type { ClusterOptions, RedisOptions } from "ioredis";
import type { ClusterOptions as ClusterOptions5, RedisOptions as RedisOptions5 } from "ioredis5";
import type {
  ClusterOptions as ValkeyClusterOptions,
  RedisOptions as ValkeyOptions,
} from "iovalkey";

/** The types do not compile if a driver gets an option that has no row. */
type Table<Name extends string> = Readonly<Record<Name, OptionDecision>>;

const inherited = (value: unknown): OptionDecision => ({ inherited: value });
const overridden = (value: unknown): OptionDecision => ({ overridden: value });
/** @param file - A test in this folder, or with `adapters/` one that all drivers share. */
const seeTest = (file: string): OptionDecision => ({ seeTest: file });

class Connector {
  readonly #port: number;
  #socket: ReturnType<typeof connect> | undefined;
  constructor({ port }: { port: number }) {
    this.#port = port;
  }
  check = () => true;
  connect = async () => (this.#socket = connect(this.#port, "127.0.0.1"));
  disconnect = () => this.#socket?.end();
}

const scripts = { subscribe: { lua: "return 1" }, call: { lua: "return 1" } };
const himportFieldsets = [{ name: "user", fields: ["name"] }];

type SentinelOption = keyof typeof SENTINEL_OPTIONS;

/** The options that matter only behind Sentinel. */
export const SENTINEL_OPTIONS = {
  enableReadyCheck: inherited(false),
  failoverDetector: overridden(false),
  natMap: inherited({ "192.0.2.1:1": { host: "127.0.0.1", port: 1 } }),
  preferredSlaves: inherited([{ ip: "127.0.0.1", port: "1" }]),
  role: overridden("slave-master"),
  sentinelCommandTimeout: inherited(20_000),
  sentinelMaxConnections: inherited(1),
  sentinelReconnectStrategy: inherited(() => null),
  sentinelRetryStrategy: overridden(() => 60_000),
  sentinelPassword: inherited("unchecked"),
  sentinelUsername: inherited("default"),
  updateSentinels: inherited(false),
  name: seeTest("sentinel.slow"),
  sentinels: seeTest("sentinel.slow"),
  enableTLSForSentinelMode: inherited(true),
  sentinelTLS: seeTest("adapters/tls-handshake"),
} as const;

/** The other options of a client. Those of a Cluster's `redisOptions` are the same. */
export const CLIENT_OPTIONS: Table<
  Exclude<keyof RedisOptions | keyof RedisOptions5 | keyof ValkeyOptions, SentinelOption>
> = {
  // How to reach the server, and who we are there.
  host: inherited("127.0.0.1"),
  port: seeTest("connection.slow"),
  path: seeTest("name"),
  tls: seeTest("adapters/every-client"),
  family: inherited(4),
  familyFallback: inherited({ enabled: false }),
  Connector: inherited(Connector),
  keepAlive: inherited(1_000),
  noDelay: inherited(false),
  username: seeTest("adapters/select-and-auth"),
  password: seeTest("adapters/select-and-auth"),
  db: seeTest("adapters/connection"),
  keyPrefix: inherited("app:"),
  readOnly: seeTest("wrong-client"),

  // The greeting.
  protocol: inherited(2),
  connectionName: inherited("app"),
  clientInfoTag: inherited("app"),
  disableClientInfo: inherited(true),
  maintNotifications: inherited("disabled"),
  maintEndpointType: inherited("none"),
  himportFieldsets: overridden(himportFieldsets),
  monitor: overridden(true),

  // Replies. The core accepts all their forms.
  stringNumbers: inherited(true),
  replyMapping: inherited("resp3"),
  showFriendlyErrorStack: inherited(true),

  // Time limits, queues and reconnecting are the adapter's business.
  lazyConnect: overridden(false),
  connectTimeout: overridden(60_000),
  disconnectTimeout: overridden(1_000),
  commandTimeout: overridden(20_000),
  socketTimeout: overridden(20_000),
  retryStrategy: overridden(() => 60_000),
  reconnectOnError: overridden(() => true),
  enableOfflineQueue: overridden(false),
  enableAutoPipelining: overridden(true),
  scripts: overridden(scripts),

  // These have no effect once the options above are overridden, or on the commands that locks use.
  autoPipeliningIgnoredCommands: inherited(["evalsha"]),
  autoResendUnfulfilledCommands: inherited(false),
  autoResubscribe: inherited(false),
  maxRetriesPerRequest: inherited(0),
  maxLoadingRetryTime: inherited(1),
  maintRelaxedCommandTimeout: inherited(1),
  maintRelaxedSocketTimeout: inherited(1),
  blockingTimeout: inherited(1),
  blockingTimeoutGrace: inherited(0),
  offlineQueue: inherited(false),
  commandQueue: inherited(false),
};

export const CLUSTER_OPTIONS: Table<
  keyof ClusterOptions | keyof ClusterOptions5 | keyof ValkeyClusterOptions
> = {
  // How to find the nodes.
  natMap: inherited({ "192.0.2.1:1": { host: "127.0.0.1", port: 1 } }),
  dnsLookup: inherited(lookup.bind(undefined)),
  resolveSrv: inherited(resolveSrv.bind(undefined)),
  useSRVRecords: inherited(true),
  enableReadyCheck: inherited(false),
  slotsRefreshTimeout: inherited(20_000),
  slotsRefreshInterval: inherited(60_000),
  keyPrefix: inherited("app:"),
  showFriendlyErrorStack: inherited(true),
  redisOptions: seeTest("options.slow"),

  // Where commands go, and when they are sent again.
  scaleReads: overridden("slave"),
  maxRedirections: overridden(0),
  retryDelayOnMoved: overridden(60_000),
  retryDelayOnTryAgain: overridden(60_000),
  retryDelayOnClusterDown: overridden(60_000),
  retryDelayOnFailover: overridden(60_000),
  clusterRetryStrategy: overridden(() => 60_000),
  clusterNodeRetryStrategy: overridden(() => 60_000),
  lazyConnect: overridden(false),
  enableOfflineQueue: overridden(false),
  enableAutoPipelining: overridden(true),
  subscriberNodeRole: overridden("slave"),
  shardedSubscribers: overridden(true),
  scripts: overridden(scripts),
  himportFieldsets: overridden(himportFieldsets),

  // These have no effect once the options above are overridden.
  autoPipeliningIgnoredCommands: inherited(["evalsha"]),
  commandTimeoutIncludesOfflineQueue: inherited(true),
  shardedSubscriberHealthCheckInterval: inherited(1_000),
};
