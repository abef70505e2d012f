/**
 * The part of an ioredis client that the adapter uses. `Redis` and `Cluster` of ioredis 5 and 6 match it, clients of
 * other libraries do not.
 */
export interface IoredisClient {
  readonly status: string;
  readonly isCluster: boolean;
  readonly options: object;
  connect(): Promise<void>;
  call(name: string, ...args: string[]): Promise<unknown>;
  sendCommand(command: never): unknown;
  on(event: string, listener: (error?: unknown) => void): unknown;
}

/** An error as ioredis emits it. */
export interface DriverError extends Error {
  readonly code?: unknown;
  /** The command that the server refused. */
  command?: { readonly name: string } | undefined;
  readonly lastNodeError?: DriverError;
}

/** The address of a server, as it appears in a node's name. */
export interface Address {
  readonly host?: string | undefined;
  readonly port?: number | undefined;
  readonly path?: string;
}

/** How a Cluster reaches one of its nodes. Each start-up node may have a login of its own. */
export interface Endpoint extends Address {
  readonly username?: string | null | undefined;
  readonly password?: string | null | undefined;
  readonly tls?: { readonly servername?: string } | undefined;
}

/** The client with all members that the adapter uses, including private ones. */
export interface Driver extends IoredisClient {
  readonly options: Endpoint & {
    readonly db?: number;
    readonly keepAlive?: unknown;
    readonly keyPrefix?: string;
    readonly name?: string | null;
    readonly readOnly?: boolean;
    readonly redisOptions?: {
      readonly db?: number;
      readonly password?: string;
      readonly keepAlive?: unknown;
    };
    readonly protocol?: number;
    readonly replyMapping?: string;
    readonly enableReadyCheck?: boolean;
    readonly disableClientInfo?: boolean;
    readonly scaleReads?: unknown;
    readonly natMap?: Readonly<Record<string, Address>> | ((address: string) => Address | null);
    readonly role?: string;
    readonly sentinels?: readonly Address[];
    readonly sentinelCommandTimeout?: number;
  };
  /**
   * Set by `disconnect()` and `quit()`. Undocumented. Without it, a holder whose client of ioredis 5 was closed in an
   * outage goes on reconnecting, which can keep the process alive.
   */
  readonly manuallyClosing?: boolean;
  /** Only a Cluster has them. Undocumented, so only name.ts and this file read them. */
  readonly startupNodes?: readonly (string | number | Address)[];
  /**
   * Of a Cluster: by slot, the address of its master first. Undocumented. Without it `minReplicas` is refused, and
   * no master is checked for restarts and eviction.
   */
  readonly slots?: readonly (readonly string[] | undefined)[];
  /**
   * Undocumented, so only the files in `sockets` use it. Without it commands are not batched into one write, the
   * connection keeps the process alive until the client closes, and ioredis can crash the process if it is closed during
   * a TLS handshake that fails.
   */
  readonly stream?: Socket;
  /**
   * Undocumented. Without it the connections to Sentinels keep the process alive until the client closes, and a TLS
   * handshake can crash the process, as without `stream`.
   */
  readonly connector?: {
    /**
     * The listed Sentinels and those that they have named. Undocumented, so only discovery.ts reads it. Without it
     * locks ask only the listed Sentinels.
     */
    readonly sentinelIterator?: { readonly sentinels?: readonly Address[] };
    /**
     * The connections that listen to Sentinels. Undocumented, so only sockets/sentinels.ts reads it. Without it
     * ioredis 5 and iovalkey can crash the process when they reconnect to a Sentinel that fails.
     */
    readonly failoverDetector?: {
      readonly sentinels?: readonly { readonly client: Driver }[];
    } | null;
  };
  /**
   * Of a Cluster: its connection for subscriptions. Undocumented, so only the files in `sockets` read it. Without it
   * that connection keeps the process alive until it closes, and has the default keep-alive of ioredis 5.
   */
  readonly subscriber?: { getInstance?(): Driver | null };
  /** Undocumented, so only database.ts reads these two. Without them a `select()` before the first node is missed. */
  readonly condition?: { readonly select?: number } | null;
  readonly prevCondition?: { readonly select?: number } | null;
  duplicate(options: object): Driver;
  /** The signature of a Cluster. */
  duplicate(startupNodes: readonly Endpoint[], options: object): Driver;
  /** Only a Cluster has it. */
  nodes(role: "master" | "all"): readonly Driver[];
  /**
   * Of a Cluster. Public in the driver's types but not in its manual, so only slot-refresh.ts calls it. Without it
   * iovalkey does not find the successor of a dead master.
   */
  refreshSlotsCache?(): void;
  disconnect(): void;
  subscribe(channel: string): Promise<unknown>;
  unsubscribe(channel: string): Promise<unknown>;
  on(event: "message", listener: (channel: string) => void): unknown;
  on(event: "error", listener: (error: DriverError) => void): unknown;
  on(event: "+node", listener: (node: Driver) => void): unknown;
  on(event: "node error", listener: (error: DriverError, address: string) => void): unknown;
  on(event: string, listener: (error?: DriverError) => void): unknown;
}

/** Methods of Node's sockets that other runtimes may lack. */
export interface Socket {
  unref?(): void;
  setKeepAlive?(isOn: boolean, delayMs: number): unknown;
  cork?(): void;
  uncork?(): void;
  on?(event: "error", listener: () => void): unknown;
  off?(event: "error", listener: () => void): unknown;
}

/**
 * Checks that a value is an ioredis client of a master. Reads its members, so that the driver need not be imported. It does
 * not ask with `in`, which a lazy Proxy does not forward.
 *
 * @throws TypeError if it is something else, or reads from a replica, whose replies are never votes.
 */
export function asDriver(client: unknown): Driver {
  const shape = Object(client);
  const mistake = describeMismatch(shape, client);
  if (mistake)
    throw new TypeError(
      `ioredisNode takes a master's client of ioredis 5 or 6, like new Redis(url), got ${mistake}`,
    );
  return shape;
}

/**
 * Whether the client's methods run on the client itself. Behind a lazy Proxy that does not bind them, what they write to
 * `this` is lost. That breaks `connect()`, and after `on()` the client can drop all its listeners.
 */
export const hasBoundMethods = (client: Driver): boolean =>
  Object.hasOwn(client.valueOf(), "status");

/** Members by which clients of other libraries are recognised. */
interface Foreign {
  /** In clients of node-redis. */
  readonly isOpen?: boolean;
  /** In clients of Upstash. */
  readonly createScript?: unknown;
}

/** Matches `:password@` on one line. It stops at the next colon, which keeps its time linear. */
const URL_PASSWORD = /:[^:\n\r\u2028\u2029]*@/;

function describeMismatch(shape: Driver & Foreign, client: unknown): string | undefined {
  if (shape.isOpen !== undefined) return "node-redis: use @redlatch/redis";
  if (shape.createScript) return "Upstash: use @redlatch/upstash";
  if (shape.isCluster === undefined) {
    if (shape.sendCommand !== undefined) return "ioredis 4 or older";
    // Its class, not its text, which may be a URL with a password.
    const type = client == null ? client : client.constructor.name;
    return `${type}. For tests, use memoryNode() of @redlatch/testing`;
  }
  // A Cluster's options have neither.
  const { readOnly, role, sentinels } = shape.options;
  if (readOnly || role === "slave") return "a replica's";
  const addresses = (shape.startupNodes ?? sentinels ?? [shape.options]) as readonly Address[];
  // ioredis repeats addresses in its errors, and takes `redis//:secret@host` for the path of a socket.
  return addresses.some(({ host, path }) => URL_PASSWORD.test(`${host} ${path}`))
    ? "a URL for a host or path"
    : undefined;
}
