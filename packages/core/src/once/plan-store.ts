import type { ResultRecord } from "./records.ts";

/** A record outlives its result by at least this long, so that callers that poll still find it. */
export const TAIL_MS = 5_000;

/** What a holder wants to store. */
export interface Draft extends Pick<ResultRecord, "payload" | "untilMs"> {
  /** How long the record has to outlive its result, if not for `TAIL_MS`. */
  readonly tailMs?: number;
  /** The token of the lease under which the work has run, if that is an earlier one. */
  readonly firstToken?: number;
}

interface Holder {
  readonly token: number;
  readonly nowMs: number;
  readonly isOnOneNode: boolean;
  /** When the last of the records that it has read expires. */
  readonly olderGoneMs: number;
}

/** A record, and the options with which `lua/once/store.lua` stores it. */
export interface Write {
  readonly record: ResultRecord;
  /** The record as a node stores it. It is one of the options. */
  readonly text: string;
  readonly options: readonly string[];
}

/** Ways to store a record. With either, whatever the older records overrule stays overruled until they would expire. */
export interface StorePlan {
  /** The record itself outlives the older ones. */
  readonly plain: Write;
  /** The preferred way: the record has its own lifetime, and a tombstone in a second key stands in for the older ones. */
  readonly withTombstone?: Write;
}

/** Decides how long a record lives, and whether its command needs the key of the tombstone. */
export function planStore(
  { payload, untilMs, tailMs = TAIL_MS, firstToken }: Draft,
  { token, nowMs, isOnOneNode, olderGoneMs }: Holder,
): StorePlan {
  const ownGoneMs = Math.max(untilMs, nowMs) + tailMs;
  const record = { token, payload, untilMs, goneMs: ownGoneMs };
  const plain = createWrite({ ...record, goneMs: Math.max(ownGoneMs, olderGoneMs) }, nowMs);
  // A node that misses this record keeps an older one, and lookups read no second key that could overrule it.
  if (!isOnOneNode) return { plain };
  const leavesTombstone = olderGoneMs > ownGoneMs;
  const readsTombstone = firstToken !== undefined;
  if (!leavesTombstone && !readsTombstone) return { plain };
  const own = createWrite(record, nowMs);
  const options = [...own.options, "firstToken", `${firstToken ?? token}`];
  return { plain, withTombstone: { ...own, options } };
}

function createWrite(record: ResultRecord, nowMs: number): Write {
  const { token, payload, untilMs, goneMs } = record;
  const text = `${token} ${Math.floor(goneMs - untilMs)} ${payload}`;
  const ttlMs = Math.ceil(goneMs - nowMs);
  return { record, text, options: ["token", `${token}`, "record", text, "recordTtl", `${ttlMs}`] };
}
