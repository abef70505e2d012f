import type { Command } from "@redlatch/core";
import { isInDatabase } from "./database.ts";
import type { UserClient } from "./driver.ts";
import { describe, isDenial, notSent } from "./errors.ts";
import { isWorkerd } from "./per-request.ts";
import { warnOnce } from "./warn.ts";

/** Sends commands over the user's own connection while the server turns duplicates away, as after `client.auth()`. */
export class Fallback {
  readonly #client: UserClient;
  #wasInDatabase = false;
  #wasUsed = false;

  constructor(client: UserClient) {
    this.#client = client;
  }

  /** The user's connection may delay and repeat commands, so their order is uncertain from then on. */
  get wasUsed(): boolean {
    return this.#wasUsed;
  }

  canHelp(cause: unknown): boolean {
    // In workerd the user's connection may belong to another request.
    return this.#client.isReady && !isWorkerd() && isDenial(cause, this.#client);
  }

  /** @param denial - Why our own connection cannot be used. Thrown if the user's connection is no better. */
  async send(command: Command, key: string, denial: unknown): Promise<unknown> {
    if (!this.#wasInDatabase) await this.#checkDatabase(key, denial);
    this.#wasUsed = true;
    // Sent together, so that no select() comes between them.
    const [isRight, reply] = await Promise.all([
      isInDatabase(this.#client, key),
      this.#client.send(command),
    ]);
    this.#wasInDatabase = isRight;
    if (!isRight) throw this.#otherDatabase(denial);
    warnOnce(
      `locks on ${this.#client.name} now share your client's connection, and waiting calls poll, because the server refuses another one (${describe(denial)}). Keep valid credentials in the client's URL or options`,
    );
    return reply;
  }

  async #checkDatabase(key: string, denial: unknown): Promise<void> {
    const client = this.#client;
    this.#wasInDatabase = await isInDatabase(client, key).catch(() => Promise.reject(denial));
    if (!this.#wasInDatabase) throw notSent(client.name, client, this.#otherDatabase(denial));
  }

  #otherDatabase(cause: unknown): Error {
    return new Error(
      `your client has left database ${this.#client.database}, and the server refuses another connection (${describe(cause)}). Put the database and valid credentials in the client's options`,
      { cause },
    );
  }
}
