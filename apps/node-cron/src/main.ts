import { Cron } from "croner";
import { Redis } from "ioredis";
import { Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";
import { ConfigError, readConfig } from "./config.ts";
import { callUrl, doNothing, type Job, type Tick } from "./job.ts";
import { Leader } from "./leader.ts";
import { runTick } from "./run-tick.ts";

const GRACE_MS = 5_000;
/** Redlatch does not extend a lock for longer by default. */
const LONGEST_RUN_MS = 3_600_000;

function start(): void {
  const { redisUrls, schedule, jobName, jobUrl, mode, lockTtlMs, replica } = readConfig(
    process.env,
  );
  const log = (event: string, more: object = {}) =>
    console.log(JSON.stringify({ time: new Date(), replica, event, ...more }));

  const clients = redisUrls.map((url) => new Redis(url));
  const nodes = clients.map((client) => ioredisNode(client));
  const redlock = new Redlock(nodes, { owner: replica });
  redlock.on("nodeFailed", ({ node, cause }) => log("node failed", { node, why: cause.message }));
  redlock.on("nodeRecovered", ({ node }) => log("node recovered", { node }));

  const stopping = new AbortController();
  const job: Job = async (tick, signal) => {
    log("started", { tick: tick.at });
    await (jobUrl ? callUrl(jobUrl, replica) : doNothing)(tick, signal);
  };
  const leader =
    mode === "leader" ? new Leader(redlock, jobName, replica, lockTtlMs, log) : undefined;
  leader?.run(stopping.signal).catch((error) => log("failed", { why: error.message }));
  const onUnreachable = (error: Error) => log("no quorum", { why: error.message });

  async function take(tick: Tick): Promise<void> {
    const { signal } = stopping;
    try {
      const outcome = leader
        ? await leader.runTick(tick, job)
        : await runTick(redlock, tick, job, signal, { lockTtlMs, onUnreachable });
      log(outcome, { tick: tick.at });
    } catch (error) {
      const event = signal.aborted ? "interrupted" : "failed";
      log(event, { tick: tick.at, why: (error as Error).message });
    }
  }

  const cron = new Cron(schedule, { timezone: "UTC" }, (self) => {
    // Uses the time on the schedule, not that of the timer, so that a run has the same name on all replicas.
    const [at] = self.previousRuns(1, new Date(Date.now() + 1));
    if (at) void take({ jobName, at, until: tickEnd(at, self.nextRun(at)) });
  });

  async function stop(why: string): Promise<void> {
    // Ctrl-C can arrive twice: from the terminal and from the package manager.
    if (stopping.signal.aborted) return;
    // In a pipe, Ctrl-C also stops the log's reader. A failed write must not crash the shutdown.
    for (const output of [process.stdout, process.stderr]) output.on("error", () => {});
    log("stopping", { why });
    cron.stop();
    stopping.abort(new Error(`${replica} shuts down`));
    // Aborts the current run, waits for it and releases its lock.
    await redlock.close({ graceMs: GRACE_MS });
    for (const client of clients) client.disconnect();
    log("stopped");
    // Ends the process even if the job ignores its signal. Its lock then expires.
    process.exit();
  }
  for (const name of ["SIGTERM", "SIGINT"]) process.on(name, () => void stop(name));
  log("waiting", { job: jobName, schedule, next: cron.nextRun() });
}

const tickEnd = (at: Date, next: Date | null): Date =>
  new Date(Math.min(at.getTime() + LONGEST_RUN_MS, next?.getTime() ?? Infinity));

try {
  start();
} catch (error) {
  if (!(error instanceof ConfigError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
