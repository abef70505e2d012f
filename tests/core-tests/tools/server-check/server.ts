import type { Command } from "@redlatch/core";
import {
  NODES_READ_SERVER,
  NODES_UPDATE_RETURN_NOTICE,
} from "../../../../packages/core/src/lua/scripts.generated.ts";
import { CLUSTER_START_MS, type Run } from "./runs.ts";

export type CommandKind = "reading" | "acquisition" | "notice" | "probe";

export const ERRORS = {
  LOADING: "LOADING Redis is loading the dataset in memory",
  CLUSTERDOWN: "CLUSTERDOWN The cluster is down",
  READONLY: "READONLY You can't write against a read only replica.",
  ABSTAINS: "ABSTAINS from new locks",
} as const;

export type Outcome = "ok" | keyof typeof ERRORS;

export function classify([name, script]: Command): CommandKind {
  if (name === "EVALSHA") return "acquisition";
  if (script === NODES_UPDATE_RETURN_NOTICE.lua) return "notice";
  return script === NODES_READ_SERVER.lua ? "reading" : "probe";
}

/** What a run does with a command. Every lock is free, so only the server check keeps it from being granted. */
export function execute(run: Run, command: Command, nowMs: number): Outcome {
  const kind = classify(command);
  if (nowMs >= run.endMs) return "READONLY";
  if (nowMs < run.loadedMs) return "LOADING";
  // The reading of a Cluster's master has no key.
  if (kind === "reading") return "ok";
  if (nowMs < run.readyMs) return "CLUSTERDOWN";
  return kind === "acquisition" && abstains(run, command, nowMs) ? "ABSTAINS" : "ok";
}

/** Follows the options of the core's `lua/include/server-check.lua`. */
function abstains(run: Run, command: Command, nowMs: number): boolean {
  if (command.includes("abstains")) return true;
  if (!command.includes("expects")) return false;
  const expected = command[command.indexOf("expects") + 1] as string;
  const fields = readInfo(run, nowMs).split("\r\n");
  return !expected.split(" ").some((field) => fields.includes(field));
}

/** How much a run lacks of the option `age`, or 0. A script counts from the first change of the clock's second. */
export function findMissingAgeMs(run: Run, command: Command, nowMs: number): number {
  if (!command.includes("age")) return 0;
  const ageMs = Number(command[command.indexOf("age") + 1]);
  const firstSecondMs = (Math.floor(run.startMs / 1_000) + 1) * 1_000;
  const clusterMs = run.address === undefined ? 0 : CLUSTER_START_MS;
  return Math.max(0, firstSecondMs + clusterMs + ageMs - Math.floor(nowMs));
}

/** The reply to a reading. */
export function readInfo(run: Run, nowMs: number): string {
  const { id, source, previous } = run;
  const isPromoted = source === "replica";
  // Redis subtracts two times that it has both rounded down to a second.
  const uptimeSeconds = Math.floor(nowMs / 1_000) - Math.floor(run.startMs / 1_000);
  return [
    `redis_mode:${run.address === undefined ? "standalone" : "cluster"}`,
    `run_id:${id}`,
    `uptime_in_seconds:${uptimeSeconds}`,
    "role:master",
    `master_replid:${id}`,
    `master_replid2:${isPromoted ? previous?.id : 0}`,
    `second_repl_offset:${isPromoted ? 1 : -1}`,
    "repl_backlog_active:1",
    `rdb_last_load_keys_loaded:${source === "nothing" ? 0 : 1}`,
    `aof_enabled:${Number(run.writesAof)}`,
    "aof_last_rewrite_time_sec:-1",
    `aof_base_size:${run.writesAof && source !== "nothing" ? 88 : 0}`,
  ].join("\r\n");
}
