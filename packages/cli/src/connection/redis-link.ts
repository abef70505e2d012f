import type { ConnectionOptions } from "node:tls";
import type { Command, RedisNode, SendOptions } from "@redlatch/core";
import {
  hasNoDatabases,
  isMoved,
  isNotSent,
  isSelectRefused,
  markConnectionLost,
  markNotSent,
} from "@redlatch/core/internal";
import { type IoredisNodeOptions, ioredisNode } from "@redlatch/ioredis";
import type { Cluster, Redis } from "ioredis";
import type { Address } from "./address.ts";
import { findDatabaseRefusal, isClusterWithDatabase, namesMode } from "./cluster-database.ts";
import {
  ambiguousDatabaseError,
  ClusterDatabaseError,
  NoAddressError,
  refusedDatabaseError,
} from "./cluster-mistakes.ts";
import { chooseTls, createClient, createCluster } from "./ioredis-clients.ts";
import type { Link } from "./link.ts";
import { probe } from "./probe.ts";
import { isSentinelLoginRefused, SentinelLoginError } from "./sentinel-login.ts";

/** The timeout of a node that waits for replicas. It gives them 800 ms, which is enough for another continent. */
const REPLICATED_TIMEOUT_MS = 2_000;

/** A connection to a server. If that turns out to be part of a Redis Cluster, the whole Cluster is the node. */
export class RedisLink implements Link {
  readonly address: Address;
  readonly node: RedisNode;
  readonly minReplicas: number;
  readonly #tls: ConnectionOptions | undefined;
  readonly #database: number;
  readonly #client: Redis;
  /** The node of the server in the address, also after the link has joined its Cluster. */
  readonly #server: RedisNode;
  #cluster: Cluster | undefined;
  #current: RedisNode;
  #isClosed = false;
  #ignoresDatabase = false;
  /** Whether it is still open if the application would use the database in the address. */
  #isDatabaseInDoubt: boolean;
  #databaseRefusal: ClusterDatabaseError | undefined;

  constructor(address: Address, tls: ConnectionOptions | undefined, minReplicas = 0) {
    this.address = address;
    this.minReplicas = minReplicas;
    this.#tls = tls;
    this.#database = address.options.db ?? 0;
    this.#client = createClient(address, tls);
    // ioredis reports a refused SELECT only by this event, and goes on in database 0.
    this.#client.on("error", (error) => {
      if (hasNoDatabases(error)) this.#ignoresDatabase = true;
    });
    this.#server = ioredisNode(this.#client, this.#nodeOptions());
    this.#current = this.#server;
    const { kind, seeds } = address;
    // No Cluster client takes a URL with ?cluster=, so its database is meant for this command.
    this.#isDatabaseInDoubt = kind === "tcp" && seeds.length === 0 && this.#database > 0;
    if (kind === "tcp" && seeds.length > 0) this.#joinCluster();
    const send: RedisNode["send"] = (command, options) =>
      this.#send(command, options).catch(async (error: Error) => {
        throw await this.#explain(error);
      });
    // The commands have no option for the timeout, and wait for their connections before they ask for a lock.
    const overrides = { send, hasFixedTimeout: true };
    this.node = new Proxy(this.#current, {
      get: (_, name) =>
        Reflect.get(Object.hasOwn(overrides, name) ? overrides : this.#current, name),
    });
  }

  get hasJoinedCluster(): boolean {
    return this.#cluster !== undefined;
  }

  get ignoresDatabase(): boolean {
    return this.#ignoresDatabase;
  }

  async findShards(): Promise<readonly RedisNode[]> {
    if (!(await this.#isCluster())) return [this.node];
    const cluster = this.#joinCluster();
    if (cluster.status !== "ready") await new Promise((resolve) => cluster.once("ready", resolve));
    if (this.#database > 0) await this.#checkDatabase(cluster);
    return cluster.nodes("master").map((master) => ({
      name: `${master.options.host}:${master.options.port}`,
      send: ([name, ...args]) => master.call(name, ...args).catch(throwMarked),
    }));
  }

  async isSentinel(): Promise<boolean> {
    return this.address.kind !== "sentinel" && this.#hasMode("sentinel");
  }

  async probe(): Promise<string> {
    const { kind, host, port, target, options } = this.address;
    // The failure may be that of any Sentinel, or of the master that they name.
    if (kind === "sentinel") return "";
    const endpoint = kind === "unix" ? { path: target } : { host, port, family: options.family };
    return probe(endpoint, chooseTls(this.address, this.#tls));
  }

  openDatabase0(): Link {
    return new RedisLink(
      { ...this.address, options: { ...this.address.options, db: 0 } },
      this.#tls,
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#client.disconnect();
    this.#cluster?.disconnect();
  }

  async #send(command: Command, options: SendOptions): Promise<unknown> {
    if (this.#databaseRefusal) throw this.#databaseRefusal;
    // A Cluster that the link joins during the question is not connected yet.
    const node = this.#current;
    if (this.#isDatabaseInDoubt) {
      if (await isClusterWithDatabase(this.#server, this.#database, options))
        throw ambiguousDatabaseError(this.address);
      this.#isDatabaseInDoubt = false;
    }
    return node.send(command, options).catch((error: Error) => {
      if (!isMoved(error)) throw error;
      this.#joinCluster();
      return this.#current.send(command, options);
    });
  }

  /**
   * ioredis goes on in database 0 if a Cluster refuses another one. The adapter then refuses locks, but commands would
   * still read and release there.
   */
  async #checkDatabase(cluster: Cluster): Promise<void> {
    const refusal = await findDatabaseRefusal(cluster, this.#database);
    if (!refusal) return;
    this.#databaseRefusal = refusedDatabaseError(this.address, refusal);
    throw this.#databaseRefusal;
  }

  /** Replaces an error whose cause or fix is special to the command line. */
  async #explain(error: Error): Promise<Error> {
    if (error instanceof ClusterDatabaseError) return error;
    const refusesDatabase = this.#database > 0 && isSelectRefused(error.cause);
    if (isNotSent(error) && refusesDatabase && (await this.#isCluster()))
      return refusedDatabaseError(this.address, findFirstCause(error));
    if (isNotSent(error) && this.#announcesNoAddress()) return new NoAddressError();
    if (isSentinelLoginRefused(error)) return new SentinelLoginError(error);
    return error;
  }

  async #isCluster(): Promise<boolean> {
    return this.hasJoinedCluster || this.#hasMode("cluster");
  }

  /** Asks by HELLO, which no ACL can deny. */
  async #hasMode(mode: "cluster" | "sentinel"): Promise<boolean> {
    const reply = await this.#client
      .call("HELLO", this.#client.options.protocol ?? 2)
      .catch(() => []);
    return namesMode(reply, mode);
  }

  /** ioredis leaves out a server without an address. If any slot has a server, the failure has another cause. */
  #announcesNoAddress(): boolean {
    const slots = this.#cluster?.slots ?? [];
    return slots.length > 0 && slots.every((servers) => servers.length === 0);
  }

  #joinCluster(): Cluster {
    if (this.#cluster) return this.#cluster;
    // A reply can still arrive after close(), and nobody would close this Cluster.
    if (this.#isClosed) throw markNotSent(new Error("the connection is closed"));
    this.#cluster = createCluster(this.address, this.#tls);
    this.#current = ioredisNode(this.#cluster, {
      ...this.#nodeOptions(),
      name: this.#current.name,
    });
    return this.#cluster;
  }

  #nodeOptions(): IoredisNodeOptions {
    const { minReplicas } = this;
    return minReplicas > 0 ? { minReplicas, timeoutMs: REPLICATED_TIMEOUT_MS } : {};
  }
}

/** Commands to a shard bypass the adapter, so this marks the driver's own errors. */
function throwMarked(error: Error): never {
  throw error.name === "ReplyError" ? error : markConnectionLost(error);
}

/** Finds the server's own words, without the adapter's advice. */
const findFirstCause = (error: Error): Error =>
  error.cause instanceof Error ? findFirstCause(error.cause) : error;
