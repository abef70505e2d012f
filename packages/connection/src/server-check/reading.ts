import type { Clock } from "@redlatch/core";
import { NODES_READ_SERVER, replyText } from "@redlatch/core/internal";
import type { KnownMaster } from "../driver.ts";

/** One run of a server, from its start to its end. */
export interface Run {
  readonly id: string;
  readonly isInCluster: boolean;
  /** The server has started between these times, by the monotonic clock. */
  readonly earliestStartMs: number;
  readonly latestStartMs: number;
  /** False if it is known to have started without data, so that it was ready immediately. */
  readonly mayHaveLoaded: boolean;
  /** Whether it writes an append-only file. */
  readonly hasAof: boolean;
  /** Whether its data is known to come from the append-only file that it has loaded at its start. */
  readonly hasLoadedAof: boolean;
  /** Changes at each start and promotion, and also when a master gets its first replica. */
  readonly replicationId: string | undefined;
  /** Whether the server has had a replica lately, so that the next one will not change its replication ID. */
  readonly hasBacklog: boolean;
  /**
   * If the server was promoted: the replication ID of its former master. A writable replica also has one after a
   * failover, which may have demoted it, and then counts as a successor.
   */
  readonly formerMasterId: string | undefined;
}

export interface Eviction {
  readonly policy: string;
  /** What is at risk now: a level of the core's `lua/include/eviction.lua`, or 0. */
  readonly risk: number;
}

/** What a server says about itself. It is empty if the server refuses INFO. */
export interface Reading {
  readonly run?: Run | undefined;
  /** Absent if the server never evicts. */
  readonly eviction?: Eviction | undefined;
  /** The whole reply, from which `redlatch doctor` tells why a check is off. */
  readonly info?: string;
}

/** What `INFO replication` contains on a server that was never promoted. */
export const NEVER_PROMOTED = "second_repl_offset:-1";

/**
 * Asks in a script, because twemproxy closes a connection that gets INFO.
 *
 * @param args - Those with which the script leaves return notices.
 */
export async function readServer(
  master: Pick<KnownMaster, "address" | "send">,
  key: string,
  clock: Clock,
  args: readonly string[] = [],
): Promise<Reading> {
  // A proxy needs a key to choose its server. The master of a Cluster might redirect one.
  const isInCluster = master.address !== undefined;
  const keys = isInCluster ? [] : [key];
  const sentMs = clock.monotonicMs();
  const words = [`${keys.length}`, ...keys, ...args];
  const reply = await master.send(["EVAL", NODES_READ_SERVER.lua, ...words], key);
  const info = replyText(reply ?? "");
  const policy = readField(info, "maxmemory_policy");
  const risk = Number(readField(info, "eviction_risk"));
  const run = parseRun(info, sentMs, clock.monotonicMs());
  return { run, eviction: policy ? { policy, risk } : undefined, info };
}

function parseRun(info: string, sentMs: number, answeredMs: number): Run | undefined {
  const id = readField(info, "run_id");
  const uptimeMs = Number(readField(info, "uptime_in_seconds")) * 1_000;
  if (!id || Number.isNaN(uptimeMs)) return undefined;
  return {
    id,
    // Valkey has renamed the field.
    isInCluster: readField(info, "(?:redis|server)_mode") === "cluster",
    // The uptime counts the changes of the clock's second, so it can be wrong by a second either way.
    earliestStartMs: sentMs - uptimeMs - 1_000,
    latestStartMs: answeredMs - Math.max(0, uptimeMs - 1_000),
    mayHaveLoaded: !hasStartedEmpty(info),
    hasAof: readField(info, "aof_enabled") === "1",
    hasLoadedAof: hasLoadedAof(info),
    replicationId: readField(info, "master_replid"),
    hasBacklog: readField(info, "repl_backlog_active") === "1",
    formerMasterId: info.includes(NEVER_PROMOTED) ? undefined : readField(info, "master_replid2"),
  };
}

/** Redis 6 does not say how many keys it has loaded. */
const hasStartedEmpty = (info: string): boolean =>
  readField(info, "rdb_last_load_keys_loaded") === "0" && readField(info, "aof_enabled") === "0";

/**
 * A rewrite also gives the file a size. A server that is or was a replica has its data from its master. With
 * `aof-use-rdb-preamble no`, Redis 7 writes an empty base file for an empty server, which looks like no file.
 */
const hasLoadedAof = (info: string): boolean =>
  Number(readField(info, "aof_base_size")) > 0 &&
  readField(info, "aof_last_rewrite_time_sec") === "-1" &&
  readField(info, "role") === "master" &&
  info.includes(NEVER_PROMOTED);

const readField = (info: string, name: string): string | undefined =>
  new RegExp(`^${name}:(\\S+)`, "m").exec(info)?.[1];
