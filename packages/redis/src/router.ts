import {
  after,
  attach,
  computeHashSlot,
  isWorkerd,
  type KnownServers,
  notSent,
  OPEN_TIMEOUT_MS,
  perRequest,
  type Replication,
  refuseLock,
  STILL_CONNECTING,
  Subscriber,
  type Supervisor,
  UserBacklog,
} from "@redlatch/connection";
import type { Command } from "@redlatch/core";
import {
  errorFields,
  isMoved,
  isNotSent,
  isRedirection,
  markNotSent,
  type RedisNode,
  removePassword,
  type SendOptions,
} from "@redlatch/core/internal";
import { CACHE_REFUSAL, hasCache } from "./cache.ts";
import {
  borrowClient,
  type Client,
  type Cluster,
  IS_READONLY,
  isCluster,
  isPool,
  isSentinel,
  lendsClient,
  PLAIN_REPLY,
  type Pool,
  type Sentinel,
} from "./client.ts";
import { connectToMaster } from "./connection.ts";
import { nodeName } from "./name.ts";
import { watchForSlowConnection } from "./slow-sentinel.ts";
import { getKnownServers, getSupervisor } from "./supervise.ts";

/** What the errors of subscriptions call their server. */
const ANY_MASTER = "a master";

/** The wait for the driver's first client. */
interface Search {
  /** Stays after the wait until the driver has a client, so that later commands fail at once. */
  result?: Promise<void> | undefined;
  /** Set while commands wait. */
  stop?: (() => void) | undefined;
}

/** Passes each command of a pool, cluster or sentinel to the supervisor of the client that it keeps for the master. */
export class Router {
  readonly isOrdered = false;
  readonly #driver: Pool | Cluster | Sentinel;
  readonly #replication: Replication | undefined;
  readonly #servers: KnownServers;
  readonly #search = perRequest<Search>(() => ({}));
  /** Why the driver could not connect. */
  #cause: unknown;
  /** A client that the pool or sentinel has lent. */
  #lent: Client | undefined;
  #lastUsed: Supervisor | undefined;
  #subscriber: Subscriber | undefined;

  constructor(driver: Pool | Cluster | Sentinel, replication: Replication | undefined) {
    this.#driver = driver;
    this.#replication = replication;
    this.#servers = getKnownServers(driver, replication);
    // Without a listener, an error would end the process.
    for (const event of ["error", "node-error"])
      driver.on(event, (cause) => {
        this.#cause = removePassword(cause);
        // Once a cluster knows its masters, an error may concern only one of them.
        if (!isCluster(driver) || driver.masters.length === 0)
          this.#servers.noteFailedConnection(cause);
        this.#search().stop?.();
      });
    // A sentinel emits no error if its master refuses a connection.
    driver.on("client-error", (event) => {
      const { type, error } = Object(event);
      if (type === "MASTER") this.#servers.noteFailedConnection(error);
    });
    if (isSentinel(driver) && !isWorkerd())
      watchForSlowConnection(driver, () => this.#servers.noteOutage());
  }

  /** False if only the sentinel's own `sendCommand` is left, which repeats commands. */
  get isAtMostOnce(): boolean {
    return !isSentinel(this.#driver) || lendsClient(this.#driver);
  }

  /** A pool closes clients at any time. In workerd, a connection cannot serve several requests. */
  get canSubscribe(): boolean {
    const driver = this.#driver;
    return !isWorkerd() && (isSentinel(driver) ? lendsClient(driver) : isCluster(driver));
  }

  /** Why the last command is waiting, if it is. */
  get notReady(): string | undefined {
    if (this.#lastUsed) return this.#lastUsed.notReady;
    return this.#driver.isOpen && this.#search().stop ? STILL_CONNECTING : undefined;
  }

  /** The address of a pool's or sentinel's master, once it is known. */
  get serverName(): string | undefined {
    return this.#lent && nodeName(this.#lent);
  }

  /** The `watchServer` of its nodes. Undefined where servers are not checked. */
  get watchServer(): RedisNode["watchServer"] {
    const driver = this.#driver;
    if (isWorkerd() || (isSentinel(driver) && !lendsClient(driver))) return undefined;
    const findAddress = (key: string): string | undefined => {
      const master = isCluster(driver) ? this.#findMaster(key) : undefined;
      return master && nodeName(master);
    };
    return (listener, listKeys, returning) =>
      this.#servers.watch({ listener, listKeys, returning, findAddress });
  }

  async send(command: Command, options: SendOptions, name: string): Promise<unknown> {
    const driver = this.#driver;
    if (isSentinel(driver) && !lendsClient(driver))
      return driver.sendCommand(IS_READONLY, command, PLAIN_REPLY);
    this.#lastUsed = undefined;
    if (!driver.isOpen) throw notSent(name, driver, this.#cause);
    const master =
      this.#findMaster(options.key) ?? (await this.#waitForMaster(options.key, options.signal));
    if (!master) throw notSent(name, driver, this.#cause);
    const isNewLock = options.acquisition && !options.acquisition.isExtension;
    if (isNewLock && hasCache(master)) throw refuseLock(CACHE_REFUSAL);
    this.#lastUsed = getSupervisor(master, this.#replication, driver);
    try {
      return await this.#lastUsed.send(command, options, name);
    } catch (error) {
      if (isCluster(driver) && isRedirection(error)) {
        // The command was not executed. The driver finds the new place of the key, but would neither wait for the
        // replicas nor check the server. If that matters, it only gets a command that makes it update its slots.
        const needsOwnConnection = this.#replication || (options.serverCheck && isMoved(error));
        const { key } = options;
        const failure = markNotSent(new Error(MASTER_NOT_FOUND, { cause: error }));
        const sendToCluster = (send: () => Promise<unknown>): Promise<unknown> =>
          getRedirectionBacklog(master)
            .send(send, failure)
            .catch((cause) => {
              throw isMoved(cause) ? failure : cause;
            });
        if (!needsOwnConnection)
          return sendToCluster(() => driver.sendCommand(key, IS_READONLY, command, PLAIN_REPLY));
        await sendToCluster(() => driver.sendCommand(key, IS_READONLY, ["PTTL", key]));
        if (this.#findMaster(key) !== master) return this.send(command, options, name);
        if (isMoved(error)) throw failure;
      }
      if (!isNotSent(error) || master.isOpen) throw error;
      // The pool no longer needed that client and closed it before our connection was open.
      if (isPool(driver)) return this.send(command, options, name);
      throw notSent(name, driver, errorFields(error).cause);
    }
  }

  /** Does not use the driver's connection for subscriptions, which we could not close if an ACL denies UNSUBSCRIBE. */
  subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    const driver = this.#driver;
    let attempts = 0;
    this.#subscriber ??= new Subscriber({
      name: ANY_MASTER,
      hasCredentials: false,
      get isOpen() {
        return driver.isOpen;
      },
      // All masters of a cluster get all messages. Another key for each attempt leads past one that is down.
      connect: (events) => connectToMaster(this.#findOpenMaster(`${attempts++}`), events),
    });
    return this.#subscriber.subscribe(channel, listener);
  }

  async #findOpenMaster(key: string): Promise<Client> {
    const master = this.#findMaster(key) ?? (await this.#waitForMaster(key));
    if (!master?.isOpen) throw notSent(ANY_MASTER, this.#driver, this.#cause);
    return master;
  }

  #findMaster(key: string): Client | undefined {
    const driver = this.#driver;
    if (!isCluster(driver)) return this.#lent?.isOpen ? this.#lent : undefined;
    const master = driver.slots[computeHashSlot(key)]?.master;
    // With `minimizeConnections`, a cluster creates its clients on demand.
    if (master && !master.client) driver.nodeClient(master).catch(() => {});
    return master?.client;
  }

  /** Waits for the driver's first attempt to connect, but not for later ones. */
  async #waitForMaster(key: string, signal?: SendOptions["signal"]): Promise<Client | undefined> {
    const search = this.#search();
    search.result ??= new Promise((resolve) => {
      const stop = (): void => {
        search.stop = undefined;
        cancelTimeout();
        resolve();
      };
      const cancelTimeout = after(OPEN_TIMEOUT_MS, stop);
      search.stop = stop;
      this.#waitForClient().then(() => {
        search.result = undefined;
        stop();
      });
    });
    await search.result;
    if (!signal?.aborted) return this.#findMaster(key);
    // Before node-redis 6.4, a sentinel has no "client-error" either, so a wait in vain is a sign of an outage.
    if (isSentinel(this.#driver)) this.#servers.noteOutage();
    throw signal.reason;
  }

  async #waitForClient(): Promise<void> {
    const driver = this.#driver;
    try {
      if (isCluster(driver)) await new Promise((resolve) => driver.once("connect", resolve));
      else this.#lent = await borrowClient(driver);
    } catch (cause) {
      this.#cause = removePassword(cause);
    }
  }
}

/** Takes the place of MOVED, which would look like the error of a client that is not a Cluster's. */
const MASTER_NOT_FOUND =
  "the Cluster has moved the key, and its client has not reached the new master yet";

/**
 * The commands that a master has redirected. They wait in the cluster's offline queue while its client reconnects. An
 * `abortSignal` is no way out: node-redis 5.11 removes a command from that queue twice if it also has a timeout.
 */
const getRedirectionBacklog = (master: Client): UserBacklog =>
  attach(master, "redirections", () => new UserBacklog());
