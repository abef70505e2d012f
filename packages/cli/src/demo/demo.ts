import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type RedisNode, Redlock } from "@redlatch/core";
import { DEFAULT_KEY_PREFIX, FENCE_PREFIX } from "@redlatch/core/internal";
import { tellOfFailures } from "./nodes/failures.ts";
import { heal, letHappen, planFaults, quorumSize } from "./nodes/faults.ts";
import type { NodeSet } from "./nodes/node-set.ts";
import { observe } from "./observer.ts";
import { openingLines } from "./opening.ts";
import type { DemoPlan, Span } from "./plan.ts";
import type { Proof } from "./proof.ts";
import { Race, type Section } from "./race.ts";
import { lockedSection, openSection } from "./sections.ts";
import { timeLimit } from "./time-limit.ts";
import type { View } from "./view/view.ts";

/** The time limit for the first connection, which may take long. During the race each node's own limit applies. */
const FIRST_CONTACT_MS = 2_000;

/**
 * Runs the race under the lock with faults, and then the same race without the lock.
 *
 * @throws QuorumUnreachableError if too many nodes time out or fail at the start.
 * @throws The reason of the signal if it aborts, after everything was cleaned up.
 */
export async function runDemo(
  plan: DemoPlan,
  nodeSet: NodeSet,
  view: View,
  signal: AbortSignal,
): Promise<Proof> {
  const stage = new Stage(plan, nodeSet, view, signal);
  try {
    await stage.open();
    const locked = await stage.raceUnderLock();
    signal.throwIfAborted();
    const leftBehind = await stage.clear();
    const open = await stage.raceWithoutLock(locked.updates);
    signal.throwIfAborted();
    return { locked, open, leftBehind };
  } catch (error) {
    if (signal.aborted) await stage.interrupted();
    throw error;
  } finally {
    await stage.close();
  }
}

/** What both races use, and what has to be cleaned up after them. */
class Stage {
  readonly #plan: DemoPlan;
  readonly #nodeSet: NodeSet;
  readonly #view: View;
  readonly #signal: AbortSignal;
  readonly #resource = `redlatch-demo:${randomUUID()}`;
  readonly #observer: Redlock;
  /** The nodes that the observer asks. */
  #nodes: readonly RedisNode[] = [];
  readonly #redlocks = new Map<string, Redlock>();
  readonly #startedMs = performance.now();

  constructor(plan: DemoPlan, nodeSet: NodeSet, view: View, signal: AbortSignal) {
    this.#plan = plan;
    this.#nodeSet = nodeSet;
    this.#view = view;
    this.#signal = signal;
    this.#observer = this.#newRedlock();
  }

  /** Checks that a quorum answers, and prints what is going to happen. */
  async open(): Promise<void> {
    const { nodes } = this.#nodeSet;
    const early: string[] = [];
    let tell = (text: string): void => void early.push(text);
    tellOfFailures(this.#observer, nodes, (text) => tell(text));
    const contact = { ttlMs: 2 * FIRST_CONTACT_MS, nodeTimeoutMs: FIRST_CONTACT_MS, waitMs: 0 };
    const signal = this.#signal;
    const lease = await this.#observer.acquire(this.#resource, { ...contact, signal });
    await lease.release();
    tell = (text) => this.#tell(text);
    const lines = openingLines(
      this.#plan.workers,
      this.#nodeSet,
      DEFAULT_KEY_PREFIX + this.#resource,
    );
    for (const text of [...lines, ...early]) tell(text);
  }

  async raceUnderLock(): Promise<Race> {
    const { raceMs, ttlMs } = this.#plan;
    const { nodes } = this.#nodeSet;
    const section = lockedSection((worker) => this.#createRedlock(worker), this.#resource, ttlMs);
    const race = this.#newRace(section);
    const limit = timeLimit(raceMs, this.#signal);
    const answering = await this.#answering();
    const faults = planFaults(nodes.length, answering, raceMs);
    if (faults.length === 0)
      this.#tell(
        `no node is made to fail, as a quorum needs them all: ${this.#quorumText(answering)}`,
      );
    const happened = (what: string) => this.#tell(`${what}: ${this.#quorumText(answering)}`);
    try {
      await Promise.all([
        race.run(() => true, limit.signal),
        letHappen(faults, this.#nodeSet, limit.signal, happened),
        observe(this.#observer, this.#resource, nodes, limit.signal, () => {
          // Created before the nodes are asked, because a hung one delays the answer while workers continue.
          const scene = this.#scene("With the lock", race);
          return (observation) => this.#view.show({ ...scene, observation });
        }),
      ]);
    } finally {
      limit.end();
    }
    return race;
  }

  /** Ends the faults and closes the workers' Redlocks. Returns the names of nodes that still have a key. */
  async clear(): Promise<readonly string[]> {
    heal(this.#nodeSet.nodes);
    await Promise.all([...this.#redlocks.values()].map((redlock) => redlock.close()));
    this.#redlocks.clear();
    await this.#removeFences();
    const { nodes } = await this.#observer.inspect(this.#resource);
    return nodes.filter(({ state }) => state === "held").map(({ node }) => node);
  }

  /** By themselves they would expire a day after the demo. */
  async #removeFences(): Promise<void> {
    const key = FENCE_PREFIX + DEFAULT_KEY_PREFIX + this.#resource;
    const signal = AbortSignal.timeout(this.#nodeSet.nodeTimeoutMs);
    const late = new Promise((resolve) => signal.addEventListener("abort", resolve));
    const removed = this.#nodes.map((node) => node.send(["DEL", key], { key, signal }));
    await Promise.race([Promise.allSettled(removed), late]);
  }

  /** Runs the same number of updates as under the lock. */
  async raceWithoutLock(updates: number): Promise<Race> {
    const race = this.#newRace(openSection);
    const ended = new AbortController();
    let begun = 0;
    this.#tell(`the same ${updates} updates without the lock`);
    const drawing = this.#draw("Without the lock", race, ended.signal);
    await race.run(() => begun++ < updates, this.#signal);
    ended.abort();
    await drawing;
    return race;
  }

  /** Prints that a stopped demo leaves nothing behind. */
  async interrupted(): Promise<void> {
    const leftBehind = await this.clear();
    const keys = leftBehind.length === 0 ? "no key is left" : `keys expire on ${leftBehind}`;
    this.#tell(`all nodes are as before, the lock is released, ${keys}`);
  }

  /** Removes all timers, connections and keys. May be called after `clear`. */
  async close(): Promise<void> {
    heal(this.#nodeSet.nodes);
    const redlocks = [...this.#redlocks.values(), this.#observer];
    await Promise.all(redlocks.map((redlock) => redlock.close()));
  }

  /** Returns the indexes of the nodes that answer. */
  async #answering(): Promise<readonly number[]> {
    const { nodes } = await this.#observer.inspect(this.#resource);
    return nodes.flatMap(({ state }, index) => (state === "failed" ? [] : [index]));
  }

  #quorumText(answering: readonly number[]): string {
    const { nodes } = this.#nodeSet;
    const up = answering.filter((index) => nodes[index]?.state === "up").length;
    return `${up} of ${nodes.length} answer, quorum ${quorumSize(nodes.length)}`;
  }

  async #draw(title: string, race: Race, ended: AbortSignal): Promise<void> {
    while (!ended.aborted) {
      this.#view.show(this.#scene(title, race));
      await sleep(100, undefined, { signal: ended }).catch(() => {});
    }
  }

  #newRace(section: Section): Race {
    const { workers, pauseMs, restMs } = this.#plan;
    return new Race({
      workers,
      section,
      pause: () => sleep(pickWithin(pauseMs)),
      rest: () => sleep(pickWithin(restMs)),
      nowMs: () => this.#elapsedMs(),
      onTurn: (turn) => this.#view.turn(this.#elapsedMs(), turn),
    });
  }

  #createRedlock(worker: string): Redlock {
    return this.#redlocks.getOrInsertComputed(worker, () => this.#newRedlock());
  }

  #newRedlock(): Redlock {
    const { nodeTimeoutMs } = this.#nodeSet;
    const nodes = this.#nodeSet.connect();
    if (this.#nodes.length === 0) this.#nodes = nodes;
    const redlock = new Redlock(nodes, {
      ttlMs: this.#plan.ttlMs,
      nodeTimeoutMs,
      // The servers may belong to an application, and keep no key of the demo.
      onNodeListMismatch: "ignore",
      // The lock protects only the demo's counter.
      allowEviction: true,
    });
    // Shown by the demo itself.
    redlock.on("nodeFailed", () => {});
    return redlock;
  }

  #scene(title: string, race: Race) {
    return {
      title,
      elapsedMs: this.#elapsedMs(),
      totalMs: this.#plan.totalMs,
      race: race.snapshot(),
    };
  }

  #tell(text: string): void {
    this.#view.tell(this.#elapsedMs(), text);
  }

  #elapsedMs(): number {
    return performance.now() - this.#startedMs;
  }
}

const pickWithin = ([least, most]: Span): number => least + Math.random() * (most - least);
