import type { Exchange, History, Pause } from "../history.ts";
import { CLUSTER_START_MS, listEarlier, type Run } from "../runs.ts";
import {
  formatMs,
  HOLDERS_FIRST_MS,
  LONGEST_SLEEP_MS,
  TOLERANCE_MS,
  UNSEEN_LOADING_MS,
  UPTIME_ERROR_MS,
  type Violation,
} from "./promises.ts";

/** Finds the pauses that last longer than the manual says, or have no reason. */
export function findNeedlessPauses(history: History, runs: readonly Run[]): Violation[] {
  return history.pauses.flatMap((pause) => {
    const ofShard = runs.filter(({ shard }) => shard === pause.shard);
    const limitMs = Math.max(...ofShard.map((run) => findLimitMs(history, pause, run)));
    if (pause.untilMs <= limitMs + TOLERANCE_MS) return [];
    const limit = limitMs === -Infinity ? "without a reason" : `instead of ${formatMs(limitMs)}`;
    const message = `at ${formatMs(pause.atMs)}, shard ${pause.shard} paused until ${formatMs(pause.untilMs)} ${limit}`;
    return { invariant: "needless pause", message };
  });
}

/** Until when the start or promotion of this run may pause locks. */
function findLimitMs(history: History, pause: Pause, run: Run): number {
  const [reading] = history.listReadings(run, pause.atMs);
  const earlier = listEarlier(run);
  const contacts = history.contacts.filter((contact) => earlier.includes(contact.run));
  if (!reading) return -Infinity;
  const holdersFirstMs = findLatestReadyMs(history, pause, reading) + HOLDERS_FIRST_MS;
  const hasSeenOutage =
    history.findOutageMs(run, ["reading", "acquisition", "probe"]) <= pause.atMs;
  if (contacts.length === 0) return hasSeenOutage ? holdersFirstMs : -Infinity;

  const { pauseMs } = history.traits;
  const lossMs = Math.max(...contacts.map(({ closedMs }) => closedMs));

  if (run.source === "replica") {
    const answers = earlier.flatMap((old) => history.listAnswered(old, Infinity, "ok", "ABSTAINS"));
    const answeredMs = Math.max(...answers.map(({ sentMs }) => sentMs));
    const latestMs = Math.min(lossMs, answeredMs + LONGEST_SLEEP_MS, reading.answeredMs);
    return Math.max((pause.calledMs <= latestMs ? latestMs : answeredMs) + pauseMs, holdersFirstMs);
  }
  const wasRead = (old: Run) =>
    old.address === run.address && history.listReadings(old, reading.answeredMs).length > 0;
  const hasKeptLocks = run.source === "append-only file" && earlier.some(wasRead);
  const expiryMs = hasKeptLocks
    ? -Infinity
    : Math.min(lossMs, findLatestStartMs(reading)) + pauseMs;
  return Math.max(expiryMs, holdersFirstMs);
}

/** The latest start that fits a reading. */
const findLatestStartMs = ({ contact, executedMs, answeredMs }: Exchange): number =>
  Math.min(answeredMs, contact.run.startMs + UPTIME_ERROR_MS + answeredMs - executedMs);

/** The latest time at which a run may have become ready, for all that the process has seen of it. */
function findLatestReadyMs(history: History, { atMs }: Pause, reading: Exchange): number {
  const { run } = reading.contact;
  // LOADING may have come from this run unless it came before its start, or before the reading of an earlier run.
  const readMs = listEarlier(run).map((old) => history.listReadings(old, atMs)[0]?.answeredMs ?? 0);
  const earliestStartMs = run.startMs - UPTIME_ERROR_MS - (reading.executedMs - reading.sentMs);
  const seenLoadingMs = [run, ...listEarlier(run)]
    .flatMap((loader) => history.listAnswered(loader, atMs, "LOADING"))
    .map(({ answeredMs }) => answeredMs)
    .filter((seenMs) => seenMs > Math.max(earliestStartMs, ...readMs));
  const unreadyMs = Math.max(findLatestStartMs(reading), ...seenLoadingMs);
  const mayHaveLoaded = run.source !== "nothing" || run.writesAof || seenLoadingMs.length > 0;
  const loadedMs = Math.min(
    reading.answeredMs,
    unreadyMs + (mayHaveLoaded ? UNSEEN_LOADING_MS : 0),
  );
  if (run.address === undefined) return loadedMs;
  const seenDownMs = history
    .listAnswered(run, atMs, "CLUSTERDOWN")
    .map(({ answeredMs }) => answeredMs);
  const lastDoubtMs = Math.max(run.readyMs, reading.answeredMs, ...seenDownMs);
  const acceptedMs = history.pauses.find(
    (pause) => pause.shard === run.shard && pause.atMs >= lastDoubtMs,
  )?.atMs;
  const seenReadyMs = Math.max(acceptedMs ?? Infinity, unreadyMs + CLUSTER_START_MS);
  return Math.min(seenReadyMs, Math.max(loadedMs, ...seenDownMs) + CLUSTER_START_MS);
}
