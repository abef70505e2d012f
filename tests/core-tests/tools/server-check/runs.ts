import type { Chance } from "@redlatch/testing/simulator";

/** For how long a master of a Cluster answers CLUSTERDOWN after it has loaded its data. */
export const CLUSTER_START_MS = 2_000;
const HOUR_MS = 3_600_000;

/** What really happens to one run of a server. No process can see this. */
export interface Run {
  readonly id: string;
  /** The key that this run serves. In a Cluster, each key has its own shard. */
  readonly shard: string;
  /** Undefined outside a Cluster. */
  readonly address: string | undefined;
  readonly previous: Run | undefined;
  /** Where its data comes from. A `replica` was promoted in a failover. */
  readonly source: "nothing" | "snapshot" | "append-only file" | "replica";
  readonly writesAof: boolean;
  readonly startMs: number;
  /** From when new connections lead to it. */
  readonly reachableMs: number;
  readonly loadedMs: number;
  /** From when it accepts keys. */
  readonly readyMs: number;
  readonly endMs: number;
  /** What its open connections see from then on. */
  readonly end: "closed" | "silent" | "demoted";
}

interface Shard {
  readonly shard: string;
  readonly isInCluster: boolean;
  readonly durationMs: number;
}

/** Plans the restarts and failovers of one shard. Its last run never ends. */
export function drawRuns(chance: Chance, { shard, isInCluster, durationMs }: Shard): Run[] {
  const writesAof = chance.odds(0.3);
  const runs: Run[] = [];
  let reachableMs = chance.pick([-HOUR_MS, -HOUR_MS, 0, 3_000]);
  while (reachableMs < Infinity) {
    const previous = runs.at(-1);
    const id = `${shard}-${runs.length}`;
    const isPromoted = previous !== undefined && (previous.end === "demoted" || chance.odds(0.3));
    const file = writesAof ? "append-only file" : "snapshot";
    const source = isPromoted ? "replica" : chance.pick(["nothing", file] as const);
    const loadingMs = source === file ? chance.between(0, chance.pick([50, 3_000, 15_000])) : 0;
    const loadedMs = reachableMs + loadingMs;
    const lifeMs = chance.between(500, chance.pick([5_000, 30_000, 30_000]));
    const endMs = Math.max(0, loadedMs) + lifeMs;
    const address = isPromoted ? id : (previous?.address ?? id);
    const run: Run = {
      id,
      shard,
      address: isInCluster ? address : undefined,
      previous,
      source,
      writesAof,
      startMs: isPromoted ? -HOUR_MS : reachableMs,
      reachableMs,
      loadedMs,
      readyMs: isInCluster && !isPromoted ? loadedMs + CLUSTER_START_MS : loadedMs,
      endMs: endMs < durationMs ? endMs : Infinity,
      end: chance.weighted({ closed: 6, silent: 1, demoted: isInCluster ? 0 : 1 }),
    };
    runs.push(run);
    reachableMs = run.endMs + chance.between(10, chance.pick([100, 3_000, 15_000]));
  }
  return runs;
}

/** The run to which a new connection leads. */
export const findReachable = (
  runs: readonly Run[],
  shard: string,
  nowMs: number,
): Run | undefined =>
  runs.find((run) => run.shard === shard && run.reachableMs <= nowMs && nowMs < run.endMs);

/** The address under which a Cluster lists the master of a shard, also while that is down. */
export function findAddress(
  runs: readonly Run[],
  shard: string,
  nowMs: number,
): string | undefined {
  const ofShard = runs.filter((run) => run.shard === shard);
  return (ofShard.findLast(({ reachableMs }) => reachableMs <= nowMs) ?? ofShard[0])?.address;
}

/** The runs of the same shard before this one, the latest first. */
export const listEarlier = ({ previous }: Run): Run[] =>
  previous ? [previous, ...listEarlier(previous)] : [];
