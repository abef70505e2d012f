import type { Lease, NamedLock, PermitOptions, ReadWriteLock, Semaphore } from "@redlatch/core";
import type { Chance } from "../random.ts";
import type { SimulatedClient } from "./simulated-client.ts";

/** The name of the lock that the clients share. */
export const SHARED_NAME = "shared";

/** What a reader takes of a lock: so little that any number of readers fits. */
const READER_PART = 1e-6;

/** One of the ways to acquire a shared lock. */
interface Way {
  readonly lock: NamedLock;
  readonly options?: PermitOptions;
  /** What its lease takes of the lock, from 0 to 1. */
  readonly part: number;
}

/** A lock of one kind, as a client uses it. */
export interface SharedLock {
  choose(chance: Chance): Way;
  /** The keys that a majority of the nodes has to keep for a lease. */
  keysOf(lease: Lease): readonly string[];
  /** Checks a lease that the client has just got. */
  checkLease?(lease: Lease, way: Way): void;
  /** Whether nobody holds it, as far as the nodes know. */
  isFree(): Promise<boolean>;
}

export function useSemaphore(
  { redlock, checker }: SimulatedClient,
  Class: typeof Semaphore,
  permits: number,
): SharedLock & { readonly semaphore: Semaphore } {
  const semaphore = new Class(redlock, SHARED_NAME, permits);
  return {
    semaphore,
    choose: () => ({ lock: semaphore, part: 1 / permits }),
    keysOf: ({ resources }) => checker.toKeys(resources),
    isFree: async () => (await semaphore.inspect()).free === permits,
  };
}

/** A semaphore whose calls have weights. Until `changesUntilMs`, the client moves its limit between 0 and `permits`. */
export function useWeightedSemaphore(
  client: SimulatedClient,
  Class: typeof Semaphore,
  permits: number,
  changesUntilMs: number,
): SharedLock {
  const plain = useSemaphore(client, Class, permits);
  const { semaphore } = plain;
  let leases: readonly Lease[] = [];
  void changeLimit(client, semaphore, changesUntilMs);
  return {
    ...plain,
    choose(chance) {
      const weight = chance.odds(0.3) ? 1 : chance.whole(1, chance.odds(0.8) ? 3 : permits);
      return { lock: semaphore, options: { weight }, part: weight / permits };
    },
    checkLease(lease, { options }) {
      const count = lease.resources.length;
      if (count !== options?.weight)
        client.violate(
          "weight",
          `${client.id} has ${count} permits for a weight of ${options?.weight}`,
        );
      leases = [...leases, lease].filter((each) => each.isHeld());
      const held = leases.flatMap(({ resources }) => resources).length;
      if (held > semaphore.permits)
        client.violate(
          "limit",
          `${client.id} has ${held} permits, its limit is ${semaphore.permits}`,
        );
    },
  };
}

async function changeLimit(
  client: SimulatedClient,
  semaphore: Semaphore,
  untilMs: number,
): Promise<void> {
  const { chance } = client;
  const largest = semaphore.permits;
  for (;;) {
    await client.sleep(chance.uniform() ** 2 * 400);
    if (client.nowMs >= untilMs) break;
    semaphore.setPermits(chance.odds(0.5) ? largest : chance.whole(0, largest));
    client.log("sets its limit", semaphore.permits);
  }
  semaphore.setPermits(largest);
}

export function useReadWriteLock(
  { redlock }: SimulatedClient,
  Class: typeof ReadWriteLock,
): SharedLock {
  const lock = new Class(redlock, SHARED_NAME);
  return {
    choose: (chance) =>
      chance.odds(0.6) ? { lock: lock.read, part: READER_PART } : { lock: lock.write, part: 1 },
    keysOf: () => [],
    isFree: async () => (await lock.inspect()).verdict === "free",
  };
}
