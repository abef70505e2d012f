import { pollUntil, type RealServer, type ServerOptions } from "@redlatch/test-servers";
import { readInfo } from "./setup.ts";

const KEYS = 40;

/** The options of a server that needs at least `loadingMs` for the snapshot below, and answers LOADING meanwhile. */
export const slowLoading = (loadingMs: number): ServerOptions => ({
  persistence: "rdb",
  args: [
    ...["--key-load-delay", `${(loadingMs / KEYS) * 1_000}`, "--rdbcompression", "no"],
    ...["--loading-process-events-interval-bytes", "1024"],
  ],
});

/** In a Cluster, its keys have the tag `b`. */
export async function saveSnapshot(server: RealServer): Promise<void> {
  const value = "x".repeat(2_000);
  const entries = Array.from({ length: KEYS }, (_, index) => [`{b}data:${index}`, value]);
  await server.command("MSET", ...entries.flat());
  await server.command("SAVE");
}

/** Returns a time shortly before the end of the loading, by `performance.now()`. */
export async function restartSlowly(server: RealServer): Promise<number> {
  await server.kill();
  const restarting = server.restart();
  let loadingMs: number | undefined;
  const isLoaded = async () => {
    const askedMs = performance.now();
    const isLoading = (await readInfo(server, "loading")) === "1";
    if (isLoading) loadingMs = askedMs;
    return !isLoading;
  };
  await Promise.all([restarting, pollUntil("the server has loaded its data", isLoaded)]);
  if (loadingMs === undefined) throw new Error("the server was never seen loading");
  return loadingMs;
}
