import {
  type NamedLock,
  ReadWriteLock,
  type RedisNode,
  Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import { type MemoryNode, memoryNode, type VirtualClock, virtualClock } from "@redlatch/testing";
import { Chance } from "@redlatch/testing/simulator";

/** Servers at a distance, and any number of processes with connections and random numbers of their own. */
export class Deployment {
  readonly clock: VirtualClock = virtualClock();
  readonly servers: readonly MemoryNode[];
  /** By server. Each message varies by a fifth. */
  readonly roundTripsMs: number[];
  readonly #chance = new Chance(1);
  #tokens = 0;

  constructor(count: number, roundTripMs = 1) {
    const { clock } = this;
    this.servers = Array.from({ length: count }, (_, at) => memoryNode({ name: `s${at}`, clock }));
    this.roundTripsMs = this.servers.map(() => roundTripMs);
  }

  /** A new process. `adapt` can replace its nodes, and `Version` is the class of another release. */
  redlock(
    options: RedlockOptions = {},
    adapt = (node: RedisNode): RedisNode => node,
    Version: typeof Redlock = Redlock,
  ): Redlock {
    const random = { uniform: () => this.#chance.uniform(), token: () => `t${++this.#tokens}` };
    const nodes = this.servers.map((server, index) => adapt(this.#connect(server, index)));
    return new Version(nodes, { clock: this.clock, random, ...options });
  }

  /** Lets a node subscribe to the channels of its server. `onMessage` is called for each message that it gets. */
  subscribing(node: RedisNode, onMessage?: () => void): RedisNode {
    const server = this.servers.find(({ name }) => name === node.name)!;
    return {
      ...node,
      subscribe: (channel, listener) =>
        server.subscribe(channel, () => {
          onMessage?.();
          listener();
        }),
    };
  }

  /** A time between half of `ms` and one and a half. */
  vary(ms: number): number {
    return ms * this.#chance.between(0.5, 1.5);
  }

  /** The time until the next of independent events that come every `meanMs` on average. */
  nextArrivalMs(meanMs: number): number {
    return -meanMs * Math.log(1 - this.#chance.uniform());
  }

  run<Value>(promise: Promise<Value>): Promise<Value> {
    return this.clock.runUntil(promise, 120_000);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(ms, resolve));
  }

  #connect(server: MemoryNode, index: number): RedisNode {
    const [there, back] = [this.#direction(index), this.#direction(index)];
    return {
      name: server.name,
      ordered: true,
      send: (command) => there().then(() => server.send(command).finally(back)),
    };
  }

  /** Delays the messages of one direction, and keeps their order. */
  #direction(index: number): () => Promise<void> {
    let arrivalMs = 0;
    return () => {
      const delayMs = this.roundTripsMs[index]! * this.#chance.between(0.4, 0.6);
      arrivalMs = Math.max(arrivalMs + 0.001, this.clock.now + delayMs);
      return this.sleep(arrivalMs - this.clock.now);
    };
  }
}

export type Kind = "lock" | "permit" | "reader" | "writer";

export const KINDS: readonly Kind[] = ["lock", "permit", "reader", "writer"];

/** The same methods for each kind of lock. The semaphore has one permit. */
export function createLock(
  kind: Kind,
  redlock: Redlock,
  name = "a",
): Pick<NamedLock, "acquire" | "tryUsing"> {
  if (kind === "permit") return new Semaphore(redlock, name, 1);
  if (kind === "reader") return new ReadWriteLock(redlock, name).read;
  if (kind === "writer") return new ReadWriteLock(redlock, name).write;
  return {
    acquire: (options) => redlock.acquire(name, options),
    tryUsing: redlock.tryUsing.bind(redlock, name) as NamedLock["tryUsing"],
  };
}
