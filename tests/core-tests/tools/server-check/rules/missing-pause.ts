import type { Contact, Exchange, Grant, History } from "../history.ts";
import { listEarlier, type Run } from "../runs.ts";
import {
  CONNECTED_MS,
  formatMs,
  HOLDERS_FIRST_MS,
  LONGEST_SLEEP_MS,
  TOLERANCE_MS,
  UNSEEN_LOADING_MS,
  type Violation,
} from "./promises.ts";

/** The connection by which a process knew an earlier run. */
interface Acquaintance {
  readonly contact: Contact;
  readonly wasRead: boolean;
}

/** Finds the locks that were granted although the manual promises a pause. */
export function findMissingPauses(history: History): Violation[] {
  return history.grants.flatMap((grant) => {
    const { contact, executedMs } = grant.exchange;
    const earlier = findAcquaintance(history, grant);
    const suspectsRestart = earlier !== undefined || hasSeenOutage(history, grant);
    const pauses = [
      ["expiry", earlier ? findExpiryMs(history, grant, earlier) : -Infinity],
      ["holders first", suspectsRestart ? findHoldersFirstMs(history, grant) : -Infinity],
    ] as const;
    return pauses
      .filter(([, untilMs]) => executedMs < untilMs - TOLERANCE_MS)
      .map(([invariant, untilMs]) => ({
        invariant,
        message: `${contact.run.id} granted a lock at ${formatMs(executedMs)}, and had to pause until ${formatMs(untilMs)}`,
      }));
  });
}

/** Undefined in the cases in which the manual says that a process does not notice a restart or failover. */
function findAcquaintance(history: History, { exchange }: Grant): Acquaintance | undefined {
  const { run } = exchange.contact;
  const isComparable = (earlier: Run): boolean =>
    earlier.address === run.address || earlier === run.previous;
  for (const earlier of listEarlier(run).filter(isComparable)) {
    const reading = history.listReadings(earlier, exchange.sentMs).at(-1);
    if (reading) return { contact: reading.contact, wasRead: true };
  }
  // Without a reading, only an uptime that is shorter than a connection shows a change.
  if (run.address !== undefined || run.source === "replica") return undefined;
  const contact = history.contacts.findLast(
    (contact) =>
      listEarlier(run).includes(contact.run) &&
      Math.min(history.findLossMs(contact), contact.run.endMs) - contact.openedMs >= CONNECTED_MS,
  );
  return contact && { contact, wasRead: false };
}

/** Whether a process that knew no earlier run had a sign of an outage when it first read this one. */
function hasSeenOutage(history: History, { exchange }: Grant): boolean {
  const { run } = exchange.contact;
  const [reading] = history.listReadings(run, exchange.sentMs);
  const wasDown = history
    .listAnswered(run, exchange.sentMs, "CLUSTERDOWN")
    .some(({ kind }) => kind === "acquisition");
  return (
    wasDown ||
    history.findOutageMs(run, ["reading", "acquisition"]) < (reading?.answeredMs ?? exchange.sentMs)
  );
}

/** When the locks that the server may have forgotten have expired. */
function findExpiryMs(history: History, grant: Grant, earlier: Acquaintance): number {
  const { run } = grant.exchange.contact;
  if (run.source === "append-only file" && earlier.wasRead) return -Infinity;
  const stopMs = Math.min(history.findLossMs(earlier.contact), earlier.contact.run.endMs);
  if (run.source !== "replica") return stopMs + history.traits.pauseMs;
  const answeredMs = findLastAnswerMs(history, earlier.contact);
  const wasWaiting = grant.calledMs <= answeredMs;
  const fromMs = wasWaiting ? Math.min(stopMs, answeredMs + LONGEST_SLEEP_MS) : answeredMs;
  return fromMs + history.traits.pauseMs;
}

/** Of commands that overlap, an adapter need only watch the first. */
function findLastAnswerMs(history: History, contact: Contact): number {
  const isRelevant = (exchange: Exchange) =>
    exchange.contact === contact && exchange.kind !== "probe";
  const last = history.listAnswered(contact.run, Infinity, "ok", "ABSTAINS").findLast(isRelevant);
  if (!last) return -Infinity;
  const overlapsLast = (exchange: Exchange) =>
    isRelevant(exchange) && exchange.answeredMs >= last.sentMs;
  return (history.exchanges.find(overlapsLast) ?? last).sentMs;
}

/** When the holders have had their time. A process cannot know of a loading that goes on long after it has looked. */
function findHoldersFirstMs(history: History, { exchange }: Grant): number {
  const { run } = exchange.contact;
  if (run.source === "replica") return -Infinity;
  const loading = history.listAnswered(run, exchange.sentMs, "LOADING");
  const seenLoadingMs = loading.findLast(({ kind }) => kind === "reading")?.executedMs;
  const unseenMs = Math.max(0, run.loadedMs - (seenLoadingMs ?? run.startMs) - UNSEEN_LOADING_MS);
  return run.readyMs - unseenMs + HOLDERS_FIRST_MS;
}
