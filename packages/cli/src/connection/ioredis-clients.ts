import type { ConnectionOptions } from "node:tls";
import { Cluster, Redis, type RedisOptions } from "ioredis";
import type { Address, Endpoint } from "./address.ts";
import { FIRST_CONTACT_MS } from "./link.ts";
import { chooseServerName } from "./server-name.ts";

type Options = Omit<RedisOptions, "replyMapping">;

/** The TLS options of the command line, if it has any. */
type Tls = ConnectionOptions | undefined;

const retryDelayMs = (attempts: number): number => Math.min(attempts * 100, 1_000);

/**
 * How long a Sentinel may take to answer, as in the adapter. ioredis' `disconnect()` does not close a connection that
 * still waits for a Sentinel's reply, so without a limit a hung Sentinel would keep the process alive.
 */
const SENTINEL_TIMEOUT_MS = 5_500;

const CLIENT_OPTIONS = {
  connectionName: "redlatch-cli",
  connectTimeout: FIRST_CONTACT_MS,
  // If the server hangs, a closed connection keeps the process alive for this long.
  disconnectTimeout: 100,
  // The check needs the permission for INFO. Without it, ioredis prints a warning each time.
  enableReadyCheck: false,
} as const;

/** Creates a client for the server in the address, or for the master that its Sentinels name. */
export const createClient = (address: Address, tls: Tls): Redis =>
  new Redis({
    ...chooseClientOptions(address, tls),
    ...locate(address, tls),
    retryStrategy: retryDelayMs,
  });

/** Creates a client for the Cluster of the servers in the address. */
export function createCluster(address: Address, tls: Tls): Cluster {
  const addTls = (endpoint: Endpoint): Endpoint => {
    const chosen = chooseTls(address, tls, endpoint.host);
    return { ...endpoint, ...(chosen && { tls: chosen }) };
  };
  const { host, port, seeds } = address;
  return new Cluster([{ host, port }, ...seeds].map(addTls), {
    redisOptions: chooseClientOptions(address, tls),
    // This is the only way to give options to a server that ioredis discovers. It changes no address.
    natMap: (key) => addTls(splitEndpoint(key)),
    enableReadyCheck: false,
    clusterRetryStrategy: retryDelayMs,
    slotsRefreshTimeout: FIRST_CONTACT_MS,
  });
}

/** Chooses the TLS options for one server. Undefined if the connection does not use TLS. */
export function chooseTls(
  address: Address,
  tls: Tls,
  host: string = address.host,
): ConnectionOptions | undefined {
  if (!address.usesTls && !tls) return undefined;
  // The name of --sni is for all servers, as in redis-cli.
  if (tls?.servername) return tls;
  return { ...chooseServerName(host, address.host), ...tls };
}

function chooseClientOptions(address: Address, tls: Tls): Options {
  const chosen = chooseTls(address, tls);
  return { ...CLIENT_OPTIONS, ...(address.options as Options), ...(chosen && { tls: chosen }) };
}

function locate(address: Address, tls: Tls): Options {
  const { kind, host, port, target, seeds } = address;
  if (kind === "unix") return { path: target };
  if (kind === "tcp") return { host, port };
  // Sentinels and masters have several names, so none of them is sent.
  const unnamed = chooseTls(address, tls) && { ...tls };
  return {
    name: target,
    sentinels: [{ host, port }, ...seeds],
    sentinelCommandTimeout: SENTINEL_TIMEOUT_MS,
    ...(unnamed && { tls: unnamed, sentinelTLS: unnamed, enableTLSForSentinelMode: true }),
  };
}

/** Reads the `host:port` of ioredis, which has no brackets around an IPv6 address. */
function splitEndpoint(text: string): Endpoint {
  const colon = text.lastIndexOf(":");
  return { host: text.slice(0, colon), port: Number(text.slice(colon + 1)) };
}
