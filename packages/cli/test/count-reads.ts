import type { RealServer } from "@redlatch/test-servers";

/** How many GET commands a server has run, including those of scripts. */
export async function countReads(server: RealServer): Promise<number> {
  const statistics = String(await server.command("INFO", "commandstats"));
  return Number(/^cmdstat_get:calls=(\d+)/m.exec(statistics)?.[1] ?? 0);
}
