import type { Cron, CronOptions } from "@nestjs/schedule";
import type { UsingOptions } from "@redlatch/core";
import { checkIdentifier, checkRuntime } from "@redlatch/core/internal";
import { injectRedlock, readRedlock } from "../inject-redlock.ts";
import { wrapMethod } from "../wrap-method.ts";
import { isInsideJob, runAsJob } from "./job-context.ts";
import { checkJobNamesAtStartUp } from "./job-names.ts";
import { addTick } from "./tick.ts";

/** The options of `@Cron`, with a required `name`, and those of `runScheduled` as `lock`. */
export type LockedCronOptions = CronOptions & {
  /** Names the job in Nest's `SchedulerRegistry`, and its lock. Each job needs its own name. */
  readonly name: string;
  /**
   * The options of `runScheduled`, such as `maxHoldMs` for a job that can take over an hour. An invalid value makes
   * every run fail, but the application still starts.
   */
  readonly lock?: UsingOptions | undefined;
};

/**
 * Takes the place of `@Cron`, and gives each run to one instance of the application, as `runScheduled` does. In the
 * method, `currentLease()` returns the lease. If an earlier run still holds the lock, the run is skipped with a
 * warning. Nest logs the error of a run, including the LeaseLostError of one that finished without its lock.
 *
 * In a scheduled run, the method's other decorators run under the lock, whatever their order. If you call the method
 * yourself, it waits for the job's lock as a `@Locked` method does, and returns a promise even if it is not async. That
 * call's `ttlMs` and `waitMs` come from `lock`, or from the `Redlock`. Runs that are due during the call are skipped.
 *
 * - The application needs `ScheduleModule.forRoot()`. On an instance that must run no jobs, pass it
 *   `{ cronJobs: false }`.
 * - On NestJS 10, install `@nestjs/schedule@6`. With version 4, the scheduler itself stops a job when clocks go back.
 * - `fireOnTick()` repeats the ID of the latest run, so it is skipped as a duplicate for `minHoldMs`. Call the method
 *   instead.
 * - A subclass that overrides the method keeps the job, unlike with `@Cron`. A direct call of the override takes no
 *   lock. To lock it, or to change the job's name or schedule, put `@LockedCron` on the override.
 * - With `waitForCompletion`, an instance skips runs without a warning while its previous scheduled run is still
 *   working. At shutdown, the job's `stop()` and `@nestjs/schedule` 12 wait for that run, and `graceMs` does not limit
 *   this. They also wait for a run that does not have its lock yet, which can take a minute if Redis is down.
 * - With Sentry's `monitorCronJobs`, the instances that skip a run report success, which can hide a failure. List the
 *   job's name in `excludeCronJobs` of `nestIntegration`, put `@SentryCron` on the method, and pass it the schedule.
 * - Your own decorator can return `LockedCron(…)`, or pass it to `applyDecorators`, as with `Locked`.
 *
 * @param schedule - A cron expression or a date, as for `@Cron`.
 * @throws TypeError if `name` is missing, or lacks a value, as `report:undefined` and `report:` do.
 * @throws Error at start-up if another cron job has the same name.
 * @example
 * ```ts
 * import { LockedCron } from "@redlatch/nestjs/schedule";
 *
 * export class CleanupService {
 *   @LockedCron("0 * * * *", { name: "cleanup" })
 *   async run(): Promise<void> {
 *     console.log("Only one instance prints this each hour.");
 *   }
 * }
 * ```
 */
export function LockedCron(
  schedule: Parameters<typeof Cron>[0],
  options: LockedCronOptions,
): {
  <Method extends () => unknown>(
    prototype: object,
    key: string | symbol,
    descriptor: TypedPropertyDescriptor<Method>,
  ): void;
  // With a second signature, TypeScript also accepts the decorator as a `MethodDecorator`, as in `applyDecorators`.
  <Method extends () => unknown>(
    prototype: object,
    key: string | symbol,
    descriptor: TypedPropertyDescriptor<Method>,
  ): void;
} {
  checkRuntime();
  if (typeof options?.name !== "string" || options.name === "") {
    throw new TypeError(
      '@LockedCron has no name for its lock: pass one, as in @LockedCron(schedule, { name: "cleanup" })',
    );
  }
  // Otherwise `runScheduled` would refuse each run.
  checkIdentifier("the name of a @LockedCron job", options.name);
  const { lock = {}, ...cron } = options;
  // In `lock`, these options say how long a scheduled run stays taken and waits for Redis. A direct call has no run.
  const directOptions = { ...lock, minHoldMs: 0, outageWaitMs: undefined };

  return (prototype, key, descriptor) => {
    wrapMethod(prototype, key, descriptor, async (object, _args, callMethod) => {
      if (isInsideJob(object, key)) return callMethod();
      return readRedlock(object, prototype, key).using(cron.name, directOptions, (lease) =>
        runAsJob(object, key, lease, callMethod),
      );
    });
    injectRedlock(prototype);
    addTick(prototype, key, { schedule, cron, lock });
    checkJobNamesAtStartUp(prototype);
  };
}
