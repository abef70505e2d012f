import { isRedlockError, type Lease, type Redlock } from "@redlatch/core";
import type { WorkerHappening } from "../cluster/happening.ts";
import type { SeededRandom, Span } from "../cluster/seeded-random.ts";
import type { Counter } from "./counter.ts";
import type { WorkerProcess } from "./worker-process.ts";

/**
 * `writing` means that the worker has checked its lease, and its write is on the way. If the lease expires meanwhile,
 * it is `late`.
 */
export type WorkerState =
  "resting" | "waiting" | "working" | "writing" | "late" | "releasing" | "lost" | "refused";

export interface WorkerOptions {
  readonly name: string;
  readonly resource: string;
  readonly process: WorkerProcess;
  readonly redlock: Redlock;
  readonly random: SeededRandom;
  readonly counter: Counter;
  /** How long the worker takes between reading and writing. */
  readonly workMs: Span;
  readonly report: (kind: WorkerHappening) => void;
}

/** Between two turns, so that others get a turn. */
export const REST_MS: Span = [300, 700];

/** How long a write is on its way. Shorter than the time that a key outlives its lease, which is 1 % of the TTL. */
const WRITE_MS = 15;

/** How long a worker shows that it has lost its lock, before it tries again. */
const SHOCK_MS = 1_200;

/** A program that updates the counter under the lock, again and again. */
export class Worker {
  readonly name: string;
  readonly process: WorkerProcess;
  readonly redlock: Redlock;
  readonly #options: WorkerOptions;
  #state: WorkerState = "resting";
  #lease: Lease | undefined;
  #updates = 0;

  constructor(options: WorkerOptions) {
    this.#options = options;
    this.name = options.name;
    this.process = options.process;
    this.redlock = options.redlock;
  }

  get state(): WorkerState {
    if (this.remainingMs > 0) return this.#state;
    if (this.#state === "writing") return "late";
    return this.#state === "working" ? "lost" : this.#state;
  }

  get updates(): number {
    return this.#updates;
  }

  /** How long it may believe that it holds the lock. Does not touch the lease, which would change if it has expired. */
  get remainingMs(): number {
    return Math.max(0, (this.#lease?.deadline ?? 0) - this.process.wallMs());
  }

  /** Whether it is at work under a lease that is valid. */
  get isHolding(): boolean {
    return this.state === "working" || this.state === "writing";
  }

  /** Works for ever. */
  async run(): Promise<never> {
    const { process, random, redlock, resource, report } = this.#options;
    for (;;) {
      this.#state = "waiting";
      try {
        await redlock.using(resource, (lease) => this.#update(lease));
        this.#state = "resting";
      } catch (error) {
        if (isRedlockError(error, "LEASE_LOST")) this.#state = "lost";
        else if (isRedlockError(error, "STALE_TOKEN")) this.#state = "refused";
        else throw error;
        report(error.value === "written" ? "lost-after-write" : this.#state);
        await process.sleep(SHOCK_MS);
      }
      await process.sleep(random.between(REST_MS));
    }
  }

  async #update(lease: Lease): Promise<"written"> {
    const { process, random, counter, workMs, report } = this.#options;
    this.#lease = lease;
    try {
      this.#state = "working";
      report("started");
      const read = counter.value;
      await process.sleep(random.between(workMs), lease.signal);
      lease.assertHeld();
      this.#state = "writing";
      report("checked");
      await process.sleep(WRITE_MS);
      const { lostUpdates } = counter;
      counter.write(read + 1, lease.fencingToken);
      this.#updates++;
      report(counter.lostUpdates > lostUpdates ? "overwrote" : "wrote");
      return "written";
    } finally {
      if (this.state === "writing") this.#state = "releasing";
      this.#lease = undefined;
    }
  }
}
