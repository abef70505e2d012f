import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

/** The current faults. All connections of a proxy share them and read them anew for each piece of data. */
export interface ProxyFaults {
  requestDelayMs: number;
  replyDelayMs: number;
  /** Infinity if nothing is throttled. */
  bytesPerSecond: number;
  repliesToDrop: number;
  halfOpen: boolean;
}

/** A driver's connection: its socket, the socket to the server, and the faults between them. */
export class ProxyConnection {
  readonly #client: Socket;
  readonly #server: Socket;
  readonly #faults: ProxyFaults;
  #isForgotten = false;

  constructor(client: Socket, server: Socket, faults: ProxyFaults) {
    this.#client = client;
    this.#server = server;
    this.#faults = faults;
    const bytesPerSecond = () => faults.bytesPerSecond;
    const requests = new Lane(server, () => faults.requestDelayMs, bytesPerSecond);
    const replies = new Lane(client, () => faults.replyDelayMs, bytesPerSecond);
    client.on("data", (chunk: Buffer) =>
      this.#isForgotten ? this.cut() : requests.forward(chunk),
    );
    server.on("data", (chunk: Buffer) =>
      this.#dropsReply() ? this.cut() : replies.forward(chunk),
    );
    client.on("end", () => requests.end());
    server.on("end", () => replies.end());
    for (const socket of [client, server]) {
      socket.on("error", () => this.cut());
      socket.on("close", () => this.cut());
    }
  }

  cut(): void {
    this.#client.resetAndDestroy();
    this.#server.resetAndDestroy();
  }

  forget(): void {
    this.#isForgotten = true;
  }

  pause(): void {
    this.#client.pause();
    this.#server.pause();
  }

  resume(): void {
    this.#client.resume();
    this.#server.resume();
  }

  #dropsReply(): boolean {
    if (this.#faults.repliesToDrop === 0) return false;
    this.#faults.repliesToDrop -= 1;
    return true;
  }
}

/** One direction of a connection. Delivers data in order, each piece after the requested delay. */
class Lane {
  readonly #destination: Socket;
  readonly #delayMs: () => number;
  readonly #bytesPerSecond: () => number;
  #last: Promise<void> | undefined;

  constructor(destination: Socket, delayMs: () => number, bytesPerSecond: () => number) {
    this.#destination = destination;
    this.#delayMs = delayMs;
    this.#bytesPerSecond = bytesPerSecond;
  }

  forward(chunk: Buffer): void {
    this.#enqueue(() => this.#destination.write(chunk), chunk.length);
  }

  end(): void {
    this.#enqueue(() => this.#destination.end(), 0);
  }

  #enqueue(deliver: () => void, bytes: number): void {
    const delayMs = this.#delayMs();
    const isFree = this.#transmissionMs(bytes) === 0;
    // Without faults, data is forwarded synchronously, so that an idle proxy costs no more than its two sockets.
    if (delayMs === 0 && isFree && this.#last === undefined) {
      deliver();
      return;
    }
    const due = sleep(delayMs, undefined, { ref: false });
    const delivered = Promise.all([this.#last, due]).then(async () => {
      // Uses the current rate, so that data which still waits is delivered at full speed after heal().
      const transmissionMs = this.#transmissionMs(bytes);
      if (transmissionMs > 0) await sleep(transmissionMs, undefined, { ref: false });
      if (this.#last === delivered) this.#last = undefined;
      if (!this.#destination.destroyed) deliver();
    });
    this.#last = delivered;
  }

  #transmissionMs(bytes: number): number {
    return (bytes / this.#bytesPerSecond()) * 1_000;
  }
}
