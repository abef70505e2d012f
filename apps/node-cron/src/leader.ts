import { once } from "node:events";
import { Election, isRedlockError, type Leadership, type Redlock } from "redlatch";
import { type Job, runJob, type Tick } from "./job.ts";

type Log = (event: string, more?: object) => void;

/** The mode `leader`: one replica does all runs for as long as it is healthy. */
export class Leader {
  readonly #election: Election;
  readonly #log: Log;
  #leadership: Leadership | undefined;
  /** By the monotonic clock. */
  #leadsSinceMs = Infinity;
  /** The current runs. This replica leads until they have ended. */
  readonly #runs = new Set<Promise<void>>();

  constructor(redlock: Redlock, jobName: string, replica: string, leaseMs: number, log: Log) {
    this.#election = new Election(redlock, `cron:${jobName}`, { candidateId: replica, leaseMs });
    this.#log = log;
    this.#election.on("error", ({ error }) => log("no quorum", { why: (error as Error).message }));
    this.#election.on("deposed", ({ term, reason }) => {
      if (isRedlockError(reason, "LEASE_LOST")) log("term lost", { term, why: reason.message });
    });
  }

  /** Competes in the election until `signal` aborts. */
  run(signal: AbortSignal): Promise<void> {
    return this.#election.run((leadership) => this.#lead(leadership), { signal });
  }

  /** Does the run if this replica leads. A run that is due while nobody leads is skipped. */
  async runTick(tick: Tick, job: Job): Promise<"ran" | "left to the leader"> {
    const leadership = this.#leadership;
    if (!leadership || leadership.signal.aborted) return "left to the leader";
    // The timer was late, and an earlier leader may have done this run.
    const lateMs = Date.now() - tick.at.getTime();
    if (lateMs > performance.now() - this.#leadsSinceMs) return "left to the leader";
    const leftMs = Math.max(0, tick.until.getTime() - Date.now());
    // Unlike `AbortSignal.timeout`, this timer ends with the run, and its error names the cause.
    const timeLimit = new AbortController();
    const timer = setTimeout(() => timeLimit.abort(new Error("the run took too long")), leftMs);
    const running = runJob(job, tick, AbortSignal.any([leadership.signal, timeLimit.signal]));
    this.#runs.add(running);
    try {
      await running;
    } finally {
      clearTimeout(timer);
      this.#runs.delete(running);
    }
    return "ran";
  }

  async #lead(leadership: Leadership): Promise<void> {
    const { signal, term } = leadership;
    this.#log("leads", { term });
    this.#leadsSinceMs = performance.now();
    this.#leadership = leadership;
    if (!signal.aborted) await once(signal, "abort");
    this.#leadership = undefined;
    await Promise.allSettled(this.#runs);
    this.#log("leads no longer", { term });
  }
}
