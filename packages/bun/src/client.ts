/* What the adapter uses of Bun's documented API. It is declared here, so that nobody needs Bun's types. */

/** The common members of `Bun.TLSOptions`. The adapter passes the whole object to Bun. */
export interface BunTlsOptions {
  /** The certificates to trust instead of the usual ones. */
  readonly ca?: Pem | undefined;
  /** The client's certificate chain. */
  readonly cert?: Pem | undefined;
  /** The client's private key. */
  readonly key?: Pem | undefined;
  /** The passphrase of `key`. */
  readonly passphrase?: string | undefined;
  /** The name that is sent in the handshake, and that the certificate must have. By default, the host of the URL. */
  readonly serverName?: string | undefined;
  /** The same as `serverName`. */
  readonly servername?: string | undefined;
  /** False accepts any certificate. */
  readonly rejectUnauthorized?: boolean | undefined;
}

/** Text, bytes or a `Bun.file()` in PEM format, or several of them. */
type Pem = PemSource | readonly PemSource[];
type PemSource = string | ArrayBufferView | ArrayBufferLike | Blob;

export interface RedisClient {
  readonly connected: boolean;
  onclose: ((error: Error) => void) | null;
  send(command: string, args: string[]): Promise<unknown>;
  ping(): Promise<unknown>;
  subscribe(channel: string, listener: () => void): Promise<unknown>;
  unsubscribe(channel: string): Promise<unknown>;
  close(): void;
}

export type RedisClientClass = new (
  url: string,
  options: { autoReconnect: boolean; tls?: boolean | BunTlsOptions },
) => RedisClient;

/** Reads the global `Bun`, because bundlers and other runtimes would try to resolve an import. */
export function requireRedisClient(): RedisClientClass {
  const { Bun } = globalThis as { Bun?: { RedisClient?: RedisClientClass } };
  if (Bun?.RedisClient) return Bun.RedisClient;
  const cure = Bun
    ? "this version of Bun has none: run `bun upgrade`"
    : "this runtime is not Bun: start the program with `bun` (a script of package.json with `bun --bun run`), or use ioredisNode of @redlatch/ioredis or nodeRedisNode of @redlatch/redis";
  throw new TypeError(`bunNode needs Bun's Redis client, but ${cure}`);
}
