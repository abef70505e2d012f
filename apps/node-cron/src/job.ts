/** A time at which the schedule is due. */
export interface Tick {
  readonly jobName: string;
  readonly at: Date;
  /** When the next run is due, or an hour later at most. Then this one is given up. */
  readonly until: Date;
}

export const tickName = ({ jobName, at }: Tick): string => `${jobName}/${at.toISOString()}`;

/**
 * The work. It has to throw when `signal` aborts, because the lock was lost, the time is over or the process is shutting
 * down. If it returns, the run counts as done.
 */
export type Job = (tick: Tick, signal: AbortSignal) => Promise<void>;

/** Creates a job that calls a URL. The key lets the receiver recognise a repeated run. */
export const callUrl =
  (url: string, replica: string): Job =>
  async (tick, signal) => {
    const response = await fetch(url, {
      method: "POST",
      headers: { "content-type": "application/json", "idempotency-key": tickName(tick) },
      body: JSON.stringify({ job: tick.jobName, tick: tick.at, replica }),
      // A redirect may lead to a login page, whose 200 must not count as success.
      redirect: "manual",
      signal,
    });
    await response.text();
    if (!response.ok) throw new Error(`${new URL(url).host} answered ${response.status}`);
  };

/** For a first try without a URL. */
export const doNothing: Job = async () => {};
