import type { Command, SendOptions } from "@redlatch/core";
import type { UserClient } from "./driver.ts";
import { LockConnection } from "./lock-connection.ts";
import { isWorkerd, perRequest } from "./per-request.ts";
import type { Replication } from "./replicas/replication.ts";
import { requireReplicas } from "./replicas/require-replicas.ts";
import { Subscriber } from "./subscriber.ts";

/** The connections that an adapter keeps beside one client of the user. All nodes of that client share them. */
export class Supervisor {
  readonly #client: UserClient;
  readonly #locks: () => LockConnection;
  readonly #subscriber: () => Subscriber;
  readonly #isWorkerd = isWorkerd();
  #hasSent = false;

  constructor(userClient: UserClient, replication: Replication | undefined) {
    const client = replication ? requireReplicas(userClient, replication) : userClient;
    this.#client = client;
    this.#locks = perRequest(() => new LockConnection(client, () => this.#subscriber().reopen()));
    this.#subscriber = perRequest(() => new Subscriber(client));
  }

  /** Why commands are waiting for a connection, if they are. */
  get notReady(): string | undefined {
    // A copy of a node reads this, also at module level, where workerd has no request.
    return this.#hasSent ? this.#locks().notReady : undefined;
  }

  /** Whether commands reach the server in the order of the calls. */
  get isOrdered(): boolean {
    return !this.#isWorkerd && !this.#client.hasSeveralMasters && this.#locks().isOrdered;
  }

  /** Whether no command can have been sent twice. */
  get isAtMostOnce(): boolean {
    return this.#isWorkerd || this.#locks().isAtMostOnce;
  }

  /** @param name - The node's name, for errors. */
  send(command: Command, options: SendOptions, name: string): Promise<unknown> {
    this.#hasSent = true;
    return this.#locks().send(command, options, name);
  }

  subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    return this.#subscriber().subscribe(channel, listener);
  }

  /** Call it when the user's client connects, so that the first lock need not wait for a connection. */
  open(): void {
    // There the first lock may belong to another request.
    if (this.#isWorkerd) return;
    this.#locks().open();
    this.#subscriber().open();
  }

  /**
   * Call it when the user's client has closed.
   *
   * @param drains - Whether commands in flight still get their answers.
   */
  close(cause?: unknown, drains = false): void {
    this.#locks().close(cause, drains);
    this.#subscriber().close();
  }
}
