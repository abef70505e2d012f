import { setImmediate as afterPendingSignals, setTimeout as sleep } from "node:timers/promises";
import {
  listProcesses,
  type ProcessEntry,
  refusesSignals,
  SHOWS_SESSIONS,
} from "./process-table.ts";

const SHORTEST_DELAY_MS = 100;
/** A step in its own session is found only if it is seen before its parent ends. This limit comes before `CPU_SHARE`. */
const LONGEST_DELAY_MS = 2_000;
/** How much of a core `follow` may use. The table of a large machine takes long to read. */
const CPU_SHARE = 0.03;

/** What the processes of a job are recognised by. */
export interface JobIdentity {
  /** A random text in their environment. */
  readonly mark: string;
  /** The ID of the command, once it has started. In the background it is also the ID of the job's session. */
  readonly pid?: number | undefined;
  readonly shared?: SharedOrigin | undefined;
}

/** The session and group in which a job in the foreground begins. They also contain other processes of the terminal. */
interface SharedOrigin extends Pick<ProcessEntry, "session" | "group"> {
  /** The processes that were in the group before the job, such as the rest of a pipeline. */
  readonly neighbours: readonly number[];
}

/** Call it before the command starts. */
export function findSharedOrigin(): SharedOrigin | undefined {
  const all = listProcesses();
  const own = all.find(({ pid }) => pid === process.pid);
  const neighbours = all.filter(({ group }) => group === own?.group).map(({ pid }) => pid);
  return own && { session: own.session, group: own.group, neighbours };
}

/** A process that was seen in the job. */
export type Member = Pick<ProcessEntry, "pid" | "start" | "session">;

/**
 * Decides which processes belong to a job: its session, and the descendants of that. What belongs to it when a stop
 * begins stays in it. A process that has another session and has lost its parent before then is a daemon. So
 * `nohup server &` and `setsid server &` do not start one.
 *
 * It can miss a process that `/proc` hides (`hidepid`), or that replaces itself every few milliseconds. In a terminal
 * it looks for new processes at most ten times a second, so it can also miss a child whose parent exits immediately.
 */
export class JobMembers {
  readonly job: JobIdentity;
  readonly #command: Member | undefined;
  readonly #onChange: ((members: readonly Member[]) => void) | undefined;
  /** These remain members when their parents end. */
  #kept: readonly Member[] = [];
  /** What `follow` has seen last. */
  #recent: readonly Member[] = [];
  #isStopping = false;

  /** @param onChange - Gets the members that could not be found once their parents have ended. */
  constructor(job: JobIdentity, onChange?: (members: readonly Member[]) => void) {
    this.job = job;
    this.#command = listProcesses().find(({ pid }) => pid === job.pid);
    this.#onChange = onChange;
  }

  find(): readonly ProcessEntry[] {
    const all = listProcesses();
    const ownStart = all.find(({ pid }) => pid === process.pid)?.start ?? 0;
    const later = all.filter(({ start }) => start >= ownStart);
    const sessions = this.#findSessions(later);
    const members = new Set(
      later.filter(
        (entry) =>
          sessions.has(entry.session) ||
          this.#isRecognised(entry) ||
          this.#isForeignOrphan(entry, all),
      ),
    );
    for (const { pid, session } of members) {
      const hasJobSession = session !== this.job.shared?.session;
      for (const entry of later)
        if (entry.parent === pid || (hasJobSession && entry.session === session))
          members.add(entry);
    }
    return [...members];
  }

  /** Keeps what belongs to the job now, or did until a signal for its whole group has ended the parents. */
  beginStop(): void {
    this.#isStopping = true;
    this.keep(this.#recent);
    this.keep(this.find());
  }

  /** Undoes `beginStop` for a job that has gone on in spite of a signal. */
  cancelStop(): void {
    this.#isStopping = false;
    this.replaceKept([]);
  }

  /** Lets these processes remain members when their parents end. */
  keep(members: readonly Member[]): void {
    const added = members.filter((member) => !this.#kept.some((kept) => isSame(kept, member)));
    if (added.length > 0) this.replaceKept([...this.#kept, ...added]);
  }

  replaceKept(members: readonly Member[]): void {
    this.#kept = members;
    this.#reportChange();
  }

  /**
   * Looks at the job again and again, until `signal` aborts. Ctrl-C reaches a job in the foreground directly, so
   * parents may have ended before this process hears of it.
   */
  async follow(signal: AbortSignal): Promise<void> {
    while (SHOWS_SESSIONS && !signal.aborted) {
      const before = process.cpuUsage();
      const found = this.find();
      const { user, system } = process.cpuUsage(before);
      // A signal that has arrived meanwhile needs the earlier view.
      await afterPendingSignals();
      if (JSON.stringify(found) !== JSON.stringify(this.#recent)) {
        this.#recent = found;
        this.#reportChange();
      }
      const affordableMs = (user + system) / 1_000 / CPU_SHARE;
      const delayMs = Math.min(Math.max(SHORTEST_DELAY_MS, affordableMs), LONGEST_DELAY_MS);
      await sleep(delayMs, undefined, { ref: false });
    }
  }

  #reportChange(): void {
    this.#onChange?.([...this.#kept, ...this.#recent]);
  }

  /** The sessions that contain only processes of the job. The ID of one that has ended may have been given out again. */
  #findSessions(entries: readonly ProcessEntry[]): ReadonlySet<number | undefined> {
    const isReused = ({ session, start }: Member): boolean =>
      entries.some((entry) => entry.pid === session && entry.start > start);
    const kept = this.#kept.filter(
      (member) => member.session !== this.job.shared?.session && !isReused(member),
    );
    return new Set([this.job.pid, ...kept.map(({ session }) => session)]);
  }

  #isRecognised(entry: ProcessEntry): boolean {
    const { mark, pid, shared } = this.job;
    const isEntry = (member: Member | undefined): boolean => !!member && isSame(member, entry);
    const hasMark = (): boolean => !!entry.readEnvironment()?.includes(mark);
    if (isEntry(this.#command) || this.#kept.some(isEntry)) return true;
    // The environment of another user's process cannot be read.
    if (entry.session === shared?.session) return this.#recent.some(isEntry) || hasMark();
    // Daemons inherit the mark, too. It counts for them only if a job has to be stopped whose session is unknown.
    const isSessionKnown = SHOWS_SESSIONS && pid !== undefined;
    return this.#isStopping && !isSessionKnown && hasMark();
  }

  /** Recognises what `sudo step &` leaves behind in the foreground. Its mark cannot be read. */
  #isForeignOrphan(entry: ProcessEntry, all: readonly ProcessEntry[]): boolean {
    const { shared } = this.job;
    if (entry.group !== shared?.group || shared.neighbours.includes(entry.pid)) return false;
    const hasParent = all.some(
      ({ pid, session }) => pid === entry.parent && session === shared.session,
    );
    return !hasParent && refusesSignals(entry);
  }
}

const isSame = (one: Member, other: Member): boolean =>
  one.pid === other.pid && one.start === other.start;
