import type { Command } from "@redlatch/core";
import { errorText, isLoginRefused } from "@redlatch/core/internal";
import { BEFORE_MOVING, isInDatabase } from "./database.ts";
import type { UserClient } from "./driver.ts";
import { refuseGrant, refuseLock } from "./errors.ts";
import { isWorkerd } from "./runtime/per-request.ts";
import { warnOnce } from "./runtime/warn.ts";
import { UserBacklog } from "./user-backlog.ts";

/** Whether the user's connection can stand in for one of ours that has failed with `cause`. */
export function canFallBack(client: UserClient, cause: unknown): boolean {
  // In workerd the user's connection may belong to another request.
  return client.isReady && !isWorkerd() && isLoginRefused(cause, client);
}

/** Does not begin with the server's code, which the core would take for a rejection of the command that has run. */
const createCheckError = (cause: unknown): Error =>
  new Error(`cannot check the database of your client: ${errorText(cause)}`, { cause });

/** Sends commands over the user's own connection while the server turns ours away, as after `client.auth()`. */
export class Fallback {
  readonly #client: UserClient;
  readonly #backlog = new UserBacklog();
  #wasInDatabase = false;
  #wasUsed = false;

  constructor(client: UserClient) {
    this.#client = client;
  }

  /** The user's connection may delay and repeat commands, so their order is uncertain from then on. */
  get wasUsed(): boolean {
    return this.#wasUsed;
  }

  /** @param loginError - Why our own connection cannot be used. Thrown if the user's connection is no better. */
  send(command: Command, key: string, loginError: unknown): Promise<unknown> {
    return this.#backlog.send(() => this.#sendWithCheck(command, key, loginError), loginError);
  }

  async #sendWithCheck(command: Command, key: string, loginError: unknown): Promise<unknown> {
    if (!this.#wasInDatabase) await this.#checkDatabase(key, loginError);
    this.#wasUsed = true;
    // Sent together, so that no select() comes between them.
    const [check, reply] = await Promise.allSettled([
      isInDatabase(this.#client, key),
      this.#client.send(command),
    ]);
    if (reply.status === "rejected") throw reply.reason;
    if (check.status === "rejected") throw createCheckError(check.reason);
    this.#wasInDatabase = check.value;
    if (!this.#wasInDatabase) throw refuseGrant(this.#describe(loginError), { cause: loginError });
    warnOnce(
      `locks on ${this.#client.name} now share your client's connection, and waiting calls poll, because the server refuses another one (${errorText(loginError)}). Keep valid credentials in the client's URL or options`,
    );
    return reply.value;
  }

  async #checkDatabase(key: string, loginError: unknown): Promise<void> {
    const client = this.#client;
    this.#wasInDatabase = await isInDatabase(client, key).catch(() => Promise.reject(loginError));
    if (!this.#wasInDatabase) throw refuseLock(this.#describe(loginError), { cause: loginError });
  }

  #describe(loginError: unknown): string {
    const { database } = this.#client;
    return `it has left database ${database}, and the server refuses another connection (${errorText(loginError)}). Give Redlatch a client for database ${database} with valid credentials in its options, which leaves the locks where they are. Or put the other database and valid credentials in the client's options. ${BEFORE_MOVING}`;
  }
}
