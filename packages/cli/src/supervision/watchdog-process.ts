import { type Deadline, KILL_EARLIER_MS, msUntil } from "./deadline.ts";
import { type JobIdentity, JobMembers, type Member } from "./job-members.ts";
import { ProcessTree } from "./process-tree.ts";

/** With this argument, `redlatch` is the watchdog of its parent. */
export const WATCHDOG_ARGUMENT = "--watchdog";

/** The machine may sleep during a longer timer. */
const LONGEST_STEP_MS = 250;

export type WatchdogMessage =
  | { readonly job: JobIdentity; readonly graceMs: number }
  | { readonly members: readonly Member[] }
  | { readonly deadline: Deadline };

/** Ends a job before its lock does, if `redlatch` is gone, stopped or blocked. */
export function runWatchdog(): void {
  // So that `killall node` and `pkill -f redlatch` do not kill it together with its parent.
  process.title = "job-watchdog";
  let members: JobMembers | undefined;
  let graceMs = 0;
  let timer: NodeJS.Timeout | undefined;
  const beginStop = (): ProcessTree | undefined => {
    members?.beginStop();
    return members && new ProcessTree(members);
  };
  const watch = (deadline: Deadline): void => {
    clearTimeout(timer);
    const leftMs = msUntil(deadline) - KILL_EARLIER_MS;
    // The pause lets it read a later deadline first, if this process was the one that stood still.
    timer = setTimeout(
      () => {
        if (leftMs <= 0) beginStop()?.kill();
        watch(deadline);
      },
      leftMs > 0 ? Math.min(leftMs, LONGEST_STEP_MS) : Math.min(10 - leftMs, LONGEST_STEP_MS),
    );
  };
  // Supervisors send these to all processes of a service.
  for (const signal of ["SIGHUP", "SIGINT", "SIGQUIT", "SIGTERM", "SIGUSR1", "SIGUSR2"])
    process.on(signal, () => {});
  process.on("message", (message: WatchdogMessage) => {
    if ("deadline" in message) return watch(message.deadline);
    if ("members" in message) return members?.replaceKept(message.members);
    members = new JobMembers(message.job);
    graceMs = message.graceMs;
  });
  process.on("disconnect", async () => {
    await beginStop()?.terminate(graceMs);
    process.exit();
  });
  process.send?.("ready");
}
