import type { Command, RedisNode } from "@redlatch/core";
import { type MemoryNode, memoryNode, type VirtualClock } from "@redlatch/testing";
import type { Chance } from "../../../../packages/testing/src/simulator/random.ts";

/** How a process reaches the servers: by ordered connections that can subscribe, or by requests like those of HTTP. */
export type Transport = "connection" | "requests";

/** What has crossed the network. `bytes` counts the words of commands, replies and messages. */
export interface Traffic {
  commands: number;
  bytes: number;
  messages: number;
}

/** One direction between a process and a server. Resolves when something that is sent now arrives. */
type Wire = () => Promise<void>;

/** The default timeout of the adapter for HTTP. */
const REQUEST_TIMEOUT_MS = 1_000;

/** Memory nodes at a distance, in virtual time. */
export class Network {
  readonly servers: readonly MemoryNode[];
  traffic: Traffic = { commands: 0, bytes: 0, messages: 0 };
  readonly #clock: VirtualClock;
  readonly #chance: Chance;
  readonly #roundTripsMs: readonly number[];
  #nextDelayMs = 0;

  /** @param roundTripsMs - One for each server. Each trip varies by a fifth. */
  constructor(clock: VirtualClock, chance: Chance, roundTripsMs: readonly number[]) {
    this.servers = roundTripsMs.map((_, index) => memoryNode({ name: `server-${index}`, clock }));
    this.#clock = clock;
    this.#chance = chance;
    this.#roundTripsMs = roundTripsMs;
  }

  /**
   * The nodes of a new process.
   *
   * @param roundTripsMs - Its own round trips, if it runs in another region than most.
   */
  connect(transport: Transport, roundTripsMs: readonly number[] = this.#roundTripsMs): RedisNode[] {
    return this.servers.map((server, index) => {
      const createWire = (): Wire =>
        this.#createWire(roundTripsMs[index] as number, transport === "connection");
      return transport === "connection"
        ? this.#openConnection(server, createWire)
        : this.#sendRequests(server, createWire);
    });
  }

  /** Makes the next command slow, and on a connection also those behind it. */
  delayNextCommand(delayMs: number): void {
    this.#nextDelayMs = delayMs;
  }

  #openConnection(server: MemoryNode, createWire: () => Wire): RedisNode {
    const [there, back] = [createWire(), createWire()];
    const [subscriberThere, subscriberBack] = [createWire(), createWire()];
    const request = <Reply>(command: Command, execute: () => Promise<Reply>): Promise<Reply> => {
      this.#countCommand(command);
      return subscriberThere().then(execute).finally(subscriberBack);
    };
    return {
      name: server.name,
      ordered: true,
      atMostOnce: true,
      send: (command) => this.#exchange(server, command, there, back),
      subscribe: async (channel, listener) => {
        const onMessage = (): void => {
          this.traffic.messages++;
          this.traffic.bytes += channel.length;
          subscriberBack().then(listener);
        };
        const end = await request(["SUBSCRIBE", channel], () =>
          server.subscribe(channel, onMessage),
        );
        return () => request(["UNSUBSCRIBE", channel], end);
      },
    };
  }

  #sendRequests(server: MemoryNode, createWire: () => Wire): RedisNode {
    const wire = createWire();
    return {
      name: server.name,
      timeoutMs: REQUEST_TIMEOUT_MS,
      atMostOnce: true,
      // A request that is aborted still reaches its server, but nobody hears the reply.
      send: (command, { signal }) =>
        new Promise((resolve, reject) => {
          const onAbort = (): void => reject(signal.reason);
          signal.addEventListener("abort", onAbort);
          this.#exchange(server, command, wire, wire)
            .then(resolve, reject)
            .finally(() => signal.removeEventListener("abort", onAbort));
        }),
    };
  }

  async #exchange(server: MemoryNode, command: Command, there: Wire, back: Wire): Promise<unknown> {
    this.#countCommand(command);
    await there();
    const reply = await server.send(command).finally(back);
    this.traffic.bytes += String(reply).length;
    return reply;
  }

  #countCommand(command: Command): void {
    this.traffic.commands++;
    for (const word of command) this.traffic.bytes += word.length;
  }

  #createWire(roundTripMs: number, isOrdered: boolean): Wire {
    const clock = this.#clock;
    let lastArrivalMs = 0;
    return () => {
      const tripMs = roundTripMs * this.#chance.between(0.4, 0.6);
      const arrivalMs = clock.now + tripMs + this.#nextDelayMs;
      this.#nextDelayMs = 0;
      lastArrivalMs = isOrdered ? Math.max(arrivalMs, lastArrivalMs + 0.002) : arrivalMs;
      return new Promise((resolve) => void clock.after(lastArrivalMs - clock.now, resolve));
    };
  }
}
