import type { Client } from "./client.ts";

const REPLACED = new Error("a later task has taken its place");

interface WaitingTask {
  start(): void;
  reject(reason: Error): void;
}

/**
 * Runs one task at a time on the user's client, and only while that is ready. Only the latest task waits for its turn,
 * so nothing piles up while the client reconnects or is blocked.
 */
export class ClientTurns {
  readonly #client: Client;
  #isTaken = false;
  #waiting: WaitingTask | undefined;

  constructor(client: Client) {
    this.#client = client;
    client.on("ready", () => this.#startWaiting());
  }

  /** Rejects without running the task if another one arrives while it waits. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    this.#waiting?.reject(REPLACED);
    this.#waiting = undefined;
    if (this.#isFree) this.#isTaken = true;
    else await this.#waitForTurn();
    try {
      return await task();
    } finally {
      this.#isTaken = false;
      this.#startWaiting();
    }
  }

  /** In the offline queue, a command would keep `close()` waiting for a server that is down. */
  get #isFree(): boolean {
    return this.#client.isReady && !this.#isTaken;
  }

  #waitForTurn(): Promise<void> {
    return new Promise((start, reject) => {
      this.#waiting = { start, reject };
    });
  }

  #startWaiting(): void {
    if (!this.#waiting || !this.#isFree) return;
    this.#isTaken = true;
    this.#waiting.start();
    this.#waiting = undefined;
  }
}
