import { MAX_PAUSE_MS, type ServerCheck } from "@redlatch/core/internal";
import type { Run } from "./reading.ts";

/** When a connection has shown that its server runs. Times are those of `performance.now()`. */
export interface Contact {
  readonly openedMs: number;
  readonly answeredMs: number;
  /** Infinity while it works. */
  readonly endedMs: number;
}

/** A proxy without a server accepts connections, too, but soon closes them. */
const SHORTEST_CONTACT_MS = 1_000;

/** A waiting call asks at least this often by default. A longer silence is an outage. */
const LONGEST_SLEEP_MS = 10_000;

/** What this process knows about the servers behind one address, and when one has replaced another. */
export class ServerHistory {
  /** The run that was read last, and the connection that has read it. */
  #known: { readonly run: Run; readonly contact: Contact } | undefined;
  /** The connections since then. They may have led to that run or to a later one. */
  #unread: Contact[] = [];
  #changedMs = -Infinity;
  /** The latest time at which the previous run may have ended, if the process was not idle. */
  #latestChangeMs = -Infinity;
  #isClosed = false;
  #wasReadable = true;

  get run(): Run | undefined {
    return this.#known?.run;
  }

  /** When the known run has last answered. */
  get answeredMs(): number {
    return this.#known?.contact.answeredMs ?? -Infinity;
  }

  /** Since when the connection to the known run is lost or silent. */
  get endedMs(): number {
    return this.#known?.contact.endedMs ?? Infinity;
  }

  /** Whether all its connections have ended so long ago that they can cause no pause. */
  get isOver(): boolean {
    const oldestMs = performance.now() - MAX_PAUSE_MS;
    const contacts = this.#known ? [this.#known.contact, ...this.#unread] : this.#unread;
    return contacts.every(({ endedMs }) => endedMs < oldestMs);
  }

  /** Whether the node has forgotten it. If its address becomes a master again, that gets a new history. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Whether the server refuses INFO and has never named a run, so that scripts need not look at it. */
  get isUnreadable(): boolean {
    return !this.#wasReadable && !this.#known;
  }

  /** When the previous run was last known to run, for a call with this wait. */
  findChangeMs(wait: ServerCheck["wait"], nowMs: number): number {
    if (!wait || this.#latestChangeMs < nowMs - MAX_PAUSE_MS) return this.#changedMs;
    // A waiting call may have slept through the failover, while the holder extended its lock on the old master.
    const wasWaiting = nowMs - wait.waitedMs() <= this.#changedMs;
    return wasWaiting ? this.#latestChangeMs : this.#changedMs;
  }

  close(): void {
    this.#isClosed = true;
  }

  add(contact: Contact): void {
    const oldestMs = performance.now() - MAX_PAUSE_MS;
    this.#unread = [...this.#unread.filter(({ endedMs }) => endedMs > oldestMs), contact];
  }

  /** Whether the first reading of `contact` could show a change after `sinceMs`. */
  mayHaveChanged(contact: Contact, sinceMs: number): boolean {
    const now = performance.now();
    return this.#listEarlier(contact, now).some(({ endedMs }) => endedMs > sinceMs);
  }

  /** Whether a server behind the same connection runs beside the known one, and has not just taken its place. */
  isOtherShard({ id, formerMasterId, latestStartMs }: Run): boolean {
    const known = this.run;
    // Without a backlog, the known run may have got another replication ID since its reading.
    const mayBeSuccessor =
      formerMasterId !== undefined &&
      (!known?.hasBacklog || formerMasterId === known.replicationId);
    const mayBeRestart =
      latestStartMs > Math.max(this.answeredMs, performance.now() - MAX_PAUSE_MS);
    return id !== known?.id && !mayBeSuccessor && !mayBeRestart;
  }

  /** Notes whether a reading has said anything about the server. */
  noteReadability(isReadable: boolean): void {
    this.#wasReadable = isReadable;
  }

  /** Notes the run that `contact` has read, and the change if it is another one. */
  noteRun(run: Run, contact: Contact): void {
    // A replaced connection may still answer.
    if (this.#known && contact.openedMs < this.#known.contact.openedMs) return;
    if (run.id !== this.run?.id) {
      // After a restart, the old run has ended before the new one began. After a failover, only its answers count:
      // an idle connection to a dead or demoted master may have lasted until now.
      const ends = this.#listEarlier(contact, run.earliestStartMs).map(({ endedMs }) => endedMs);
      const restartMs = Math.min(run.latestStartMs, Math.max(...ends));
      this.#noteChange(restartMs, restartMs);
      if (restartMs <= this.answeredMs) this.noteFailover(this);
    }
    this.#known = { run, contact };
    this.#unread = this.#unread.filter(({ openedMs }) => openedMs > contact.openedMs);
  }

  /** Notes that the server has taken the place of the run that `former` knows. */
  noteFailover({ answeredMs, endedMs }: ServerHistory): void {
    this.#noteChange(
      answeredMs,
      Math.min(endedMs, answeredMs + LONGEST_SLEEP_MS, performance.now()),
    );
  }

  #noteChange(changedMs: number, latestMs: number): void {
    this.#changedMs = Math.max(this.#changedMs, changedMs);
    this.#latestChangeMs = Math.max(this.#latestChangeMs, changedMs, latestMs);
  }

  /** The connections that have led to a server before `beforeMs`, except for the unread `current` one. */
  #listEarlier(current: Contact, beforeMs: number): Contact[] {
    const unread = this.#unread.filter(
      (contact) =>
        contact !== current &&
        contact.openedMs < beforeMs &&
        contact.endedMs - contact.openedMs > SHORTEST_CONTACT_MS,
    );
    return this.#known ? [this.#known.contact, ...unread] : unread;
  }
}
