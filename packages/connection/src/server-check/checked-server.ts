import type { Clock, Command } from "@redlatch/core";
import {
  isAbstention,
  isLoading,
  type LostKeysCheck,
  markNeedsResend,
  returnNoticeKey,
  type ServerCheck,
} from "@redlatch/core/internal";
import type { KnownMaster } from "../driver.ts";
import { sleep, startBackgroundTimer } from "../runtime/timer.ts";
import { GRACE_MS, POLL_MS } from "../time-limits.ts";
import {
  evictionError,
  findYoungError,
  hasMetNotice,
  pauseError,
  returningHoldersError,
} from "./abstention.ts";
import type { KnownServers } from "./known-servers.ts";
import { type Eviction, type Reading, type Run, readServer } from "./reading.ts";
import { isNoticeRefusal, isRefusal } from "./refusal.ts";
import { type Contact, LEAST_AGE_MS, type ServerHistory } from "./server-history.ts";

/** How often a server that may evict, or that has refused its reading, is read while it gets new locks. */
const READ_EVERY_MS = 1_000;
/** An older reading says too little about the memory, so scripts look for themselves until the next one arrives. */
const OUTDATED_MS = 2 * READ_EVERY_MS;

/**
 * Keeps the server of one connection from granting locks after its start or a failover, or while it may evict them.
 *
 * A command is sent without waiting for a reading. An acquisition that is sent beside one gets options with which its
 * script abstains in case of doubt. Its error then waits for the reading, which says why, or lets the core send the
 * acquisition again.
 */
export class CheckedServer implements Contact {
  readonly openedMs: number;
  readonly #clock: Clock;
  readonly #servers: KnownServers;
  readonly #master: KnownMaster;
  readonly #history: ServerHistory;
  /** What the client puts before declared keys. */
  readonly #clientPrefix: string;
  #answeredMs = -Infinity;
  #doubtedMs = Infinity;
  /** When the last reading was sent. */
  #askedMs = -Infinity;
  /** When the reading that counts was sent. An unordered client may deliver an older one after it. */
  #notedAskMs = -Infinity;
  /** When the server last answered or refused a reading. Undefined while it is not known which server this is. */
  #readMs: number | undefined;
  #isRefused = false;
  #eviction: Eviction | undefined;
  /** The latest reading, while it is in flight. */
  #reading: Promise<void> | undefined;
  #cancelRepeat: (() => void) | undefined;

  constructor(servers: KnownServers, master: KnownMaster, clientPrefix = "") {
    this.openedMs = servers.clock.monotonicMs();
    this.#clock = servers.clock;
    this.#servers = servers;
    this.#master = master;
    this.#clientPrefix = clientPrefix;
    this.#history = servers.add(master.address, this);
  }

  get answeredMs(): number {
    return this.#answeredMs;
  }

  get endedMs(): number {
    return Math.min(this.#doubtedMs, this.#master.readEndMs());
  }

  get isUnordered(): boolean {
    return this.#master.isUnordered === true;
  }

  /** Whether the server has answered or refused a reading. */
  get isRead(): boolean {
    return this.#readMs !== undefined;
  }

  /** Whether its readings may be those of an earlier server, so that a new object has to take its place. */
  get isObsolete(): boolean {
    return this.#doubtedMs < Infinity || this.#history.isClosed;
  }

  /**
   * Ends this contact, because the driver may have reconnected to another server by itself. If the server dies before
   * its first reading, there is no run to compare the next one with, so its holders' keys do not come back.
   */
  noteHiddenReconnection(): void {
    if (this.#readMs !== undefined) this.#doubtedMs = this.#clock.monotonicMs();
  }

  /** Notes that the server has answered a command. That counts only once a reading has said which server it is. */
  noteAnswer(key: string, sentMs: number): void {
    if (this.#readMs !== undefined) this.#answeredMs = Math.max(this.#answeredMs, sentMs);
    else if (this.#servers.key !== undefined && this.#mayAsk(sentMs)) this.#read(key);
  }

  /** Notes that the server has rejected a command because its Cluster is down. */
  noteClusterDown(): void {
    this.#servers.noteOutage(this.#master.address);
    this.#history.noteClusterDown();
  }

  /**
   * Starts a reading if this server has not been read.
   *
   * @param key - Without it, only a server that may have replaced a known one is read.
   */
  readIfUnread(key: string | undefined = this.#servers.key): Promise<void> | undefined {
    if (key === undefined || this.#readMs !== undefined) return undefined;
    return this.#mayAsk(this.#clock.monotonicMs()) ? this.#read(key) : Promise.resolve();
  }

  /** Sends a command that has a check. */
  send(command: Command, key: string, check: ServerCheck, nowMs: number): Promise<unknown> {
    if (check.report) return this.#inspect(command, key, check);
    if (check.lostKeys) return this.#askAboutLostKeys(command, key, check.lostKeys);
    const master = this.#master;
    if (this.#isDue(check, nowMs)) this.#read(key);
    const options = this.#chooseOptions(check, nowMs);
    if (!options) return master.send(command, key);
    // Until the first reading, the options tell the script which run to expect.
    const comparedRun = this.#readMs === undefined ? this.#history.run : undefined;
    return master.send([...command, ...options], key).catch(async (error) => {
      if (options.includes("notice") && isNoticeRefusal(error)) {
        this.#history.noteNoticeRefusal();
        throw markNeedsResend(new Error("the server refuses undeclared keys"));
      }
      if (!isAbstention(error)) throw error;
      const abstention =
        findYoungError(error, check) ??
        this.#findNoticeError(error) ??
        (await this.#explainAbstention(key, check, comparedRun));
      this.noteAnswer(key, nowMs);
      throw abstention ?? markNeedsResend(new Error("the server was still being checked"));
    });
  }

  async #inspect(command: Command, key: string, check: ServerCheck): Promise<unknown> {
    const isInDoubt = this.#chooseRestartOptions(check, this.#clock.monotonicMs()).length > 0;
    const reading = isInDoubt ? this.#read(key) : undefined;
    const reply = await this.#master.send(command, key);
    if (reading) await this.#waitBriefly(reading);
    const abstention = this.#findAbstention(check, this.#eviction);
    if (abstention) check.report?.(abstention);
    return reply;
  }

  async #askAboutLostKeys(command: Command, key: string, check: LostKeysCheck): Promise<unknown> {
    const wasReplaced = (): boolean =>
      this.#history.replacedMs > this.#clock.monotonicMs() - check.grantedAgoMs();
    let reading: Promise<void> | undefined;
    if (!wasReplaced()) {
      // A proxy can hide a restart, so new locks are in doubt, too, until this reading arrives.
      this.#readMs = undefined;
      // An earlier reading may have got stuck in that restart.
      reading = this.#read(key, GRACE_MS);
    }
    try {
      const [reply] = await Promise.all([this.#master.send(command, key), reading]);
      return reply;
    } finally {
      if (wasReplaced()) check.onReplaced();
    }
  }

  #isDue({ refusedRisk }: ServerCheck, nowMs: number): boolean {
    if (this.#readMs === undefined) return this.#mayAsk(nowMs);
    const repeats = this.#isRefused || (this.#eviction && refusedRisk !== undefined);
    return Boolean(repeats) && nowMs - this.#readMs >= READ_EVERY_MS && this.#mayAsk(nowMs);
  }

  /** If the checked shard is down, the commands of the other shards must not each repeat its reading. */
  #mayAsk(nowMs: number): boolean {
    return !this.#servers.hasOtherShards || nowMs - this.#askedMs >= READ_EVERY_MS;
  }

  #isOutdated(nowMs: number): boolean {
    if (this.#readMs === undefined) return true;
    return this.#eviction !== undefined && nowMs - this.#readMs > OUTDATED_MS;
  }

  /** The options of the core's `lua/include/server-check.lua`. Undefined if the server may grant the lock. */
  #chooseOptions(check: ServerCheck, nowMs: number): string[] | undefined {
    const { refusedRisk } = check;
    const isOutdated = this.#isOutdated(nowMs);
    if (this.#pauseLeftMs(check, nowMs) > 0 || (!isOutdated && isTooFull(this.#eviction, check)))
      return ["abstains", "1"];
    if (this.#history.isUnreadable) return undefined;
    const start = this.#chooseStartOptions(check, nowMs);
    if (!isOutdated) return start;
    const risk = refusedRisk === undefined ? [] : ["risk", `${refusedRisk}`];
    const options = [...risk, ...(start ?? []), ...this.#chooseRestartOptions(check, nowMs)];
    return options.length > 0 ? options : undefined;
  }

  /** The options with which a server that may be new leaves the first turn to the holders. */
  #chooseStartOptions(check: ServerCheck, nowMs: number): string[] | undefined {
    const age = this.#mayBeYoung(check, nowMs) ? ["age", `${LEAST_AGE_MS}`] : undefined;
    if (check.keyPrefix === undefined || !this.#mayHaveNotice(check, nowMs)) return age;
    return [...(age ?? []), "notice", this.#clientPrefix + returnNoticeKey(check.keyPrefix)];
  }

  #mayHaveNotice({ pauseMs }: ServerCheck, nowMs: number): boolean {
    if (pauseMs === 0 || !this.#history.allowsNotices) return false;
    return this.#history.run ? nowMs < this.#history.noticesUntilMs : !this.isRead;
  }

  #findNoticeError(abstention: unknown): Error | undefined {
    if (!hasMetNotice(abstention)) return undefined;
    const delayMs = this.#history.planNoticePoll();
    return returningHoldersError(delayMs, this.#history.noticedMs);
  }

  /** A server that has replaced a known one needs no such doubt, because it gets the longer pause. */
  #mayBeYoung({ pauseMs }: ServerCheck, nowMs: number): boolean {
    if (pauseMs === 0) return false;
    return this.#history.run ? nowMs < this.#history.youngUntilMs : !this.isRead;
  }

  #chooseRestartOptions({ pauseMs }: ServerCheck, nowMs: number): string[] {
    if (pauseMs === 0 || this.#readMs !== undefined) return [];
    return this.#servers.chooseRestartOptions(this.#history, this, nowMs - pauseMs);
  }

  #findAbstention(check: ServerCheck, eviction: Eviction | undefined): Error | undefined {
    if (eviction && isTooFull(eviction, check)) return evictionError(eviction);
    const leftMs = this.#pauseLeftMs(check, this.#clock.monotonicMs());
    return leftMs > 0 ? pauseError(Math.ceil(leftMs), this.#history.noticedMs) : undefined;
  }

  #pauseLeftMs({ pauseMs, wait }: ServerCheck, nowMs: number): number {
    if (pauseMs === 0) return 0;
    const expiredMs = this.#history.findChangeMs(wait, nowMs) + pauseMs;
    return Math.max(expiredMs, this.#history.holdersFirstUntilMs) - nowMs;
  }

  /** Starts a reading, unless one is in flight that is younger than `maxAgeMs`. Rejects if the server cannot answer. */
  #read(key: string, maxAgeMs = Infinity): Promise<void> {
    if (this.#reading && this.#clock.monotonicMs() - this.#askedMs < maxAgeMs) return this.#reading;
    const reading = this.#readAndNote(this.#servers.key ?? key);
    const end = (): void => {
      if (this.#reading === reading) this.#reading = undefined;
    };
    reading.then(end, (error) => {
      end();
      if (isLoading(error)) this.#followLoading(key);
    });
    this.#reading = reading;
    return reading;
  }

  /** Reads until the server is ready, because the time for holders counts from then. */
  #followLoading(key: string): void {
    this.#servers.noteOutage(this.#master.address);
    this.#history.noteLoading(this.#clock.monotonicMs());
    this.#cancelRepeat?.();
    this.#cancelRepeat = startBackgroundTimer(this.#clock, POLL_MS, () => {
      if (this.endedMs === Infinity) this.readIfUnread(key);
    });
  }

  async #readAndNote(key: string): Promise<void> {
    const sentMs = this.#clock.monotonicMs();
    this.#askedMs = sentMs;
    const reading = await this.#readAndLeaveNotices(key, sentMs);
    // A faster reading may have chosen another shard as the checked one.
    if (this.#mayLeadToOtherShard(key)) return;
    if (sentMs < this.#notedAskMs) return;
    this.#notedAskMs = sentMs;
    this.#readMs = this.#clock.monotonicMs();
    this.#isRefused = !reading;
    this.#eviction = reading?.eviction;
    this.#servers.noteReading(this.#history, this, key, reading ?? {});
    this.noteAnswer(key, sentMs);
  }

  /** If the server is not the one that the holders know, the reading leaves their return notices there. */
  #readAndLeaveNotices(key: string, sentMs: number): Promise<Reading | undefined> {
    const knownId = this.#history.run?.id;
    const notices = this.#history.allowsNotices ? this.#servers.listNotices() : [];
    if (knownId === undefined || notices.length === 0) return this.#readUnlessRefused(key);
    const args = [knownId, ...notices.flatMap((notice) => notice.describe())];
    return this.#readUnlessRefused(key, args).then((reading) => {
      if (!reading?.run) return reading;
      const route = { master: this.#master, key, runId: reading.run.id };
      for (const notice of notices) {
        if (route.runId === knownId) notice.follow(route);
        else notice.keep(route, sentMs);
      }
      return reading;
    });
  }

  #readUnlessRefused(key: string, noticeArgs?: readonly string[]): Promise<Reading | undefined> {
    return readServer(this.#master, key, this.#clock, noticeArgs).catch((error) => {
      if (noticeArgs && isNoticeRefusal(error)) {
        this.#history.noteNoticeRefusal();
        return this.#readUnlessRefused(key);
      }
      const isUnreadNode = this.#servers.key === undefined && !this.#master.isLost?.();
      if (!isRefusal(error, { isUnreadNode })) throw error;
      return undefined;
    });
  }

  /** Waits for a reading until it is overdue, because it may have gone to a shard that is down. */
  #waitBriefly(reading: Promise<void>): Promise<void> {
    const leftMs = Math.max(0, this.#askedMs + GRACE_MS - this.#clock.monotonicMs());
    return Promise.race([reading.catch(() => {}), sleep(this.#clock, leftMs)]);
  }

  /**
   * Finds out why a script has abstained. Undefined if its doubt was unfounded.
   *
   * @param comparedRun - The run that the script had to find, if any.
   */
  async #explainAbstention(
    key: string,
    check: ServerCheck,
    comparedRun: Run | undefined,
  ): Promise<Error | undefined> {
    let reading: Promise<void> | undefined;
    if (this.#isOutdated(this.#clock.monotonicMs())) {
      // The lock's server has just answered. An earlier reading may be stuck, or may have failed before that.
      reading = this.#read(key, GRACE_MS).catch(() => this.#read(key, GRACE_MS));
      await this.#waitBriefly(reading);
    }
    if (!this.#isOutdated(this.#clock.monotonicMs())) {
      this.#history.noteReady();
      const abstention = this.#findAbstention(check, this.#eviction);
      // If the script has missed a run that is still there, it ran on another shard.
      const isRunUnchanged = comparedRun && comparedRun.id === this.#history.run?.id;
      if (abstention || !isRunUnchanged) return abstention;
    }
    const shard = await this.#readOtherShard(key, reading);
    if (shard) return this.#findAbstention(check, shard.eviction);
    await reading;
    this.#history.noteReady();
    return this.#findAbstention(check, this.#eviction);
  }

  /** Reads the server of a lock, and remembers it. Returns undefined if it may be the checked one or its successor. */
  async #readOtherShard(
    key: string,
    checkedReading: Promise<void> | undefined,
  ): Promise<Reading | undefined> {
    if (!this.#mayLeadToOtherShard(key)) return undefined;
    const shard = await this.#readUnlessRefused(key);
    if (!shard?.run) return undefined;
    // Outside a Cluster, a late reading may be on its way to this same server, over a slow connection of a pool.
    // If that connection rejects the reading instead, a switch to a server that was not the old one's replica can be
    // mistaken for another shard, and then starts no pause.
    if (!shard.run.isInCluster) await checkedReading?.catch(() => {});
    if (!this.#history.isOtherShard(shard.run)) return undefined;
    this.#servers.addOtherShard(shard.run);
    return shard;
  }

  /** Whether a proxy or a Cluster client could send this key to another server than the readings. */
  #mayLeadToOtherShard(key: string): boolean {
    const checkedKey = this.#servers.key;
    return this.#master.address === undefined && checkedKey !== undefined && key !== checkedKey;
  }
}

const isTooFull = (eviction: Eviction | undefined, { refusedRisk }: ServerCheck): boolean =>
  eviction !== undefined && eviction.risk >= (refusedRisk ?? Infinity);
