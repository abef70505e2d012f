import { around, burst, loop, permit, times } from "../loads.ts";
import type { Lock, Workload } from "../world.ts";

const clients = ["subscribers", "pollers"] as const;

/** Semaphores whose calls have weights, or whose limit changes. */
export const WEIGHTS: readonly Workload[] = [
  {
    name: "10 of 100 free permits on 3 servers",
    clients: ["subscribers"],
    roundTripsMs: [1, 1, 1],
    run: (world) => loop(world, [permit(world, world.start(), 100, { weight: 10 })], 20),
  },
  {
    name: "8 processes each keep taking 4 of 16 permits",
    clients,
    roundTripsMs: [1],
    run(world) {
      const tasks = times(8, () => permit(world, world.start(), 16, { weight: 4 }));
      return loop(world, tasks, 8, around(world, 50));
    },
  },
  {
    name: "a call for 5 of 6 permits among 6 processes that take one, on 3 servers",
    clients,
    roundTripsMs: [1, 1, 1],
    run(world) {
      const light = times(6, () => permit(world, world.start(), 6));
      const heavy = permit(world, world.start(), 6, { weight: 5 });
      return loop(world, [...light, heavy], 6, around(world, 50));
    },
  },
  {
    name: "the limit of a backlog of 100 jobs changes from 10 to 2, 0 and 8",
    clients,
    roundTripsMs: [1],
    run(world) {
      const semaphore = new world.core.Semaphore(world.start(), "api", 10);
      const jobs = times(100, (): Lock => (work) => semaphore.using(work));
      for (const [index, permits] of [2, 0, 8].entries())
        void world.sleep(300 * (index + 1)).then(() => semaphore.setPermits(permits));
      return burst(world, jobs, 0, around(world, 100));
    },
  },
];
