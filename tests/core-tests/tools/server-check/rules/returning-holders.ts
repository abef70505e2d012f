import type { Exchange, History, Period } from "../history.ts";
import { listEarlier, type Run } from "../runs.ts";
import {
  formatMs,
  HOLDERS_FIRST_MS,
  LEAST_AGE_MS,
  LONGEST_NOTICE_MS,
  NOTICE_UPDATE_MS,
  POLL_MS,
  TOLERANCE_MS,
  UNSEEN_LOADING_MS,
  UPTIME_ERROR_MS,
  type Violation,
} from "./promises.ts";

/** Finds the locks that were granted while a holder had reached the server, and its keys were not back. */
export function findOvertakenHolders(history: History, all: readonly History[]): Violation[] {
  return history.grants.flatMap(({ exchange }) => {
    const { contact, executedMs } = exchange;
    const isOvertaken = (holder: History): boolean => {
      const period = findReturn(holder, contact.run);
      return period !== undefined && period.fromMs < executedMs && executedMs < period.toMs;
    };
    if (!mustLook(history, exchange) || !all.some(isOvertaken)) return [];
    const message = `${contact.run.id} granted a lock at ${formatMs(executedMs)}, while a holder was returning`;
    return { invariant: "keys first", message };
  });
}

/** From a holder's first reading of a run until its keys are back. Undefined if nothing is promised to this holder. */
function findReturn(holder: History, run: Run): Period | undefined {
  const reading = findFirstReading(holder, run);
  if (!reading || !isWellConnected(holder) || run.address !== undefined) return undefined;
  const knewEarlier = listEarlier(run).some((old) => holder.listReadings(old, reading.sentMs)[0]);
  if (!knewEarlier || reading.answeredMs === Infinity) return undefined;
  const backMs = reading.answeredMs + holder.traits.returnMs;
  const toMs = Math.min(backMs, reading.sentMs + LONGEST_NOTICE_MS) - TOLERANCE_MS;
  return { fromMs: reading.executedMs, toMs };
}

const findFirstReading = ({ exchanges }: History, run: Run): Exchange | undefined =>
  exchanges.find(
    ({ contact, kind, outcome }) => contact.run === run && kind === "reading" && outcome === "ok",
  );

const isWellConnected = ({ traits }: History): boolean =>
  traits.isHolder && !traits.hasLateReadings && traits.cuts.length === 0;

/** Whether the manual promises that this acquisition looks for a notice. */
function mustLook(history: History, { contact: { run }, sentMs }: Exchange): boolean {
  const [reading] = history.listReadings(run, sentMs);
  if (!reading || sentMs < run.startMs + LEAST_AGE_MS + LONGEST_NOTICE_MS) return true;
  const knewEarlier = listEarlier(run).some((old) => history.listReadings(old, reading.sentMs)[0]);
  if (knewEarlier && sentMs < reading.contact.openedMs + LONGEST_NOTICE_MS) return true;
  return history.noticePauses.some(
    ({ atMs }) => reading.sentMs < atMs && atMs < sentMs && sentMs < atMs + LONGEST_NOTICE_MS,
  );
}

/** Finds the locks that have met a notice which no holder needed, have slept too long, or have looked on an old server. */
export function findNeedlessNotices(history: History, all: readonly History[]): Violation[] {
  const messages = history.exchanges.flatMap((exchange) => {
    const { contact, sentMs, executedMs, asksNotice, hasMetNotice } = exchange;
    const { run } = contact;
    if (hasMetNotice && all.every((holder) => findNoticeEndMs(holder, run) < executedMs))
      return `${run.id} had a notice at ${formatMs(executedMs)}, which no holder needed`;
    const isTooLate = asksNotice && sentMs > findLookingEndMs(history, exchange) + TOLERANCE_MS;
    return isTooLate ? `at ${formatMs(sentMs)}, a lock looked for a notice on ${run.id}` : [];
  });
  for (const { atMs, untilMs } of history.noticePauses)
    if (untilMs - atMs > POLL_MS + TOLERANCE_MS)
      messages.push(`at ${formatMs(atMs)}, a lock slept until ${formatMs(untilMs)} for a notice`);
  return messages.map((message) => ({ invariant: "surplus notice", message }));
}

/** When a holder's notice has to be gone from a run. One that cannot be removed lives as long as any holder's has to. */
function findNoticeEndMs(holder: History, run: Run): number {
  const reading = holder.exchanges.findLast(
    ({ contact, hasLeftNotice }) => contact.run === run && hasLeftNotice,
  );
  if (!reading) return -Infinity;
  if (!isWellConnected(holder)) return reading.executedMs + 2 * LONGEST_NOTICE_MS;
  const { returnMs, latencyMs } = holder.traits;
  const endMs = Math.min(reading.answeredMs + returnMs, reading.sentMs + LONGEST_NOTICE_MS);
  return endMs + NOTICE_UPDATE_MS + latencyMs + TOLERANCE_MS;
}

/** From when a process knows that a run has no notice. Infinity before it has read any. */
function findLookingEndMs(history: History, { contact: { run }, sentMs }: Exchange): number {
  if (run.address !== undefined) return -Infinity;
  const [reading] = history.listReadings(run, sentMs);
  if (!reading) return Infinity;
  const metMs = history.noticePauses.findLast(({ atMs }) => atMs <= sentMs)?.untilMs ?? -Infinity;
  const startedMs = reading.answeredMs + Math.max(UPTIME_ERROR_MS, HOLDERS_FIRST_MS);
  const isOld = run.startMs + UNSEEN_LOADING_MS + 3 * LONGEST_NOTICE_MS < reading.sentMs;
  const isFirst = history.contacts.every((contact) => contact.run === run);
  if (isOld && isFirst && metMs === -Infinity) return reading.answeredMs;
  return Math.max(startedMs, metMs) + LONGEST_NOTICE_MS;
}
