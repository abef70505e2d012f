import { isReplica } from "@redlatch/core/internal";
import type { Connection, UserClient } from "../driver.ts";
import { canFallBack } from "../fallback.ts";
import type { LockConnection } from "../replacement/lock-connection.ts";
import { startBackgroundTimer } from "../runtime/timer.ts";
import { POLL_MS, RECONNECT_MS } from "../time-limits.ts";
import type { KnownServers } from "./known-servers.ts";
import { MasterSearch } from "./master-search.ts";
import type { ServerChecks } from "./server-checks.ts";

type State = "disconnected" | "unread" | "known";

/**
 * While there are holders, replaces a lost connection and reads its server without waiting for a command. Their next
 * extension may be far away, and a client's own delay before it reconnects grows to several seconds.
 *
 * It tries to connect every `RECONNECT_MS`, and to read every `POLL_MS`. If an attempt to connect gets no answer at all,
 * the next follows only after `SILENCE_MS`.
 *
 * Keys can still come back after the pause of other processes. A cluster of node-redis finds a restart only when it
 * reconnects, and a failover at the next extension. With `minReplicas` or `min-replicas-to-write`, holders wait for the
 * master's replicas, and keys that are deleted meanwhile can come back again.
 */
export class Reconnector {
  readonly #client: UserClient;
  readonly #connection: LockConnection;
  readonly #checks: ServerChecks;
  readonly #servers: KnownServers;
  #masterSearch: MasterSearch | undefined;
  #isRunning = false;

  constructor(
    client: UserClient,
    connection: LockConnection,
    checks: ServerChecks,
    servers: KnownServers,
  ) {
    this.#client = client;
    this.#connection = connection;
    this.#checks = checks;
    this.#servers = servers;
  }

  /** Call it when a connection may have ended. It stops by itself when a server has been read. */
  start(): void {
    if (this.#isRunning || !this.#isNeeded) return;
    this.#isRunning = true;
    // The connection may be closing because its client is, which the driver reports a moment later.
    startBackgroundTimer(this.#servers.clock, 0, () => this.#poll());
  }

  get #isNeeded(): boolean {
    const client = this.#client;
    if (!this.#servers.hasHolders || !client.isOpen || client.isClosing?.()) return false;
    // A cluster of node-redis has a client for each master, and decides itself when to reconnect or replace that.
    if (client.isInCluster && !client.hasSeveralMasters) return false;
    return !canFallBack(client, this.#connection.failureCause);
  }

  #poll(): void {
    const state = this.#isNeeded ? this.#tryServer() : "known";
    this.#isRunning = state !== "known";
    if (!this.#isRunning) return;
    const delayMs = state === "disconnected" ? RECONNECT_MS : POLL_MS;
    startBackgroundTimer(this.#servers.clock, delayMs, () => this.#poll());
  }

  #tryServer(): State {
    const connection = this.#connection;
    const { current } = connection;
    // A Cluster's other masters can be found while one is silent.
    if (this.#client.isInCluster && current?.isReady) return this.#tryMasters(current.driver);
    if (!current || connection.isDown) {
      connection.reconnect();
      return "disconnected";
    }
    const reading = this.#checks.readIfUnread(current);
    reading?.catch((error) => {
      if (isReplica(error)) connection.leaveReplica(current);
    });
    return reading ? "unread" : "known";
  }

  #tryMasters(cluster: Connection): State {
    // The probes of a replaced connection may never be answered.
    if (this.#masterSearch?.cluster !== cluster)
      this.#masterSearch = new MasterSearch(cluster, this.#checks);
    return this.#masterSearch.tryMasters(this.#servers.listHeldKeys());
  }
}
