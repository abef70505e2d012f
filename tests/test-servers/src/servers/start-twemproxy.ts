import { freePort } from "../network/free-port.ts";
import { requireProgram } from "../programs/find-program.ts";
import { type Companion, startCompanion } from "./companion.ts";
import type { RealServer } from "./real-server.ts";

/**
 * Starts the real twemproxy (Debian's `nutcracker`) in front of servers, which are its shards.
 *
 * @throws Error if the program is not available. See {@link requireProgram}.
 */
export async function startTwemproxy(shards: readonly RealServer[]): Promise<Companion> {
  return startCompanion({
    program: requireProgram("twemproxy"),
    configuration: (port) => `shards:
  listen: 127.0.0.1:${port}
  hash: fnv1a_64
  distribution: ketama
  redis: true
  servers:
${shards.map(({ host, port: shard, name }) => `    - ${host}:${shard}:1 ${name}\n`).join("")}`,
    // By default twemproxy logs into /var/log and serves statistics to the whole network, always on the same port.
    args: async (file) => [
      "-c",
      file,
      "-o",
      "/dev/stderr",
      "-a",
      "127.0.0.1",
      "-s",
      String(await freePort()),
    ],
  });
}
