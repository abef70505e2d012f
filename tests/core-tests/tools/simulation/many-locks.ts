import { type CallOptions, isRedlockError, type LeaseHandle } from "@redlatch/core";
import type { Holding, SimulatedClient } from "@redlatch/testing/simulator";

/** What the clients of one simulation of heartbeats share. */
export interface Workload {
  /** When the last call may begin, in true time. */
  readonly endMs: number;
  /** Whether there are no faults. */
  readonly isHealthy: boolean;
  /** The handles that nobody has tried to restore yet. */
  readonly handles: LeaseHandle[];
}

export const TTL_MS = 600;
export const SHARED_RESOURCES = ["a", "b", "c"];
const TASKS = 6;

/** Far above the usual drift factor, so that a deadline shows which of the two was used. */
const LARGE_DRIFT_FACTOR = 0.1;

/** Runs the tasks of a client. Their leases usually last for several beats. */
export async function holdManyLocks(client: SimulatedClient, workload: Workload): Promise<void> {
  const runTask = async (task: number): Promise<void> => {
    while (client.nowMs < workload.endMs && !client.isClosed) {
      await holdOneLock(client, workload, `own-${client.index}-${task}`).catch(expectDocumented);
      await client.sleep(client.chance.uniform() ** 2 * TTL_MS * 0.3);
    }
  };
  await Promise.all(Array.from({ length: TASKS }, (_, task) => runTask(task)));
}

async function holdOneLock(
  client: SimulatedClient,
  workload: Workload,
  ownResource: string,
): Promise<void> {
  const { chance } = client;
  const handle = chance.odds(0.5) ? workload.handles.pop() : undefined;
  if (handle) {
    const options = { autoExtend: true };
    return holdAndEnd(await client.restore(handle, options), options, workload);
  }
  const resource = chance.odds(0.65) ? ownResource : chance.pick(SHARED_RESOURCES);
  const resources = chance.odds(0.1) ? [resource, `${ownResource}-too`] : resource;
  const options = drawOptions(client);
  if (chance.odds(0.4))
    return client.using(resources, options, (holding) => work(holding, options, workload));
  return holdAndEnd(await client.acquire(resources, options), options, workload);
}

function drawOptions({ chance }: SimulatedClient): CallOptions {
  return {
    waitMs: TTL_MS,
    autoExtend: chance.odds(0.9),
    ttlMs: chance.odds(0.2) ? TTL_MS * 2 : undefined,
    minHoldMs: chance.odds(0.2) ? TTL_MS * chance.between(0, 3) : undefined,
    maxHoldMs: chance.odds(0.2) ? TTL_MS * chance.between(0.3, 3) : undefined,
    driftFactor: chance.odds(0.1) ? LARGE_DRIFT_FACTOR : undefined,
  };
}

async function holdAndEnd(
  holding: Holding,
  options: CallOptions,
  workload: Workload,
): Promise<void> {
  await work(holding, options, workload);
  if (holding.isHeld() && holding.client.chance.odds(0.2))
    workload.handles.push(holding.handOver());
  else await holding.release();
}

async function work(holding: Holding, options: CallOptions, workload: Workload): Promise<void> {
  const { client, lease } = holding;
  const { chance } = client;
  const { ttlMs = TTL_MS, driftFactor = 0, autoExtend, maxHoldMs } = options;
  // A restored lease may have too little time left for an extension.
  const mustLast =
    workload.isHealthy && autoExtend && maxHoldMs === undefined && lease.remainingMs() > TTL_MS / 4;
  let longestTtlMs = ttlMs;
  for (let steps = chance.whole(1, 8); steps > 0; steps--) {
    // A holder that asks ends its expired lease itself, which hides a late timer.
    await client.sleep(chance.uniform() * TTL_MS * (chance.odds(0.1) ? 3 : 1));
    if (!holding.isHeld()) {
      if (mustLast) client.violate("terms", `${lease.token} is lost, although there was no fault`);
      // Work may go on after a loss.
      return client.sleep(chance.uniform() * TTL_MS);
    }
    if (driftFactor > 0 && lease.remainingMs() > longestTtlMs * (1 - driftFactor))
      client.violate("terms", `${lease.token} lasts longer than its driftFactor allows`);
    if (chance.odds(0.85)) continue;
    const askedTtlMs = chance.pick([undefined, TTL_MS, TTL_MS * 2, TTL_MS / 2]);
    longestTtlMs = Math.max(longestTtlMs, askedTtlMs ?? 0);
    const extension = holding.extend(askedTtlMs).catch(expectDocumented);
    if (chance.odds(0.7)) await extension;
  }
}

/** The simulation reports any other error. */
function expectDocumented(error: unknown): void {
  if (!isRedlockError(error) && (error as Error).message !== "the caller aborted") throw error;
}
