import { createConnection, type Socket } from "node:net";
import { encode, parse, type Reply } from "./resp.ts";

export interface RedisTarget {
  readonly host: string;
  readonly port: number;
  readonly password?: string | undefined;
}

interface Waiting {
  resolve(reply: Reply): void;
  reject(error: Error): void;
}

/** A connection to a Redis server that stays open. It is opened by the first command, and again after it was lost. */
export class RedisConnection {
  readonly #target: RedisTarget;
  readonly #waiting: Waiting[] = [];
  #socket: Socket | undefined;
  #received: Buffer = Buffer.alloc(0);

  constructor(target: RedisTarget) {
    this.#target = target;
  }

  /**
   * Sends the commands in one piece, so that those of other calls do not come in between.
   *
   * @returns One reply for each command. Error replies are values. Rejects if the connection is lost.
   */
  async send(commands: readonly (readonly string[])[]): Promise<Reply[]> {
    const socket = this.#connected();
    const replies = commands.map(() => this.#reply());
    socket.write(commands.map(encode).join(""));
    return Promise.all(replies);
  }

  close(): void {
    this.#socket?.destroy();
  }

  #connected(): Socket {
    if (this.#socket) return this.#socket;
    const { host, port, password } = this.#target;
    const socket = createConnection({ host, port, noDelay: true });
    this.#socket = socket;
    this.#received = Buffer.alloc(0);
    let cause: Error | undefined;
    socket.on("data", (chunk: Buffer) => this.#receive(chunk));
    socket.on("error", (error) => {
      cause = error;
    });
    socket.on("close", () => {
      if (this.#socket === socket) this.#socket = undefined;
      const error = new Error(`no connection to ${host}:${port}: ${cause?.message ?? "closed"}`);
      for (const { reject } of this.#waiting.splice(0)) reject(error);
    });
    if (password !== undefined) {
      // If the password is wrong, the following replies say so.
      this.#reply().catch(() => {});
      socket.write(encode(["AUTH", password]));
    }
    return socket;
  }

  #reply(): Promise<Reply> {
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  #receive(chunk: Buffer): void {
    this.#received = Buffer.concat([this.#received, chunk]);
    for (;;) {
      const parsed = parse(this.#received, 0);
      if (!parsed) return;
      this.#received = this.#received.subarray(parsed.end);
      this.#waiting.shift()?.resolve(parsed.reply);
    }
  }
}
