import type { Command, SendOptions } from "@redlatch/core";
import {
  isLoading,
  isServerError,
  type RedisNode,
  type ReplacementListener,
  type ReturningHolders,
} from "@redlatch/core/internal";
import type { UserClient } from "./driver.ts";
import { type CloseOptions, LockConnection } from "./replacement/lock-connection.ts";
import type { Replication } from "./replicas/replication.ts";
import { requireReplicas } from "./replicas/require-replicas.ts";
import { isWorkerd, perRequest } from "./runtime/per-request.ts";
import { Sender } from "./sender.ts";
import { KnownServers } from "./server-check/known-servers.ts";
import { Reconnector } from "./server-check/reconnector.ts";
import { findMasterAddress, ServerChecks } from "./server-check/server-checks.ts";
import { Subscriber } from "./subscriber.ts";

/** The connections that an adapter keeps beside one client of the user. All nodes of that client share them. */
export class Supervisor {
  readonly #client: UserClient;
  readonly #sender: () => Sender;
  readonly #subscriber: () => Subscriber;
  readonly #servers: KnownServers;
  readonly #isWorkerd = isWorkerd();
  #reconnector: Reconnector | undefined;
  #hasSent = false;

  /**
   * @param servers - Pass it if other supervisors serve the same node, before or beside this one. The connection for
   *   locks runs on its clock.
   */
  constructor(
    userClient: UserClient,
    replication: Replication | undefined,
    servers: KnownServers = new KnownServers(),
  ) {
    const client = replication ? requireReplicas(userClient, replication) : userClient;
    this.#client = client;
    this.#servers = servers;
    this.#sender = perRequest(() => {
      // In workerd each request has a new connection, and knows nothing of earlier ones.
      const checks = this.#isWorkerd ? undefined : new ServerChecks(client, servers);
      const connection = new LockConnection(client, servers.clock, {
        onAdoption: (adopted, previous) => {
          checks?.add(adopted);
          if (previous) this.#subscriber().reopen();
        },
        onFailure: (cause) => servers.noteFailedConnection(cause, findMasterAddress(client)),
        onClose: () => this.#reconnector?.start(),
        onServerLost: () => this.#reconnector?.start(),
      });
      this.#reconnector = checks && new Reconnector(client, connection, checks, servers);
      return new Sender(client, servers.clock, connection, checks);
    });
    this.#subscriber = perRequest(() => new Subscriber(client));
  }

  /** Why commands are waiting for a connection, if they are. */
  get notReady(): string | undefined {
    // A copy of a node reads this, also at module level, where workerd has no request.
    return this.#hasSent ? this.#sender().connection.notReady : undefined;
  }

  /** Whether commands reach the server in the order of the calls. */
  get isOrdered(): boolean {
    return !this.#isWorkerd && !this.#client.hasSeveralMasters && this.#sender().isOrdered;
  }

  /** Whether no command can have been sent twice. */
  get isAtMostOnce(): boolean {
    return this.#isWorkerd || this.#sender().isAtMostOnce;
  }

  send(command: Command, options: SendOptions, nodeName: string): Promise<unknown> {
    this.#hasSent = true;
    return this.#sender().send({ command, options, nodeName, isRedirected: false });
  }

  subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    return this.#subscriber().subscribe(channel, listener);
  }

  /** The `watchServer` of its nodes. Undefined where servers are not checked. */
  get watchServer(): RedisNode["watchServer"] {
    return this.#isWorkerd
      ? undefined
      : (listener, listKeys, returning) => this.#watchServer(listener, listKeys, returning);
  }

  /** Call it when the user's client reports an error of its connection. */
  noteFailedConnection(cause: unknown): void {
    // The server is not down while our own connection works.
    if (this.#isWorkerd || this.#sender().connection.current?.isReady) return;
    this.noteFailedServer(cause, findMasterAddress(this.#client));
  }

  /** Call it when the user's Cluster reports an error of its connection to the server at this address. */
  noteFailedServer(cause: unknown, address: string | undefined): void {
    // A server that has rejected a command of the greeting is not down.
    if (isServerError(cause) && !isLoading(cause)) return;
    this.#servers.noteFailedConnection(cause, address);
  }

  /** Call it when the user's client has a socket, but may have to wait until the server has loaded its data. */
  openIfServerIsKnown(): void {
    if (this.#servers.key !== undefined) this.open();
  }

  /** Call it when the user's client connects, so that the first lock need not wait for a connection. */
  open(): void {
    // In workerd the first lock may belong to another request.
    if (this.#isWorkerd) return;
    this.#sender().connection.open();
    this.#subscriber().open();
  }

  /** Call it when the user's client has closed. */
  close(options: CloseOptions = {}): void {
    this.#sender().connection.close(options);
    this.#subscriber().close();
  }

  #watchServer(
    listener: ReplacementListener,
    listKeys: () => readonly string[],
    returning: ReturningHolders | undefined,
  ): () => void {
    const { connection } = this.#sender();
    const findAddress = (key: string): string | undefined =>
      connection.current?.driver.findMaster?.(key)?.address;
    const end = this.#servers.watch({ listener, listKeys, returning, findAddress });
    if (connection.current?.isClosed) this.#reconnector?.start();
    return end;
  }
}
