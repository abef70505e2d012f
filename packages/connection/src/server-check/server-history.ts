import type { Clock } from "@redlatch/core";
import { CLUSTER_START_MS, MAX_PAUSE_MS, type ServerCheck } from "@redlatch/core/internal";
import { POLL_MS } from "../time-limits.ts";
import type { Run } from "./reading.ts";

/** When a connection has shown that its server runs. */
export interface Contact {
  readonly openedMs: number;
  readonly answeredMs: number;
  /** Infinity while it works. */
  readonly endedMs: number;
  /** Whether it may have led to another run before its first reading was answered. */
  readonly isUnordered: boolean;
}

/** A proxy without a server accepts connections, too, but soon closes them. */
const SHORTEST_CONTACT_MS = 1_000;

/** A waiting call asks at least this often by default. A longer silence is an outage. */
const LONGEST_SLEEP_MS = 10_000;

/** How long a restarted server grants no new lock after it is ready, so that holders can put their keys back. */
const HOLDERS_FIRST_MS = 2_000;

/** The same after any start, whether or not a process suspects a restart. Holders try their server twice in this time. */
export const LEAST_AGE_MS: number = 2 * POLL_MS;

/** How long a server is assumed to load its data after its start, or after it was last seen loading. */
const UNSEEN_LOADING_MS = 8_000;

/** An address is remembered for this long after its last connection, because work can outlast a long outage. */
const REMEMBER_MS = 3_600_000;

/** Calls that have met a return notice ask again at least this far apart, so that thousands do not slow the holders down. */
const NOTICE_POLL_GAP_MS = 1;
/** But none of them sleeps for longer than this. */
const LONGEST_NOTICE_POLL_MS = 2_000;

const hasLedToServer = ({ openedMs, endedMs }: Contact): boolean =>
  endedMs - openedMs > SHORTEST_CONTACT_MS;

/** A script counts the age from the first change of the clock's second, which is up to a second after the start. */
const estimateYoungUntilMs = ({ latestStartMs, isInCluster }: Run): number =>
  latestStartMs + 1_000 + (isInCluster ? CLUSTER_START_MS : 0) + LEAST_AGE_MS;

/** What this process knows about the servers behind one address, and when one has replaced another. */
export class ServerHistory {
  /** Undefined outside a Cluster. */
  readonly address: string | undefined;
  readonly #clock: Clock;
  /** The run that was read last, the connection that has read it, and when. */
  #known: { readonly run: Run; readonly contact: Contact; readonly readMs: number } | undefined;
  /** The connections since then. They may have led to that run or to a later one. */
  #unread: Contact[] = [];
  #changedMs = -Infinity;
  /** The latest time at which the previous run may have ended, if the process was not idle. */
  #latestChangeMs = -Infinity;
  #replacedMs = -Infinity;
  #readyMs = -Infinity;
  /** A Cluster with `cluster-allow-reads-when-down` runs scripts before this time, but rejects their writes. */
  #earliestReadyMs = -Infinity;
  #noticedMs = -Infinity;
  /** When the server last rejected a reading because it was loading its data. */
  #loadingMs = -Infinity;
  #youngUntilMs = -Infinity;
  /** When the latest call that met a return notice will ask again. */
  #noticePollMs = -Infinity;
  #refusesNotices = false;
  #isClosed = false;
  #wasReadable = true;

  constructor(address: string | undefined, clock: Clock) {
    this.address = address;
    this.#clock = clock;
  }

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

  /** Replies from before this time came from another run than the known one. */
  get replacedMs(): number {
    return this.#replacedMs;
  }

  /** Until when the server is left to the holders, after the last restart that this process has noticed or suspects. */
  get holdersFirstUntilMs(): number {
    return this.#readyMs + HOLDERS_FIRST_MS;
  }

  /** Until when the known run may lack `LEAST_AGE_MS`. Only a script can tell exactly. */
  get youngUntilMs(): number {
    return this.#youngUntilMs;
  }

  /** Whether scripts may use a return notice. In a Cluster, its key would belong to only one of the masters. */
  get allowsNotices(): boolean {
    return this.address === undefined && !this.run?.isInCluster && !this.#refusesNotices;
  }

  /** Until when the known run may have a return notice. A holder that arrives in time keeps one for up to `MAX_PAUSE_MS`. */
  get noticesUntilMs(): number {
    const startedMs = Math.max(this.#youngUntilMs, this.holdersFirstUntilMs);
    return Math.max(startedMs, this.#replacedMs, this.#noticePollMs) + MAX_PAUSE_MS;
  }

  /** When this process has noticed the last restart or failover. */
  get noticedMs(): number {
    return this.#noticedMs;
  }

  /** Whether all its connections have ended so long ago that no holder is likely to ask about them. */
  get isOver(): boolean {
    const oldestMs = this.#clock.monotonicMs() - REMEMBER_MS;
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
    const oldestMs = this.#clock.monotonicMs() - MAX_PAUSE_MS;
    // However long ago it has ended, the first one can show that a server ran before the present one.
    const first = this.#unread.find(hasLedToServer);
    const kept = this.#unread.filter((other) => other === first || other.endedMs > oldestMs);
    this.#unread = [...kept, contact];
  }

  /** Whether the next reading of `contact` could show a change. */
  mayHaveChanged(contact: Contact): boolean {
    return this.#listEarlier(contact, this.#clock.monotonicMs()).length > 0;
  }

  /** Whether a server behind the same connection runs beside the known one, and has not just taken its place. */
  isOtherShard({ id, formerMasterId, latestStartMs }: Run): boolean {
    const known = this.run;
    // Without a backlog, the known run may have got another replication ID since its reading.
    const mayBeSuccessor =
      formerMasterId !== undefined &&
      (!known?.hasBacklog || formerMasterId === known.replicationId);
    const mayBeRestart =
      latestStartMs > Math.max(this.answeredMs, this.#clock.monotonicMs() - MAX_PAUSE_MS);
    return id !== known?.id && !mayBeSuccessor && !mayBeRestart;
  }

  /** Notes whether a reading has said anything about the server. */
  noteReadability(isReadable: boolean): void {
    this.#wasReadable = isReadable;
  }

  /** Notes that the known run has executed a script with keys, so that a Cluster's master needs no more time to start. */
  noteReady(): void {
    this.#readyMs = Math.min(
      this.#readyMs,
      Math.max(this.#clock.monotonicMs(), this.#earliestReadyMs),
    );
  }

  /** Notes that a call has met a return notice, and returns how long it sleeps. Holders can remove that at any time. */
  planNoticePoll(): number {
    const nowMs = this.#clock.monotonicMs();
    if (this.#noticedMs === -Infinity) this.#noticedMs = nowMs;
    const untilTurnMs = this.#noticePollMs + NOTICE_POLL_GAP_MS - nowMs;
    const delayMs = Math.min(Math.max(POLL_MS, untilTurnMs), LONGEST_NOTICE_POLL_MS);
    this.#noticePollMs = nowMs + delayMs;
    return Math.ceil(delayMs);
  }

  noteNoticeRefusal(): void {
    this.#refusesNotices = true;
  }

  noteLoading(atMs: number): void {
    this.#loadingMs = Math.max(this.#loadingMs, atMs);
  }

  /** Notes that the known run accepts no keys. If it has just started, the time for holders has not begun yet. */
  noteClusterDown(): void {
    const known = this.#known;
    if (!known) return;
    // A master answers its first reading before it accepts keys, so this can be the first sign of an outage.
    if (this.#readyMs === -Infinity) this.#noteStart(known.run, known.readMs);
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.holdersFirstUntilMs)
      this.#readyMs = Math.max(this.#readyMs, nowMs + CLUSTER_START_MS);
  }

  /** Notes the run that `contact` has read, and the change if it is another one. */
  noteRun(run: Run, contact: Contact, { hasSeenOutage }: { hasSeenOutage: boolean }): void {
    // A replaced connection may still answer.
    if (this.#known && contact.openedMs < this.#known.contact.openedMs) return;
    if (hasSeenOutage && !this.#known) this.#noteStart(run, this.#clock.monotonicMs());
    if (run.id !== this.run?.id) {
      this.#youngUntilMs = estimateYoungUntilMs(run);
      this.#noteOtherRun(run, contact);
    }
    this.#known = { run, contact, readMs: this.#clock.monotonicMs() };
    this.#unread = this.#unread.filter(({ openedMs }) => openedMs > contact.openedMs);
  }

  /** Notes that the known run has taken the place of the one that `former` knows. */
  noteSuccession(former: ServerHistory): void {
    this.#noticedMs = this.#clock.monotonicMs();
    this.#noteFailover(former);
    this.#replacedMs = this.#known?.contact.openedMs ?? this.#clock.monotonicMs();
  }

  #noteOtherRun(run: Run, contact: Contact): void {
    const known = this.#known;
    const ends = this.#listEarlier(contact, run.earliestStartMs).map(({ endedMs }) => endedMs);
    if (ends.length === 0) return;
    this.#noteStart(run, this.#clock.monotonicMs());
    // After a restart, the old run has ended before the new one began. After a failover, only its answers count:
    // an idle connection to a dead or demoted master may have lasted until now.
    const restartMs = Math.min(run.latestStartMs, Math.max(...ends));
    const hasKeptLocks = this.#hasLoadedKnownRun(run);
    if (!hasKeptLocks) this.#noteChange(restartMs, restartMs);
    if (!known) return;
    // If a proxy has kept the connection open, the last answers may have come from the new run.
    const isSameConnection = contact === known.contact;
    if (isSameConnection && !run.formerMasterId && run.latestStartMs > known.readMs) {
      this.#replacedMs = run.latestStartMs;
      return;
    }
    if (!hasKeptLocks && restartMs <= this.answeredMs) this.#noteFailover(this);
    // If a proxy has hidden a failover, any earlier grant may have come from the old master. So a holder puts this loss
    // down to the failover, even if its key was deleted afterwards.
    if (isSameConnection) this.#replacedMs = this.#clock.monotonicMs();
    // A grant of the old run may have overtaken a reading that the restart has then cut off.
    else if (contact.isUnordered) this.#replacedMs = Math.max(contact.openedMs, run.latestStartMs);
    else this.#replacedMs = contact.openedMs;
  }

  /** Notes when a run was ready, which was read at `readMs`. Its holders get their time from then on. */
  #noteStart(run: Run, readMs: number): void {
    const loadedMs = Math.min(readMs, this.#estimateLoadedMs(run));
    // Behind a Cluster client in `supervisedNode`, a master has no address.
    const isInCluster = this.address !== undefined || run.isInCluster;
    this.#noticedMs = readMs;
    this.#readyMs = isInCluster ? loadedMs + CLUSTER_START_MS : loadedMs;
    this.#earliestReadyMs = Math.max(run.latestStartMs, this.#loadingMs) + CLUSTER_START_MS;
  }

  /**
   * Whether `run` is a restart of the known one from its append-only file. INFO must show all of this:
   *
   * - The known run wrote the file at its last reading.
   * - The new run has loaded a file, and has not rewritten it since.
   * - The new run is a master, and was never a replica.
   * - It started after the known run's last answer, as far as its uptime in whole seconds shows.
   *
   * INFO cannot show that it was the right file. A backup also passes, and so does the new file of a server that started
   * on an empty disk and immediately restarted.
   */
  #hasLoadedKnownRun({ hasLoadedAof, latestStartMs }: Run): boolean {
    return this.run?.hasAof === true && hasLoadedAof && latestStartMs > this.answeredMs;
  }

  /** A server does not say when it has finished loading, and its uptime includes that time. */
  #estimateLoadedMs({ earliestStartMs, latestStartMs, mayHaveLoaded }: Run): number {
    // An earlier loading was that of another run.
    const wasLoading =
      this.#loadingMs > Math.max(earliestStartMs, this.#known?.readMs ?? -Infinity);
    if (wasLoading) return Math.max(latestStartMs, this.#loadingMs) + UNSEEN_LOADING_MS;
    return mayHaveLoaded ? latestStartMs + UNSEEN_LOADING_MS : latestStartMs;
  }

  /**
   * The pause counts from the old master's last answer. For a call that was already waiting, it counts from when the
   * connection ended or the failover was noticed, but at most `LONGEST_SLEEP_MS` after that answer.
   */
  #noteFailover({ answeredMs, endedMs }: ServerHistory): void {
    this.#noteChange(
      answeredMs,
      Math.min(endedMs, answeredMs + LONGEST_SLEEP_MS, this.#clock.monotonicMs()),
    );
  }

  #noteChange(changedMs: number, latestMs: number): void {
    this.#changedMs = Math.max(this.#changedMs, changedMs);
    this.#latestChangeMs = Math.max(this.#latestChangeMs, changedMs, latestMs);
  }

  /** The connections that have led to a server before `beforeMs`, except for the unread `current` one. */
  #listEarlier(current: Contact, beforeMs: number): Contact[] {
    const unread = this.#unread.filter(
      (contact) => contact !== current && contact.openedMs < beforeMs && hasLedToServer(contact),
    );
    return this.#known ? [this.#known.contact, ...unread] : unread;
  }
}
