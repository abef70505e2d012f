import type { Command } from "@redlatch/core";
import {
  errorText,
  isConnectionLost,
  isLoading,
  isMoved,
  isMovingSlot,
  isNotSent,
  isRedirection,
  isServerError,
  isUnknownScript,
  type ServerCheck,
} from "@redlatch/core/internal";
import type { Connection, KnownMaster, UserClient } from "../driver.ts";
import type { OwnConnection } from "../own-connection.ts";
import { runOnMaster } from "../run-on-master.ts";
import { CheckedServer } from "./checked-server.ts";
import type { KnownServers } from "./known-servers.ts";

/** Finding the master of every answer in a Cluster would make a lock 4 % slower. Acquisitions know theirs anyway. */
const SAMPLE_EVERY_MS = 10;

/** Also in the words of drivers that rename the code, and of a script whose write was rejected. */
const saysClusterIsDown = (error: unknown): boolean =>
  /CLUSTERDOWN|cluster is down/i.test(errorText(error));

/** The address of a client that leads to one master of a Cluster, as those of node-redis do. Otherwise undefined. */
export const findMasterAddress = (client: UserClient): string | undefined =>
  client.isInCluster && !client.hasSeveralMasters ? client.name : undefined;

/** Finds the server that a command goes to, so that it is checked before it grants a lock. */
export class ServerChecks {
  readonly #client: UserClient;
  readonly #servers: KnownServers;
  readonly #checked = new WeakMap<OwnConnection | KnownMaster, CheckedServer>();
  #sampledMs = -Infinity;

  constructor(client: UserClient, servers: KnownServers) {
    this.#client = client;
    this.#servers = servers;
  }

  /** Call it when a connection begins to carry the commands. Its lifetime can reveal a restart before the first lock. */
  add(connection: OwnConnection): void {
    this.readIfUnread(connection);
    connection.onAnswer = (key, sentMs) => this.#noteAnswer(connection, key, sentMs);
  }

  /** Reads the server of a connection if it may have replaced a known one. Returns undefined if there is no doubt. */
  readIfUnread(connection: OwnConnection): Promise<void> | undefined {
    return this.#isCluster ? undefined : this.#findServer(connection).readIfUnread();
  }

  /** Whether a master of a Cluster has been read over its present connection. */
  hasRead(master: KnownMaster): boolean {
    const known = this.#checked.get(master);
    return known?.isRead === true && !known.isObsolete;
  }

  readMaster(master: KnownMaster, key: string): Promise<void> | undefined {
    return this.#findMaster(master).readIfUnread(key);
  }

  send(
    connection: OwnConnection,
    command: Command,
    key: string,
    check: ServerCheck,
    nowMs: number,
  ): Promise<unknown> {
    if (this.#isCluster) return this.#sendToCluster(connection.driver, command, key, check);
    return this.#findServer(connection).send(command, key, check, nowMs);
  }

  /** Call it with the error of each command, which may be the sign of an outage. */
  noteError(connection: OwnConnection, key: string, error: unknown): void {
    const isClusterDown = saysClusterIsDown(error);
    if (isClusterDown || isLoading(error) || isConnectionLost(error)) {
      const address = connection.driver.findAddress?.(key) ?? findMasterAddress(this.#client);
      this.#servers.noteOutage(address);
    }
    if (this.#isCluster) return;
    if (isClusterDown) this.#findServer(connection).noteClusterDown();
    if (this.#client.hasSeveralMasters && !isNotSent(error))
      this.#suspectReconnection(connection, error);
  }

  /** The client of a `supervisedNode` with `ordered: false` may reconnect by itself. Only its errors hint at that. */
  #suspectReconnection(connection: OwnConnection, error: unknown): void {
    if (!isServerError(error)) this.#servers.noteOutage();
    if (isUnknownScript(error) || !isServerError(error))
      this.#findServer(connection).noteHiddenReconnection();
  }

  /** Whether a connection leads to a whole Cluster. node-redis has one for each master instead. */
  get #isCluster(): boolean {
    return this.#client.isInCluster && this.#client.hasSeveralMasters;
  }

  #noteAnswer(connection: OwnConnection, key: string, sentMs: number): void {
    if (!this.#isCluster) {
      this.#findServer(connection).noteAnswer(key, sentMs);
    } else if (sentMs - this.#sampledMs >= SAMPLE_EVERY_MS) {
      this.#sampledMs = sentMs;
      const master = connection.driver.findMaster?.(key);
      if (master) this.#findMaster(master).noteAnswer(key, sentMs);
    }
  }

  #sendToCluster(
    cluster: Connection,
    command: Command,
    key: string,
    check: ServerCheck,
  ): Promise<unknown> {
    if (!cluster.findMaster) return cluster.send(command, key);
    return runOnMaster(cluster, key, async (master) => {
      const server = this.#findMaster(master);
      const sentMs = this.#servers.clock.monotonicMs();
      try {
        const reply = await server.send(command, key, check, sentMs);
        server.noteAnswer(key, sentMs);
        return reply;
      } catch (error) {
        if (saysClusterIsDown(error)) server.noteClusterDown();
        // While a slot moves, only the Cluster can find its keys. The slot's next master is then not checked.
        const isMoving = isMovingSlot(error) || (isRedirection(error) && !isMoved(error));
        if (isMoving) return cluster.send(command, key);
        throw error;
      }
    });
  }

  #findServer(connection: OwnConnection): CheckedServer {
    const known = this.#checked.get(connection);
    if (known && !known.isObsolete) return known;
    return this.#add(connection, {
      address: findMasterAddress(this.#client),
      send: (command, key) => connection.driver.send(command, key),
      readEndMs: () => connection.silentSinceMs,
      isLost: () => !connection.driver.isReady,
      isUnordered: this.#client.hasSeveralMasters,
    });
  }

  #findMaster(master: KnownMaster): CheckedServer {
    const known = this.#checked.get(master);
    return known && !known.isObsolete ? known : this.#add(master, master);
  }

  #add(owner: OwnConnection | KnownMaster, master: KnownMaster): CheckedServer {
    const server = new CheckedServer(this.#servers, master, this.#client.keyPrefix);
    this.#checked.set(owner, server);
    return server;
  }
}
