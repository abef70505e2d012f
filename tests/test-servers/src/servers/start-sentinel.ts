import { pollUntil } from "../polling.ts";
import { requireProgram } from "../programs/find-program.ts";
import { launchLocalProcess } from "../programs/local-process.ts";
import { type Companion, startCompanion } from "./companion.ts";
import type { RealServer, ServerOptions } from "./real-server.ts";
import { hurryReplicas } from "./replicate.ts";
import { type ServerPool, startAll, untilOldEnough } from "./start-servers.ts";

const POLLING = { timeoutMs: 30_000, intervalMs: 50 };

/** A master, its replica, and the Sentinel that watches them under the name `main`. */
export interface WatchedServers extends ServerPool {
  readonly sentinel: Companion;
  /** That one, and any others. */
  readonly sentinels: readonly Companion[];
  /** First the master, then the replica, then the passive one if there is one. A failover swaps the first two. */
  readonly servers: readonly [RealServer, RealServer, ...RealServer[]];
}

export interface SentinelOptions {
  /** Adds a second replica with priority 0, which Sentinel never promotes. */
  readonly hasPassiveReplica?: boolean;
  /** How many Sentinels watch. They know each other. @defaultValue 1 */
  readonly sentinelCount?: number;
  /** For the master and its replica. */
  readonly serverOptions?: ServerOptions;
}

/**
 * Starts a real master with a replica and one Sentinel, which is a quorum by itself. `SENTINEL FAILOVER main` starts a
 * failover. Always uses local processes, because Sentinel tells clients the servers' own addresses.
 */
export async function startSentinel({
  hasPassiveReplica,
  sentinelCount = 1,
  serverOptions = {},
}: SentinelOptions = {}): Promise<WatchedServers> {
  const pool = await startAll(2, serverOptions, launchLocalProcess);
  let passive: ServerPool | undefined;
  const sentinels: Companion[] = [];
  const stop = async () => {
    await Promise.all(sentinels.map((sentinel) => sentinel.stop()));
    await Promise.all([pool.stop(), passive?.stop()]);
  };
  try {
    if (hasPassiveReplica)
      passive = await startAll(1, { args: ["--replica-priority", "0"] }, launchLocalProcess);
    const [master, replica] = pool.servers as [RealServer, RealServer];
    const servers = [master, replica, ...(passive?.servers ?? [])] as const;
    await Promise.all(servers.slice(1).map((server) => follow(server, master)));
    while (sentinels.length < sentinelCount) sentinels.push(await watch(servers));
    for (const sentinel of sentinels) await waitForPeers(sentinel, sentinelCount - 1);
    await untilOldEnough(servers);
    return { sentinel: sentinels[0]!, sentinels, servers, stop, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Makes a server a replica of another one. Resolves when it has the other's data. */
export async function follow(replica: RealServer, master: RealServer): Promise<void> {
  await hurryReplicas(master);
  await replica.command("REPLICAOF", master.host, String(master.port));
  await pollUntil(
    "the replica is linked",
    async () => {
      const info = String(await replica.command("INFO", "replication"));
      return info.includes("link_status:up") && info.includes(`master_port:${master.port}`);
    },
    POLLING,
  );
}

async function watch([master, ...replicas]: WatchedServers["servers"]): Promise<Companion> {
  const program = requireProgram("redis-server");
  const sentinel = await startCompanion({
    program,
    configuration: (port, directory) => `port ${port}
bind 127.0.0.1
dir ${directory}
sentinel monitor main ${master.host} ${master.port} 1
sentinel down-after-milliseconds main 60000
sentinel failover-timeout main 3000
`,
    args: (file) => [file, "--sentinel"],
  });
  const isKnown = async () => {
    const known = JSON.stringify(await sentinel.command("SENTINEL", "REPLICAS", "main"));
    return known.match(/"master-link-status","ok"/g)?.length === replicas.length;
  };
  await pollUntil("the sentinel knows the replicas", isKnown, POLLING);
  return sentinel;
}

async function waitForPeers(sentinel: Companion, count: number): Promise<void> {
  const isKnown = async () => {
    const peers = JSON.stringify(await sentinel.command("SENTINEL", "SENTINELS", "main"));
    return (peers.match(/"flags","sentinel"/g)?.length ?? 0) === count;
  };
  await pollUntil("the sentinel knows the others", isKnown, POLLING);
}
