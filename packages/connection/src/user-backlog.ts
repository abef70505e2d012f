import { systemClock } from "@redlatch/core/internal";
import { BacklogLimit } from "./backlog-limit.ts";

/** Our unanswered commands on a connection of the user, which keeps them for as long as it is blocked or reconnects. */
export class UserBacklog {
  readonly #limit = new BacklogLimit(systemClock);
  /** The oldest comes first. */
  readonly #commands = new Set<{ readonly sinceMs: number }>();

  /** Calls `send`, or rejects with `refusal` if many commands have long been unanswered. */
  async send<T>(send: () => Promise<T>, refusal: unknown): Promise<T> {
    const [oldest] = this.#commands;
    if (!this.#limit.admit(this.#commands.size, oldest?.sinceMs)) throw refusal;
    const command = { sinceMs: performance.now() };
    this.#commands.add(command);
    try {
      return await send();
    } finally {
      this.#commands.delete(command);
    }
  }
}
