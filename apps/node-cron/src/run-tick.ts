import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type Lease, type Redlock } from "redlatch";
import { type Job, runJob, type Tick, tickName } from "./job.ts";

/** What has happened to a run, as far as this replica knows. */
export type Outcome =
  /** This replica did it, and the others can see that. */
  | "ran"
  /** This replica did it, but lost its lock, or could not mark the run on a majority. Another one may do it again. */
  | "ran unmarked"
  /** Another replica did it. */
  | "ran elsewhere"
  /** As far as this replica knows, nobody did it before the next run was due. */
  | "given up";

export interface TickSettings {
  readonly lockTtlMs: number;
  /** Called once for each run if too many Redis servers time out or fail. The replica keeps trying. */
  readonly onUnreachable: (error: Error) => void;
}

/**
 * How long the lock of a run is kept. This has to be longer than a run and the difference between the replicas' clocks.
 */
const REMEMBERED_MS = 7_200_000;
const LOOK_AGAIN_MS = 200;

/**
 * Does a run under its lock, or waits until another replica has done it. If that replica dies, fails or shuts down, a
 * waiting one does the run again.
 */
export async function runTick(
  redlock: Redlock,
  tick: Tick,
  job: Job,
  signal: AbortSignal,
  { lockTtlMs, onUnreachable }: TickSettings,
): Promise<Outcome> {
  const timeLimit = AbortSignal.timeout(Math.max(0, tick.until.getTime() - Date.now()));
  const options = {
    ttlMs: lockTtlMs,
    signal: AbortSignal.any([signal, timeLimit]),
    // A replica whose clock is behind comes long after the run, and still finds the lock.
    minHoldMs: REMEMBERED_MS,
    // A job that returns before its signal aborts is done, even without its lock. "ran unmarked" reports that loss.
    onLost: "return",
  } as const;
  let hasBegun = false;
  const work = async (lease: Lease): Promise<Outcome> => {
    hasBegun = true;
    try {
      await runJob(job, tick, lease.signal);
    } catch (error) {
      // The run did not finish, so another replica may do it at once.
      await lease.release({ minHoldMs: 0 });
      throw error;
    }
    // A lease that has expired deletes its keys instead of keeping them.
    const wasHeld = lease.isHeld();
    const outcome = await lease.release();
    return wasHeld && outcome === "released" ? "ran" : "ran unmarked";
  };
  let told = false;
  // Checks the clock, too, because timers are late if the machine was asleep.
  while (Date.now() < tick.until.getTime()) {
    try {
      const turn = await redlock.tryUsing(`cron:${tickName(tick)}`, options, work);
      if (turn.ran) return turn.value;
      // A run in progress renews a lock of lockTtlMs. So a longer one means that the run is done.
      if ((turn.remainingMs ?? 0) > lockTtlMs) return "ran elsewhere";
    } catch (error) {
      // The time was up before this replica got the lock.
      if (!hasBegun && error === timeLimit.reason) break;
      // An error of the job is a failed run, even if it comes from another lock.
      if (hasBegun || !isRedlockError(error, "QUORUM_UNREACHABLE")) throw error;
      if (!told) onUnreachable(error);
      told = true;
    }
    // A random delay, so that replicas which have disturbed each other do not meet again.
    await sleep(LOOK_AGAIN_MS * (0.5 + Math.random()), undefined, { signal });
  }
  return "given up";
}
