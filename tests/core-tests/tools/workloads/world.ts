import type * as currentCore from "@redlatch/core";
import type { Redlock, RedlockOptions } from "@redlatch/core";
import { type VirtualClock, virtualClock } from "@redlatch/testing";
import { Chance } from "../../../../packages/testing/src/simulator/random.ts";
import type { Release } from "../../test/released-version/releases.ts";
import { Network } from "./network.ts";

/** The core of this checkout, or that of a release. */
export type Core = typeof currentCore;

/** What the processes of a workload are: they subscribe, they poll over HTTP, or they are requests of a Worker. */
export type Client = "subscribers" | "pollers" | "a Worker";

/** Runs work under some kind of lock. */
export type Lock = (work: () => Promise<void>) => Promise<unknown>;

/** One or several rows of the table. */
export interface Workload {
  readonly name: string;
  /** Each of these has a row. */
  readonly clients: readonly Client[];
  /** The round trip to each server, in milliseconds. */
  readonly roundTripsMs: readonly number[];
  /** How often it runs, if the figures of a single run depend too much on chance. */
  readonly runs?: number;
  /** A release that some of its processes run, as during a rolling deployment. `run` then gets its core. */
  readonly mixedWith?: Release;
  run(world: World, releasedCore?: Core): Promise<unknown>;
}

const TOKEN_LENGTH = 22;

/** A workload that takes longer, in virtual time, has hung. */
const LONGEST_RUN_MS = 3_600_000;

/** The servers, processes and calls of one run of a workload. */
export class World {
  readonly core: Core;
  readonly clock: VirtualClock = virtualClock();
  readonly network: Network;
  /** For arrivals and holds. They depend neither on the seed, nor on how many random numbers the core draws. */
  readonly chance: Chance;
  /** For each call: how long it has waited for its lock, its result or its refusal. */
  waitsMs: number[] = [];
  timeouts = 0;
  readonly #client: Client;
  readonly #chanceOfCore: Chance;
  #tokens = 0;

  constructor(core: Core, client: Client, roundTripsMs: readonly number[], seed: number) {
    this.core = core;
    this.network = new Network(this.clock, new Chance(seed, "network"), roundTripsMs);
    this.chance = new Chance(1, "load");
    this.#client = client;
    this.#chanceOfCore = new Chance(seed, "core");
  }

  /** Starts a process, or a request of the Worker. It may have round trips of its own, or run another version. */
  start(
    options: RedlockOptions = {},
    roundTripsMs?: readonly number[],
    core: Core = this.core,
  ): Redlock {
    const transport = this.#client === "subscribers" ? "connection" : "requests";
    const nodes = this.network.connect(transport, roundTripsMs);
    const random = {
      uniform: () => this.#chanceOfCore.uniform(),
      token: () => String(++this.#tokens).padStart(TOKEN_LENGTH, "t"),
    };
    // The core recognises a Worker by this global.
    if (this.#client === "a Worker") Reflect.set(globalThis, "WebSocketPair", class {});
    const redlock = new core.Redlock(nodes, { clock: this.clock, random, ...options });
    Reflect.deleteProperty(globalThis, "WebSocketPair");
    redlock.on("nodeFailed", () => {});
    return redlock;
  }

  /** Makes a call that counts, and whose work takes `holdMs`. */
  async call(lock: Lock, holdMs = 0): Promise<void> {
    const startMs = this.clock.now;
    let waitedMs: number | undefined;
    try {
      await lock(() => {
        waitedMs = this.clock.now - startMs;
        return this.sleep(holdMs);
      });
    } catch (error) {
      const { isRedlockError } = this.core;
      const isRefused =
        isRedlockError(error, "RESOURCE_HELD") || isRedlockError(error, "QUORUM_UNREACHABLE");
      if (!isRefused && (error as Error).name !== "AbortError") throw error;
      this.timeouts++;
    }
    this.waitsMs.push(waitedMs ?? this.clock.now - startMs);
  }

  /** Forgets the calls and the traffic so far, because they have only prepared the workload. */
  startCounting(): void {
    this.waitsMs = [];
    this.timeouts = 0;
    this.network.traffic = { commands: 0, bytes: 0, messages: 0 };
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.after(ms, resolve));
  }

  /** Lets time pass until `work` ends. It is several times as fast as `clock.runUntil`, which waits for the event loop. */
  async run(work: Promise<unknown>): Promise<void> {
    let hasEnded = false;
    const end = (): void => {
      hasEnded = true;
    };
    work.then(end, end);
    for (;;) {
      await new Promise((resolve) => process.nextTick(resolve));
      if (hasEnded) break;
      if (this.clock.now > LONGEST_RUN_MS || !this.clock.runNext())
        throw new Error("the workload does not end");
    }
    await work;
  }
}
