import { setTimeout as sleep } from "node:timers/promises";
import type { RealServer } from "./real-server.ts";

/** A server grants no new lock until this long after the first change of its clock's second. */
const LEAST_AGE_MS = 500;
/** A master of a Cluster accepts keys this much later. */
const CLUSTER_START_MS = 2_000;

/**
 * Resolves when the servers no longer delay new locks because they have just started. Call it in a test that counts or
 * times the commands of a first lock.
 */
export async function untilOldEnough(...servers: readonly RealServer[]): Promise<void> {
  await Promise.all(servers.map(async (server) => sleep(await readMissingAgeMs(server))));
}

async function readMissingAgeMs(server: RealServer): Promise<number> {
  const info = String(await server.command("INFO", "server"));
  const read = (name: string): number => Number(new RegExp(`${name}:(\\d+)`).exec(info)?.[1] ?? 0);
  const ageMs =
    (read("uptime_in_seconds") - 1) * 1_000 + ((read("server_time_usec") / 1_000) % 1_000);
  const startMs = info.includes("_mode:cluster") ? CLUSTER_START_MS : 0;
  // A timer can fire a little early.
  return Math.max(0, startMs + LEAST_AGE_MS - ageMs + 5);
}
