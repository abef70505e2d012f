import { cp, mkdir, readdir, rm } from "node:fs/promises";
import { basename, join } from "node:path";

/**
 * What a server writes to its disk.
 *
 * - `none`: nothing. It is empty after a restart.
 * - `rdb`: a snapshot at SAVE or BGSAVE, and none by itself during a test. kill() loses later changes.
 * - `aof-everysec`: each write reaches the operating system before its reply, and the disk once a second. While the disk
 *   is slow, Redis delays writes for up to 2 seconds (`aof_buffer_length` in INFO), and kill() loses these. A power
 *   failure loses what has not reached the disk: see `keepDisk`.
 * - `aof-always`: each write reaches the disk before its reply.
 */
export type Persistence = "none" | "rdb" | "aof-everysec" | "aof-always";

const OFF = ["--save", "", "--appendonly", "no"];
const APPEND_ONLY = ["--save", "", "--appendonly", "yes", "--appendfsync"];

const FLAGS: Readonly<Record<Persistence, readonly string[]>> = {
  none: OFF,
  rdb: ["--save", "3600 1000000", "--appendonly", "no"],
  "aof-everysec": [...APPEND_ONLY, "everysec"],
  "aof-always": [...APPEND_ONLY, "always"],
};

export function persistenceFlags(persistence: Persistence): readonly string[] {
  return FLAGS[persistence];
}

/** Returns whether a server that starts with `next` finds the data that it wrote with `previous`. */
export function keepsData(previous: Persistence, next: Persistence): boolean {
  return previous.slice(0, 3) === next.slice(0, 3) && next !== "none";
}

/** Removes the data, but not the server's place in a cluster (nodes.conf). */
export async function removeData(dataDirectory: string): Promise<void> {
  await Promise.all(
    (await dataIn(dataDirectory)).map((path) => rm(path, { recursive: true, force: true })),
  );
}

/** Replaces the data in one folder by a copy of the data in another one. */
export async function copyData(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true });
  await removeData(to);
  const data = await dataIn(from);
  await Promise.all(data.map((path) => cp(path, join(to, basename(path)), { recursive: true })));
}

async function dataIn(directory: string): Promise<string[]> {
  const entries = await readdir(directory);
  const data = entries.filter((entry) => /\.(rdb|aof)$|^appendonlydir$/.test(entry));
  return data.map((entry) => join(directory, entry));
}
