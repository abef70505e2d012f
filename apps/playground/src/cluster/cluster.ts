import { type Random, Redlock, type RedlockOptions } from "@redlatch/core";
import { type VirtualClock, virtualClock } from "@redlatch/testing";
import { Counter } from "../workers/counter.ts";
import { runWithoutLock } from "../workers/run-without-lock.ts";
import { Worker } from "../workers/worker.ts";
import { WorkerProcess } from "../workers/worker-process.ts";
import { applyToNode, applyToWorker, isPossible } from "./apply-fault.ts";
import { Ballot } from "./ballot.ts";
import { ClusterNode, RESOURCE } from "./cluster-node.ts";
import { Connection, type Message } from "./connection.ts";
import type { NodeFault, WorkerFault } from "./fault.ts";
import type { Happening, WorkerHappening } from "./happening.ts";
import { reportEvents } from "./report-events.ts";
import { SeededRandom, type Span } from "./seeded-random.ts";
import type { Conditions } from "./settings.ts";

/** How long a message takes in one direction, as between the machines of a data centre. */
const LATENCY_MS: Span = [1, 4];
const NEAR_MS: Span = [0.5, 0.8];

/** How long after each other the workers begin. */
const START_MS = 400;

/** Redis servers, and workers that compete for a lock on them. Time passes only while `clock` is advanced. */
export class Cluster {
  readonly conditions: Conditions;
  readonly clock: VirtualClock = virtualClock();
  readonly nodes: readonly ClusterNode[];
  readonly workers: readonly Worker[];
  /** The votes on the last attempt of each worker, by name. */
  readonly ballots: ReadonlyMap<string, Ballot>;
  /** The messages that are on their way. */
  readonly messages: Set<Message> = new Set();
  /** Updated by the workers under the lock. */
  readonly counter: Counter;
  /** Updated by as many workers without a lock. */
  readonly openCounter: Counter = new Counter(RESOURCE, false);
  readonly #random: SeededRandom;
  readonly #listeners = new Set<(happening: Happening) => void>();

  constructor(conditions: Conditions) {
    const { nodes, workers, fencing, seed } = conditions;
    this.conditions = conditions;
    this.#random = new SeededRandom(seed);
    this.counter = new Counter(RESOURCE, fencing);
    this.nodes = countFrom1(nodes).map((number) => new ClusterNode(`Node ${number}`, this.clock));
    const names = countFrom1(workers).map(nameWorker);
    this.ballots = new Map(names.map((name) => [name, new Ballot(this.nodes)]));
    this.workers = names.map((name, index) => this.#createWorker(name, index));
    void this.#run();
  }

  /** Calls `listener` when something has happened. */
  on(listener: (happening: Happening) => void): void {
    this.#listeners.add(listener);
  }

  /** Does something to a node, if it changes anything. Nodes are numbered from 1. */
  breakNode(number: number, fault: NodeFault): void {
    const node = this.nodes[number - 1];
    if (!node) throw new RangeError(`there is no node ${number}`);
    if (!isPossible(node, fault)) return;
    applyToNode(node, fault);
    this.#report({ kind: fault, node: node.name });
  }

  /** Does something to the process of a worker. */
  breakWorker(name: string, fault: WorkerFault): void {
    const worker = this.workers.find((worker) => worker.name === name);
    if (!worker) throw new RangeError(`there is no worker ${name}`);
    applyToWorker(worker.process, fault);
    this.#report({ kind: fault, worker: name });
  }

  /** The workers that are at work under a valid lease. */
  get holders(): readonly Worker[] {
    return this.workers.filter(({ isHolding }) => isHolding);
  }

  /** Whether a vote is on its way that can decide who gets the lock: it is free, or somebody got votes all the same. */
  get isVoting(): boolean {
    const isFree = this.holders.length === 0;
    for (const { worker } of this.messages) {
      const ballot = this.#ballotOf(worker);
      if (ballot.isOpen && (isFree || ballot.count("granted") > 0)) return true;
    }
    return false;
  }

  async #run(): Promise<void> {
    const { restartGuard, startsTogether, workMs } = this.conditions;
    // New nodes are empty, like nodes that have forgotten their locks.
    if (restartGuard) await this.workers[0]?.redlock.trustNodes();
    this.workers.forEach((worker, index) => {
      this.clock.after(startsTogether ? 0 : index * START_MS, () => void worker.run());
      const process = new WorkerProcess(this.clock);
      const random = new SeededRandom(this.conditions.seed + index + 1);
      void runWithoutLock(process, random, this.openCounter, workMs);
    });
  }

  #createWorker(name: string, index: number): Worker {
    const process = new WorkerProcess(this.clock);
    const redlock = new Redlock(
      this.nodes.map((node, at) => this.#connect(name, process, node, this.#latencyMs(index, at))),
      this.#redlockOptions(name, process),
    );
    const worker = new Worker({
      name,
      process,
      redlock,
      resource: RESOURCE,
      random: this.#random,
      counter: this.counter,
      workMs: this.conditions.workMs,
      report: (kind) => this.#reportWorker(worker, kind),
    });
    reportEvents(worker, this.#ballotOf(name), this.nodes, (kind) => {
      this.#reportWorker(worker, kind);
    });
    return worker;
  }

  #connect(worker: string, process: WorkerProcess, node: ClusterNode, latencyMs: Span): Connection {
    const { clock, messages } = this;
    const ballot = this.#ballotOf(worker);
    const random = this.#random;
    return new Connection({
      worker,
      node,
      process,
      clock,
      random,
      latencyMs,
      messages,
      ballot,
    });
  }

  /** If all workers start together, each is near to other nodes, so that it gets their votes. */
  #latencyMs(worker: number, node: number): Span {
    const { startsTogether, workers } = this.conditions;
    return startsTogether && node % workers === worker ? NEAR_MS : LATENCY_MS;
  }

  #redlockOptions(owner: string, clock: WorkerProcess): RedlockOptions {
    const { ttlMs, fencing, restartGuard } = this.conditions;
    return {
      owner,
      clock,
      random: this.#createRandom(this.#ballotOf(owner)),
      ttlMs,
      fencing,
      waitMs: Infinity,
      ...(restartGuard && { restartGuard: { maxTtlMs: ttlMs } }),
    };
  }

  /** Tells a worker's ballot which tokens its Redlock creates. */
  #createRandom(ballot: Ballot): Random {
    return {
      uniform: () => this.#random.uniform(),
      token: () => {
        const token = this.#random.token();
        ballot.noteToken(token);
        return token;
      },
    };
  }

  #ballotOf(worker: string): Ballot {
    return this.ballots.get(worker) as Ballot;
  }

  #reportWorker(worker: Worker, kind: WorkerHappening): void {
    this.#report({ kind, worker: worker.name });
    if (kind !== "started") return;
    const other = this.holders.find((holder) => holder !== worker);
    if (other) this.#report({ kind: "two-holders", worker: worker.name, other: other.name });
  }

  #report(happening: Happening): void {
    for (const listener of this.#listeners) listener(happening);
  }
}

const countFrom1 = (count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => index + 1);

/** Worker 1 is A. */
const nameWorker = (number: number): string => String.fromCharCode(64 + number);
