import type { Command } from "@redlatch/core";
import {
  isAbstention,
  isForbidden,
  isReplica,
  isUnsupported,
  markNeedsResend,
  type ServerCheck,
} from "@redlatch/core/internal";
import type { KnownMaster } from "../driver.ts";
import { evictionError, quarantineError } from "./abstention.ts";
import type { KnownServers } from "./known-servers.ts";
import { type Eviction, type Reading, readServer } from "./reading.ts";
import type { Contact, ServerHistory } from "./server-history.ts";

/** How often a server that may evict is read while it gets new locks. */
const READ_EVERY_MS = 1_000;
/** An older reading says too little about the memory, so scripts look for themselves until the next one arrives. */
const OUTDATED_MS = 2 * READ_EVERY_MS;

/**
 * Keeps the server of one connection from granting locks after a restart or failover, or while it may evict them.
 *
 * No command waits for a reading. An acquisition that is sent beside one gets options with which its script abstains in
 * case of doubt. The reading then says why, or lets the core send the acquisition again.
 */
export class CheckedServer implements Contact {
  readonly openedMs: number = performance.now();
  readonly #servers: KnownServers;
  readonly #master: KnownMaster;
  readonly #history: ServerHistory;
  #answeredMs = -Infinity;
  #doubtedMs = Infinity;
  /** When the server was last read, or a repeated reading was tried. Undefined before the first one. */
  #readMs: number | undefined;
  #lacksReading = false;
  #eviction: Eviction | undefined;
  /** The reading in flight. */
  #reading: Promise<void> | undefined;

  constructor(servers: KnownServers, master: KnownMaster) {
    this.#servers = servers;
    this.#master = master;
    this.#history = servers.add(master.address, this);
  }

  get answeredMs(): number {
    return this.#answeredMs;
  }

  get endedMs(): number {
    return Math.min(this.#doubtedMs, this.#master.readEndMs());
  }

  /** Whether its readings may be those of an earlier server, so that a new object has to take its place. */
  get isObsolete(): boolean {
    return this.#doubtedMs < Infinity || this.#history.isClosed;
  }

  /** Ends this contact, because the driver may have reconnected to another server by itself. */
  noteHiddenReconnection(): void {
    if (this.#readMs !== undefined) this.#doubtedMs = performance.now();
  }

  /** Notes that the server has answered a command. That counts only once a reading has said which server it is. */
  noteAnswer(key: string, sentMs: number): void {
    if (this.#readMs !== undefined) this.#answeredMs = Math.max(this.#answeredMs, sentMs);
    else if (this.#servers.key !== undefined) this.#read(key);
  }

  /** Sends an acquisition, or a command that inspects a lock. */
  send(command: Command, key: string, check: ServerCheck, nowMs: number): Promise<unknown> {
    if (check.report) return this.#inspect(command, key, check);
    const master = this.#master;
    const reading = this.#isDue(check, nowMs) ? this.#read(key) : undefined;
    const options = this.#chooseOptions(check, nowMs);
    if (!options) return master.send(command, key);
    return master.send([...command, ...options], key).catch(async (error) => {
      if (!isAbstention(error)) throw error;
      await reading?.catch(() => this.#readAgain(key));
      this.noteAnswer(key, nowMs);
      const abstention = this.#findAbstention(check, performance.now());
      throw abstention ?? markNeedsResend(new Error("the server was still being checked"));
    });
  }

  async #inspect(command: Command, key: string, check: ServerCheck): Promise<unknown> {
    const isInDoubt = this.#chooseRestartOptions(check, performance.now()).length > 0;
    const reading = isInDoubt ? this.#read(key).catch(() => {}) : undefined;
    const reply = await this.#master.send(command, key);
    await reading;
    const abstention = this.#findAbstention(check, performance.now());
    if (abstention) check.report?.(abstention);
    return reply;
  }

  #isDue({ refusedRisk }: ServerCheck, nowMs: number): boolean {
    if (this.#readMs === undefined) return true;
    const repeats = this.#lacksReading || (this.#eviction && refusedRisk !== undefined);
    return Boolean(repeats) && nowMs - this.#readMs >= READ_EVERY_MS;
  }

  /** The options of the core's `lua/include/server-check.lua`. Undefined if the server may grant the lock. */
  #chooseOptions(check: ServerCheck, nowMs: number): string[] | undefined {
    const { refusedRisk } = check;
    const isOutdated =
      this.#readMs === undefined || (this.#eviction && nowMs - this.#readMs > OUTDATED_MS);
    if (this.#pauseLeftMs(check, nowMs) > 0 || (!isOutdated && this.#isTooFull(check)))
      return ["abstains", "1"];
    if (!isOutdated || this.#history.isUnreadable) return undefined;
    const risk = refusedRisk === undefined ? [] : ["risk", `${refusedRisk}`];
    const options = [...risk, ...this.#chooseRestartOptions(check, nowMs)];
    return options.length > 0 ? options : undefined;
  }

  #chooseRestartOptions({ pauseMs }: ServerCheck, nowMs: number): string[] {
    if (pauseMs === 0 || this.#readMs !== undefined) return [];
    return this.#servers.chooseRestartOptions(this.#history, this, nowMs - pauseMs);
  }

  #findAbstention(check: ServerCheck, nowMs: number): Error | undefined {
    if (this.#eviction && this.#isTooFull(check)) return evictionError(this.#eviction);
    const leftMs = this.#pauseLeftMs(check, nowMs);
    return leftMs > 0 ? quarantineError(Math.ceil(leftMs)) : undefined;
  }

  #pauseLeftMs({ pauseMs, wait }: ServerCheck, nowMs: number): number {
    return this.#history.findChangeMs(wait, nowMs) + pauseMs - nowMs;
  }

  #isTooFull({ refusedRisk = Infinity }: ServerCheck): boolean {
    return this.#eviction !== undefined && this.#eviction.risk >= refusedRisk;
  }

  /** Starts a reading, unless one is in flight. Rejects if the server cannot answer at the moment. */
  #read(key: string): Promise<void> {
    if (this.#reading) return this.#reading;
    const reading = this.#readAndNote(this.#servers.key ?? key);
    const end = (): void => {
      this.#reading = undefined;
    };
    reading.then(end, end);
    this.#reading = reading;
    return reading;
  }

  async #readAndNote(key: string): Promise<void> {
    const sentMs = performance.now();
    // It will probably fail again, and the next lock must not repeat it at once.
    if (this.#lacksReading) this.#readMs = sentMs;
    const reading = await readServer(this.#master, key).catch(ignoreRefusal);
    this.#noteReading(key, reading);
    this.noteAnswer(key, sentMs);
  }

  /**
   * Repeats a reading that has failed although the lock's script ran. If it fails again while the lock's server answers,
   * it goes to another shard behind the same connection. That must not stop the locks of the healthy ones.
   */
  async #readAgain(key: string): Promise<void> {
    try {
      await this.#read(key);
    } catch (error) {
      if (isReplica(error)) throw error;
      await this.#master.send(["PTTL", key], key);
      this.#noteReading(key, undefined);
    }
  }

  /** @param reading - Undefined if the server gives none. */
  #noteReading(key: string, reading: Reading | undefined): void {
    this.#readMs = performance.now();
    this.#lacksReading = !reading;
    this.#eviction = reading?.eviction;
    this.#servers.noteReading(this.#history, this, key, reading ?? {});
  }
}

/** Locks go on if an ACL or the server refuses the reading itself. After any other error, the server stays in doubt. */
function ignoreRefusal(error: unknown): undefined {
  if (!isForbidden(error) && !isUnsupported(error)) throw error;
  return undefined;
}
