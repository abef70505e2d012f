import type { Clock } from "@redlatch/core";
import {
  isLoading,
  isLoginRefused,
  LinkedList,
  type ReplacementListener,
  type ReturningHolders,
  systemClock,
} from "@redlatch/core/internal";
import { GRACE_MS } from "../time-limits.ts";
import { NEVER_PROMOTED, type Reading, type Run } from "./reading.ts";
import { ReturnNotice } from "./return-notice.ts";
import { type Contact, ServerHistory } from "./server-history.ts";

/** Each restart of a shard adds a run, so the oldest ones are dropped. No Cluster has this many masters. */
const MAX_OTHER_SHARDS = 1_000;

/** The holders of one Redlock. */
interface Holders {
  readonly listener: ReplacementListener;
  readonly listKeys: () => readonly string[];
  readonly returning: ReturningHolders | undefined;
  /** Finds the master of a key in a Cluster. Undefined if that is not known. */
  readonly findAddress: (key: string) => string | undefined;
}

/** The servers of one node. Only a Cluster has several, by their addresses. They outlive the node's connections. */
export class KnownServers {
  /** All times of the server check are those of its monotonic clock. */
  readonly clock: Clock;
  readonly #histories = new Map<string | undefined, ServerHistory>();
  readonly #holders = new LinkedList<Holders>();
  readonly #notices = new WeakMap<ReturningHolders, ReturnNotice>();
  #key: string | undefined;
  /** The run IDs of the unchecked shards behind a proxy or a Cluster client. */
  #otherShards: readonly string[] = [];
  /** The masters of a Cluster that were unavailable before their first reading. Undefined stands for the whole node. */
  readonly #outages = new Set<string | undefined>();
  /** When a connection has last failed because its server was loading its data. */
  #loadingMs = -Infinity;

  constructor(clock: Clock = systemClock) {
    this.clock = clock;
  }

  /** The key of the first reading that has named a run. A proxy chooses the checked server by it. */
  get key(): string | undefined {
    return this.#key;
  }

  get hasOtherShards(): boolean {
    return this.#otherShards.length > 0;
  }

  /** Whether this process holds locks on the node, or looks after their keys. */
  get hasHolders(): boolean {
    return !this.#holders.isEmpty;
  }

  /** Serves `RedisNode.watchServer`. */
  watch(holders: Holders): () => void {
    const link = this.#holders.add(holders);
    return () => {
      this.#holders.delete(link);
      if (holders.returning) this.#notices.get(holders.returning)?.noteNoHolders();
    };
  }

  /** The return notice of each Redlock that has holders now. */
  listNotices(): ReturnNotice[] {
    const create = (holders: ReturningHolders) => new ReturnNotice(holders, this.clock);
    return this.#holders
      .toArray()
      .flatMap(({ returning }) =>
        returning ? this.#notices.getOrInsertComputed(returning, create) : [],
      );
  }

  /** The keys that this process holds on the node, or looks after. */
  listHeldKeys(): string[] {
    return this.#holders.toArray().flatMap(({ listKeys }) => listKeys());
  }

  /**
   * Notes that the node was unavailable. A server that is read for the first time after that, and has just become ready,
   * may have restarted, so its holders get their time. That includes a server that starts after its client. If it has
   * loaded data, nothing shows when it was ready, so a first lock within 10 seconds of its start waits for up to 2.
   *
   * A slow attempt to connect is no outage, except if a sentinel of node-redis seems to wait for its master, because it
   * may report no failure.
   *
   * @param address - Set if it concerns only one master of a Cluster.
   */
  noteOutage(address?: string): void {
    if (!this.#histories.get(address)?.run) this.#outages.add(address);
  }

  /** Notes that a connection was refused or lost. A refused login is no outage. */
  noteFailedConnection(cause: unknown, address?: string): void {
    if (isLoginRefused(cause, { hasCredentials: false })) return;
    this.noteOutage(address);
    if (isLoading(cause)) this.#loadingMs = this.clock.monotonicMs();
  }

  /** From now on, a doubt about the checked server does not concern the locks of this run. */
  addOtherShard({ id }: Run): void {
    if (this.#otherShards.includes(id)) return;
    this.#otherShards = [...this.#otherShards, id].slice(-MAX_OTHER_SHARDS);
  }

  /** Adds a connection to the history of its address, and returns that. */
  add(address: string | undefined, contact: Contact): ServerHistory {
    const history = this.#histories.getOrInsertComputed(
      address,
      () => new ServerHistory(address, this.clock),
    );
    history.add(contact);
    for (const other of this.#listOthers(history)) if (other.isOver) this.#delete(other);
    return history;
  }

  /**
   * Chooses the options with which a script abstains if its server may have replaced another one. They serve until
   * `contact` has its reading, and may suspect too much.
   *
   * @param sinceMs - A master at another address counts only if it was in contact after this time.
   */
  chooseRestartOptions(history: ServerHistory, contact: Contact, sinceMs: number): string[] {
    if (!history.run && this.#hasSeenOutage(history)) return ["abstains", "1"];
    if (history.mayHaveChanged(contact)) {
      if (!history.run) return ["abstains", "1"];
      const ids = [history.run.id, ...this.#otherShards];
      return ["expects", ids.map((id) => `run_id:${id}`).join(" ")];
    }
    const mayBeSuccessor = this.#listOthers(history).some(
      ({ run, endedMs }) => run && endedMs > sinceMs,
    );
    return mayBeSuccessor ? ["expects", NEVER_PROMOTED] : [];
  }

  /** Notes what `contact` has read with this key. */
  noteReading(history: ServerHistory, contact: Contact, key: string, reading: Reading): void {
    const { run, eviction } = reading;
    history.noteReadability(Boolean(run ?? eviction));
    if (!run) return;
    this.#key ??= key;
    this.#otherShards = this.#otherShards.filter((id) => id !== run.id);
    const isNewMaster = run.replicationId !== history.run?.replicationId;
    const { replacedMs } = history;
    history.noteLoading(this.#loadingMs);
    history.noteRun(run, contact, { hasSeenOutage: this.#hasSeenOutage(history) });
    const formers = isNewMaster && run.formerMasterId ? this.#followFailover(history, run) : [];
    if (history.replacedMs === replacedMs) return;
    this.#tellHolders([history, ...formers].map(({ address }) => address));
  }

  /** @param addresses - Those of a run, and of the runs that it has replaced. */
  #tellHolders(addresses: readonly (string | undefined)[]): void {
    for (const { listener, findAddress } of this.#holders.toArray()) {
      listener((key) => {
        const address = findAddress(key);
        return address === undefined || addresses.includes(address);
      });
    }
  }

  /**
   * In a Cluster, the successor of a master has another address. A master that only gets slots was not its replica.
   * Returns the masters that it may have replaced.
   */
  #followFailover(successor: ServerHistory, { formerMasterId }: Run): readonly ServerHistory[] {
    const others = this.#listOthers(successor);
    const former = others.find(({ run }) => run?.replicationId === formerMasterId);
    const nowMs = this.clock.monotonicMs();
    const formers = former ? [former] : others.filter((other) => mayBeReplaced(other, nowMs));
    for (const other of formers) successor.noteSuccession(other);
    if (former) this.#delete(former);
    return formers;
  }

  #hasSeenOutage({ address }: ServerHistory): boolean {
    return this.#outages.has(undefined) || this.#outages.has(address);
  }

  #listOthers(history: ServerHistory): ServerHistory[] {
    return [...this.#histories.values()].filter((other) => other !== history);
  }

  #delete(history: ServerHistory): void {
    history.close();
    this.#histories.delete(history.address);
  }
}

/**
 * A master gets another replication ID with its first replica, so its successor may name an ID that was never read. Such
 * a master counts as replaced if its connection is lost or silent.
 */
const mayBeReplaced = ({ run, endedMs }: ServerHistory, nowMs: number): boolean =>
  !run?.hasBacklog && nowMs - endedMs > GRACE_MS;
