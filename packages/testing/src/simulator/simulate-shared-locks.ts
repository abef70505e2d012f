import { isRedlockError, ReadWriteLock, Semaphore } from "@redlatch/core";
import { selectInvariants } from "./checks/select-invariants.ts";
import {
  type SharedLock,
  useReadWriteLock,
  useSemaphore,
  useWeightedSemaphore,
} from "./clients/shared-locks.ts";
import type { SimulatedClient } from "./clients/simulated-client.ts";
import { addOutages } from "./faults/draw-outages.ts";
import { drawPlan, type FaultWeights, GUARDED_WEIGHTS, planEndMs } from "./faults/draw-plan.ts";
import type { Fault } from "./faults/fault.ts";
import type { RedlockClass } from "./network/scripts.ts";
import { Chance } from "./random.ts";
import { type SimulationResult, simulate } from "./simulate.ts";
import { SharingTracker } from "./tracking/sharing-tracker.ts";
import { drawServerCheck } from "./traits.ts";

/** Options of {@link simulateSharedLocks}. */
export interface SharedLockSimulationOptions {
  /** An integer that decides the course of events. */
  readonly seed: number;
  /** With `weights`, the calls of a semaphore have weights, and its limit changes. @defaultValue drawn from the seed */
  readonly kind?: "semaphore" | "weights" | "read-write lock" | undefined;
  /** The number of clients. @defaultValue 4 */
  readonly clients?: number | undefined;
  /** The classes to simulate, from one build. @defaultValue those of `@redlatch/core` */
  readonly Semaphore?: typeof Semaphore | undefined;
  readonly ReadWriteLock?: typeof ReadWriteLock | undefined;
  readonly Redlock?: RedlockClass | undefined;
  /** The list of faults. @defaultValue drawn from the seed */
  readonly faults?: readonly Fault[] | undefined;
}

/** All kinds of faults that the library promises to survive without the restart guard. */
const WEIGHTS: FaultWeights = {
  network: 5,
  pause: 3,
  hang: 3,
  partition: 3,
  "crash-node": 1,
  suspend: 1,
  "crash-client": 2,
  "client-clock-jump": 1,
  "flush-scripts": 0.7,
  close: 1,
  "damage-lines": 2,
};

/** The invariants of shared locks. The other checks only apply to locks with one holder. */
const INVARIANTS = [
  "exclusion",
  "backing",
  "weight",
  "limit",
  "vacancy",
  "progress",
  "keys",
  "lost keys",
  "loss",
  "error",
];

const TTL_MS = 500;
const NODE_TIMEOUT_MS = 50;
/** How long an entry of a damaged line can keep others waiting. */
const ENTRY_MS = 5_000;
const RETRY_DELAY_MS = 25;

/** The tasks of a client with weights. They pass keys on to each other. */
const WEIGHTED_TASKS = 2;

/**
 * Simulates a semaphore or a read-write lock, as `simulate` does with locks. Checks in true time that there are never
 * more holders than permits, and never a writer together with anybody else. A free lock has to be acquired soon if
 * somebody waits for it, and nothing may be left at the end.
 *
 * @throws TypeError or RangeError if the seed is no integer, or if a fault names a node or client that does not exist.
 */
export async function simulateSharedLocks(
  options: SharedLockSimulationOptions,
): Promise<SimulationResult> {
  const { seed, clients = 4 } = options;
  const chance = new Chance(seed, "shared locks");
  const nodes = Number(chance.weighted({ 3: 4, 5: 4, 1: 1, 2: 1, 4: 1 }));
  const drawnKind = chance.weighted({ semaphore: 2, weights: 1, "read-write lock": 2 });
  const { kind = drawnKind } = options;
  const permits = kind === "weights" ? chance.whole(3, 12) : chance.whole(1, 4);
  // With the restart guard nodes may also lose data.
  const restartGuard = chance.odds(0.2) ? { maxTtlMs: TTL_MS } : undefined;
  const frame = { nodes, clients, ttlMs: TTL_MS, horizonMs: TTL_MS * 5 };
  const faults = options.faults ?? planFor(chance, frame, restartGuard !== undefined);
  const damagedMs = planEndMs(faults.filter(({ kind }) => kind === "damage-lines"));
  const faultsEndMs = planEndMs(faults);
  const fromMs = Math.max(faultsEndMs + TTL_MS * 3, damagedMs && damagedMs + ENTRY_MS);
  const endMs = fromMs + TTL_MS * 3;
  const tracker = new SharingTracker({
    room: kind === "semaphore" ? 1 / permits : 1,
    mostMs: TTL_MS * 0.9,
    fromMs,
  });
  const useLock = (client: SimulatedClient): SharedLock => {
    if (kind === "read-write lock")
      return useReadWriteLock(client, options.ReadWriteLock ?? ReadWriteLock);
    const Class = options.Semaphore ?? Semaphore;
    return kind === "weights"
      ? useWeightedSemaphore(client, Class, permits, faultsEndMs + TTL_MS)
      : useSemaphore(client, Class, permits);
  };
  const result = await simulate({
    seed,
    nodes,
    clients,
    faults,
    Redlock: options.Redlock,
    options: {
      ttlMs: TTL_MS,
      nodeTimeoutMs: NODE_TIMEOUT_MS,
      retryDelayMs: RETRY_DELAY_MS,
      // Without fences, nodes that have lost their data abstain for one TTL only.
      ...(restartGuard && { restartGuard, fencing: false }),
    },
    traits: {
      checksServers: drawServerCheck(seed),
      link: {
        leastDelayMs: 0.2,
        typicalDelayMs: chance.pick([0.3, 1, 2]),
        ordered: chance.odds(0.5),
        honoursAbort: chance.odds(0.25),
        rejects: chance.pick([0, 0.5, 1]),
      },
    },
    program: async (client) => {
      const lock = useLock(client);
      const runTask = async (): Promise<void> => {
        while (client.nowMs < endMs && !client.isClosed) await useOnce(client, lock, tracker);
      };
      await Promise.all(Array.from({ length: kind === "weights" ? WEIGHTED_TASKS : 1 }, runTask));
      if (client.index === 0 && !client.isClosed) await expectFree(client, lock);
    },
  });
  return { ...selectInvariants(result, INVARIANTS), acquisitions: tracker.acquisitions };
}

function planFor(
  chance: Chance,
  frame: Parameters<typeof drawPlan>[1],
  losesData: boolean,
): readonly Fault[] {
  const count = chance.whole(4, 12);
  if (losesData) return addOutages(chance, frame, drawPlan(chance, frame, count, GUARDED_WEIGHTS));
  return drawPlan(chance, frame, count, WEIGHTS).map((fault) =>
    fault.kind === "crash-node" ? { ...fault, survives: "all" } : fault,
  );
}

/** Waits for the lock and holds it for a while. */
async function useOnce(
  client: SimulatedClient,
  shared: SharedLock,
  tracker: SharingTracker,
): Promise<void> {
  const { chance } = client;
  const way = shared.choose(chance);
  const sinceMs = client.nowMs;
  const autoExtend = chance.odds(0.4);
  const waitMs = TTL_MS * chance.pick([0.2, 2, 6]);
  try {
    const lease = await way.lock.acquire({ ...way.options, waitMs, autoExtend });
    shared.checkLease?.(lease, way);
    tracker.waited(client, sinceMs);
    const holder = tracker.begin(client, lease, way.part, shared.keysOf(lease));
    // Only a short lease leaves its keys to the next task.
    const isShort = chance.odds(0.2);
    for (let steps = isShort ? 0 : chance.whole(1, 4); steps > 0 && lease.isHeld(); steps--) {
      await client.sleep(chance.uniform() ** 2 * TTL_MS * 0.4);
      tracker.check(client);
      if (chance.odds(0.2)) await lease.extend().catch(expectDocumented(client));
    }
    // Work may go on after a loss.
    if (lease.signal.aborted && chance.odds(0.5)) await client.sleep(chance.uniform() * TTL_MS);
    // Some are forgotten, and expire.
    if (!autoExtend && chance.odds(0.1)) return;
    await tracker.release(holder, client);
  } catch (error) {
    expectDocumented(client)(error);
    if (waitMs > TTL_MS) tracker.waited(client, sinceMs);
  }
  await client.sleep(chance.uniform() ** 2 * TTL_MS * 0.2);
}

/** After all others have ended: nothing is left, and the lock can be acquired at once. */
async function expectFree(client: SimulatedClient, shared: SharedLock): Promise<void> {
  await client.sleep(TTL_MS * 8);
  const { lock } = shared.choose(client.chance);
  const lease = await lock.tryAcquire().catch(() => null);
  if (!lease) client.violate("progress", "nobody holds the lock, but a client does not get it");
  await lease?.release();
  await client.sleep(NODE_TIMEOUT_MS);
  if (await shared.isFree()) return;
  client.violate("keys", "the nodes still have keys after the last release");
}

const expectDocumented =
  (client: SimulatedClient) =>
  (error: unknown): void => {
    if (!isRedlockError(error)) client.violate("error", `${client.id} got ${String(error)}`);
  };
