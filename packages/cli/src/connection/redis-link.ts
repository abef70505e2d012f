import { isIP } from "node:net";
import type { ConnectionOptions } from "node:tls";
import type { RedisNode } from "@redlatch/core";
import { isMoved } from "@redlatch/core/internal";
import { type IoredisNodeOptions, ioredisNode } from "@redlatch/ioredis";
import { Cluster, Redis, type RedisOptions } from "ioredis";
import type { Address } from "./address.ts";
import { FIRST_CONTACT_MS, type Link } from "./link.ts";

const retryDelayMs = (attempts: number): number => Math.min(attempts * 100, 1_000);

/** The timeout of a node that waits for replicas. It gives them 800 ms, which is enough for another continent. */
const REPLICATED_TIMEOUT_MS = 2_000;

const CLIENT_OPTIONS = {
  connectionName: "redlatch-cli",
  connectTimeout: FIRST_CONTACT_MS,
  // If the server hangs, a closed connection keeps the process alive for this long.
  disconnectTimeout: 100,
  // The check needs the permission for INFO. Without it, ioredis prints a warning each time.
  enableReadyCheck: false,
} as const;

/** A connection to a server. If that turns out to be part of a Redis Cluster, the whole Cluster is the node. */
export class RedisLink implements Link {
  readonly address: Address;
  readonly node: RedisNode;
  readonly minReplicas: number;
  readonly #tls: ConnectionOptions | undefined;
  readonly #client: Redis;
  #cluster: Cluster | undefined;
  #current: RedisNode;

  constructor(address: Address, tls: ConnectionOptions | undefined, minReplicas = 0) {
    this.address = address;
    this.minReplicas = minReplicas;
    this.#tls = tls;
    this.#client = new Redis({
      ...this.#clientOptions(),
      ...this.#locate(),
      retryStrategy: retryDelayMs,
    });
    this.#current = ioredisNode(this.#client, this.#nodeOptions());
    if (address.kind === "tcp" && address.seeds.length > 0) this.#joinCluster();
    const send: RedisNode["send"] = (command, options) =>
      this.#current.send(command, options).catch((error: Error) => {
        if (!isMoved(error)) throw error;
        this.#joinCluster();
        return this.#current.send(command, options);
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

  async findShards(): Promise<readonly RedisNode[]> {
    if (!this.#cluster && !(await this.#isCluster())) return [this.node];
    const cluster = this.#joinCluster();
    if (cluster.status !== "ready") await new Promise((resolve) => cluster.once("ready", resolve));
    return cluster.nodes("master").map((master) => ({
      name: `${master.options.host}:${master.options.port}`,
      send: ([name, ...args]) => master.call(name, ...args),
    }));
  }

  openDatabase0(): Link {
    return new RedisLink(
      { ...this.address, options: { ...this.address.options, db: 0 } },
      this.#tls,
    );
  }

  close(): void {
    this.#client.disconnect();
    this.#cluster?.disconnect();
  }

  /** Asks by HELLO, which no ACL can deny. */
  async #isCluster(): Promise<boolean> {
    const reply = await this.#client
      .call("HELLO", this.#client.options.protocol ?? 2)
      .catch(() => []);
    return Object.values(reply as object).includes("cluster");
  }

  #joinCluster(): Cluster {
    if (this.#cluster) return this.#cluster;
    const { host, port, seeds } = this.address;
    this.#cluster = new Cluster([{ host, port }, ...seeds], {
      redisOptions: this.#clientOptions(),
      enableReadyCheck: false,
      clusterRetryStrategy: retryDelayMs,
      slotsRefreshTimeout: FIRST_CONTACT_MS,
    });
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

  #clientOptions(): Options {
    const { host, usesTls, options } = this.address;
    const tls = (usesTls || this.#tls) && {
      ...(!isIP(host) && { servername: host }),
      ...this.#tls,
    };
    return { ...CLIENT_OPTIONS, ...(options as Options), ...(tls && { tls }) };
  }

  #locate(): Options {
    const { kind, host, port, target, seeds } = this.address;
    if (kind === "unix") return { path: target };
    if (kind === "tcp") return { host, port };
    // Sentinels and masters have several names, so none of them is sent.
    const tls = this.#clientOptions().tls && { ...this.#tls };
    return {
      name: target,
      sentinels: [{ host, port }, ...seeds],
      ...(tls && { tls, sentinelTLS: tls, enableTLSForSentinelMode: true }),
    };
  }
}

type Options = Omit<RedisOptions, "replyMapping">;
