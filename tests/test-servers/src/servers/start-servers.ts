import { launchContainer } from "../programs/container.ts";
import { launchLocalProcess } from "../programs/local-process.ts";
import type { LaunchProgram } from "../programs/server-program.ts";
import { RealServer, type ServerOptions } from "./real-server.ts";
import { SparePools } from "./spare-pools.ts";

/** Independent real servers that are stopped together. */
export interface ServerPool extends AsyncDisposable {
  readonly servers: readonly RealServer[];
  /** Ends all servers, even those that hang, and removes their data. */
  stop(): Promise<void>;
}

const spares = new SparePools<ServerPool>();

/**
 * Starts `count` independent Redis servers. They are local processes, or containers with REDLATCH_SERVERS=containers.
 * All servers are ended with this process at the latest.
 *
 * Resolves when their start no longer delays new locks, which would change a test's commands and times by chance. In
 * a test, they may have been started minutes ago. To get a server that has just started, restart one.
 *
 * @example
 * ```ts
 * await using pool = await startServers(3);
 * await pool.servers[0].hang();
 * ```
 */
export async function startServers(
  count: number,
  options: ServerOptions = {},
): Promise<ServerPool> {
  const launch = options.program ? launchLocalProcess : chooseLaunch();
  const start = (): Promise<ServerPool> => startAll(count, options, launch);
  // A container takes too long to start for a test that may never come.
  const pool = await (launch === launchLocalProcess && allowsSpares(options)
    ? spares.take(JSON.stringify([count, options]), start)
    : start());
  await untilOldEnough(pool.servers);
  return pool;
}

/** Spares would load the machine during a benchmark, take a chosen address, or become further replicas. */
function allowsSpares({ args = [] }: ServerOptions): boolean {
  const namesAddress = args.some((arg) => /^--(.*port|unixsocket|replicaof)$/.test(arg));
  return process.env["VITEST"] !== undefined && !namesAddress;
}

export const untilOldEnough = (servers: readonly RealServer[]): Promise<unknown> =>
  Promise.all(servers.map((server) => server.untilOldEnough()));

/** Starts servers with the given launcher. If one of them fails, the others are stopped. */
export async function startAll(
  count: number,
  options: ServerOptions,
  launch: LaunchProgram,
): Promise<ServerPool> {
  const starts = Array.from({ length: count }, (_, index) =>
    RealServer.start(`node-${index + 1}`, options, launch),
  );
  const results = await Promise.allSettled(starts);
  const servers = results.flatMap((result) =>
    result.status === "fulfilled" ? [result.value] : [],
  );
  const stop = async () => {
    await Promise.all(servers.map((server) => server.stop()));
  };
  const failure = results.find((result) => result.status === "rejected");
  if (failure) {
    await stop();
    throw failure.reason;
  }
  return { servers, stop, [Symbol.asyncDispose]: stop };
}

/** Chooses between containers and local processes. */
export function chooseLaunch(): LaunchProgram {
  const kind = process.env["REDLATCH_SERVERS"] || "local";
  if (kind === "local") return launchLocalProcess;
  if (kind === "containers") return launchContainer;
  throw new Error(`REDLATCH_SERVERS must be local or containers, got ${kind}`);
}
