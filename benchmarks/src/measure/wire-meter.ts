import type { RealServer } from "@redlatch/test-servers";
import { sum } from "./statistics.ts";

/** Commands of the measurement itself. */
const OWN = ["config|resetstat", "info"];
/** Commands that the libraries' scripts call inside the server, and that are not sent over the network. */
const INNER = ["get", "pttl", "set", "del", "pexpire", "publish", "time", "select"];

/** Sets the counters to zero. */
export async function resetTraffic(servers: readonly RealServer[]): Promise<void> {
  await Promise.all(servers.map((server) => patiently(server, "CONFIG", "RESETSTAT")));
}

/** Counts the commands that the servers have received since the reset. */
export async function countCommands(servers: readonly RealServer[]): Promise<number> {
  const infos = await Promise.all(servers.map((server) => patiently(server, "INFO", "all")));
  return sum(infos.map((info) => countCommandsIn(String(info))));
}

const ATTEMPTS = 5;

/** Repeats the command if this process was too busy to read the answer in time. */
async function patiently(server: RealServer, ...command: [string, string]): Promise<unknown> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await server.command(...command);
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
    }
  }
}

/** Reads the number of commands on the wire from the text of INFO. */
export function countCommandsIn(info: string): number {
  const calls = [...info.matchAll(/^cmdstat_([^:]+):calls=(\d+)/gm)]
    .filter(([, name = ""]) => !OWN.includes(name) && !INNER.includes(name))
    .map(([, , count]) => Number(count));
  return sum(calls);
}
