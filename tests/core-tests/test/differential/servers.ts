import { execFileSync } from "node:child_process";
import { requireProgram } from "@redlatch/test-servers";

/** A server to compare the memory node with. */
export interface Comparable {
  /** `Redis 7.0.15`. */
  readonly server: string;
  readonly program: string;
}

/** The server that all other tests use. */
export const ownServer = (): Comparable => identify(requireProgram("redis-server"));

export const otherServers = (): Comparable[] =>
  (["redis-6", "redis-8", "valkey"] as const).map(requireProgram).map(identify);

const identify = (program: string): Comparable => ({ server: readVersion(program), program });

/** `Redis server v=7.0.15 sha=…` or `Valkey server v=9.1.2 …`. */
function readVersion(program: string): string {
  const text = execFileSync(program, ["--version"], { encoding: "utf8" });
  const [, kind, version] = /^(\w+) server v=(\S+)/.exec(text) ?? [];
  if (!version) throw new Error(`${program} is no server whose version is known: ${text}`);
  return `${kind} ${version}`;
}
