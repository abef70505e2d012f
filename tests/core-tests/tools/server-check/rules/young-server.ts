import type { History } from "../history.ts";
import { CLUSTER_START_MS, type Run } from "../runs.ts";
import {
  formatMs,
  LEAST_AGE_MS,
  TOLERANCE_MS,
  UPTIME_ERROR_MS,
  type Violation,
} from "./promises.ts";

/** When a run has accepted keys for long enough, unless it had data to load. Nobody can see that time. */
const findOldEnoughMs = ({ startMs, address }: Run): number =>
  startMs + (address === undefined ? 0 : CLUSTER_START_MS) + LEAST_AGE_MS;

/** Finds the locks that a server has granted right after its start, whatever the process has seen of an outage. */
export function findEarlyGrants({ grants }: History): Violation[] {
  return grants.flatMap(({ exchange: { contact, executedMs } }) => {
    const untilMs = findOldEnoughMs(contact.run);
    if (executedMs >= untilMs - TOLERANCE_MS) return [];
    const message = `${contact.run.id} granted a lock at ${formatMs(executedMs)}, and was too young until ${formatMs(untilMs)}`;
    return { invariant: "least age", message };
  });
}

/** Finds the locks that have waited too long for a server's start, or have asked for the age of a server known to be old. */
export function findNeedlessDelays(history: History): Violation[] {
  const messages = history.exchanges.flatMap(({ contact: { run }, ...exchange }) => {
    const { sentMs, executedMs, asksAge, missingAgeMs } = exchange;
    const latestMs = findOldEnoughMs(run) + UPTIME_ERROR_MS / 2;
    if (missingAgeMs > 0 && executedMs + missingAgeMs > latestMs + TOLERANCE_MS)
      return `${run.id} delayed a lock until ${formatMs(executedMs + missingAgeMs)} instead of ${formatMs(latestMs)}`;
    const [reading] = asksAge ? history.listReadings(run, sentMs) : [];
    if (!reading) return [];
    const knownMs = latestMs + UPTIME_ERROR_MS + reading.answeredMs - reading.executedMs;
    const isKnownToBeOld = sentMs > Math.max(knownMs, reading.answeredMs) + TOLERANCE_MS;
    return isKnownToBeOld ? `at ${formatMs(sentMs)}, a lock asked for the age of ${run.id}` : [];
  });
  return messages.map((message) => ({ invariant: "needless delay", message }));
}
