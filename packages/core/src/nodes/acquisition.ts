import type { Acquisition } from "../base/redis-node.ts";
import type { Clock } from "../runtime/clock.ts";
import { shortLived } from "../runtime/short-lived.ts";

/** Describes an acquisition that begins now, for the drivers that send its commands. */
export function describeAcquisition(
  clock: Clock,
  timeoutMs: number,
  startsWork: Acquisition["startsWork"],
): Acquisition {
  const untilMs = clock.monotonicMs() + timeoutMs;
  return shortLived({ startsWork, leftMs: () => untilMs - clock.monotonicMs() });
}

/** Tells a driver that the lock is held already, so that it does not refuse the command as it would a new lock. */
export const asExtension = (acquisition: Acquisition): Acquisition => ({
  ...acquisition,
  isExtension: true,
});
