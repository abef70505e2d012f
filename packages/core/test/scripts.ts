// The core's scripts and keys as nodes get them, for tests that send or recognise them.
import * as lua from "../src/lua/scripts.generated.ts";
import type { Script } from "../src/nodes/script.ts";

export type { Script };

/** What a script is for. */
export type ScriptKind =
  | "acquire"
  | "extend"
  | "beat"
  | "release"
  | "check"
  | "look"
  | "restore"
  | "record"
  | "leader"
  | "announce"
  | "leave"
  | "counter";

export const ACQUIRE: Script = lua.MUTEX_ACQUIRE;
export const EXTEND: Script = lua.MUTEX_EXTEND;
export const RELEASE: Script = lua.MUTEX_RELEASE;
export const READ_HOLDER: Script = lua.MUTEX_READ;
export const EXAMINE: Script = lua.NODES_EXAMINE;
export const CAMPAIGN: Script = lua.COUNTER_ELECTION_CAMPAIGN;
export const RESIGN: Script = lua.COUNTER_ELECTION_RESIGN;
export const READ_LEADER: Script = lua.COUNTER_ELECTION_READ_LEADER;

const byKind: Record<ScriptKind, Script[]> = {
  acquire: [
    ACQUIRE,
    lua.MUTEX_REPAIR,
    lua.PERMIT_ACQUIRE,
    lua.READER_ACQUIRE,
    lua.READER_REPAIR,
    lua.ONCE_ACQUIRE,
    lua.NODES_COMPARE,
    lua.BY_OWNER_EXTEND,
  ],
  extend: [EXTEND, lua.READER_EXTEND, lua.ONCE_EXTEND],
  beat: [lua.MUTEX_EXTEND_MANY],
  release: [RELEASE, lua.PERMIT_RELEASE, lua.READER_RELEASE, lua.ONCE_STORE, lua.BY_OWNER_RELEASE],
  check: [lua.MUTEX_CHECK],
  look: [READ_HOLDER, lua.READER_READ, lua.READER_LIST],
  restore: [lua.MUTEX_RESTORE],
  record: [lua.ELECTION_WRITE_RECORD],
  leader: [lua.ELECTION_READ_LEADER],
  announce: [lua.READER_ANNOUNCE_WRITER],
  leave: [lua.LINE_LEAVE],
  counter: [CAMPAIGN, RESIGN, READ_LEADER],
};

/** Every script that the core may call by its hash. */
export const SCRIPTS: readonly (Script & { readonly kind: ScriptKind })[] = Object.entries(
  byKind,
).flatMap(([kind, scripts]) => scripts.map((script) => ({ kind: kind as ScriptKind, ...script })));

/** What the script of an EVAL or EVALSHA is for. */
export const findScriptKind = ([, sent]: readonly string[]): ScriptKind | undefined =>
  SCRIPTS.find(({ sha, lua }) => sent === sha || sent === lua)?.kind;

export const fenceKey = (lockKey: string): string => `fence-4b6a:${lockKey}`;
