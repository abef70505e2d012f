import { around, burst, permit, plainLock, times } from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

const SETUP = { clients: ["subscribers", "pollers"], roundTripsMs: [1], runs: 3 } as const;

interface Batch {
  readonly atMs: number;
  readonly calls: number;
}

/** Starts each batch in a new process. A call holds its lock for about 200 ms. */
function runBatches(
  world: World,
  batches: readonly Batch[],
  createLock: () => Lock = () => plainLock(world.start()),
): Promise<unknown> {
  const run = async ({ atMs, calls }: Batch): Promise<void> => {
    const tasks = Array<Lock>(calls).fill(createLock());
    await world.sleep(atMs);
    await burst(world, tasks, 0, around(world, 200));
  };
  return Promise.all(batches.map(run));
}

/** Processes that start many calls together, as with `Promise.all`. */
export const BATCHES: readonly Workload[] = [
  {
    ...SETUP,
    name: "a batch of 35 holds of 200 ms, and one of 30 after 4 s",
    run: (world) =>
      runBatches(world, [
        { atMs: 0, calls: 35 },
        { atMs: 4_000, calls: 30 },
      ]),
  },
  {
    ...SETUP,
    name: "a batch of 35 holds of 200 ms, and three of 10 after 4 s",
    run(world) {
      const later = times(3, (index) => ({ atMs: 4_000 + 20 * index, calls: 10 }));
      return runBatches(world, [{ atMs: 0, calls: 35 }, ...later]);
    },
  },
  {
    ...SETUP,
    name: "a batch of 105 holds of 200 ms for 3 permits, and one of 90 after 4 s",
    run(world) {
      const batches = [
        { atMs: 0, calls: 105 },
        { atMs: 4_000, calls: 90 },
      ];
      return runBatches(world, batches, () => permit(world, world.start(), 3));
    },
  },
];
