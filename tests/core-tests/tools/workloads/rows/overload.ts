import {
  around,
  arrivals,
  burst,
  loop,
  occupy,
  permit,
  plainLock,
  reader,
  times,
} from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

const clients = ["subscribers", "pollers"] as const;

const SHORT_WAIT = { waitMs: 200 };

/** For half a second, ten calls come every 10 ms. */
function flood(world: World, lock: Lock): Promise<unknown> {
  const call = (index: number) => world.sleep(index - (index % 10)).then(() => world.call(lock));
  return Promise.all(times(500, call));
}

/** More calls than a lock can serve, with a short `waitMs`. */
export const OVERLOAD: readonly Workload[] = [
  {
    name: "500 calls time out on a held lock",
    clients: ["subscribers"],
    roundTripsMs: [1],
    async run(world) {
      await occupy(world, [plainLock(world.start())], 1_000);
      await flood(world, plainLock(world.start(), SHORT_WAIT));
    },
  },
  {
    name: "500 calls time out on 50 held permits",
    clients,
    roundTripsMs: [1],
    async run(world) {
      const holder = permit(world, world.start(), 50);
      await occupy(world, Array(50).fill(holder), 1_000);
      await flood(world, permit(world, world.start(), 50, SHORT_WAIT));
    },
  },
  {
    name: "calls wait 900 ms behind a patient one, until all 20 permits are released",
    clients: ["pollers"],
    roundTripsMs: [1],
    async run(world) {
      await occupy(world, Array(20).fill(permit(world, world.start(), 20)), 3_000);
      const redlock = world.start();
      const impatient = permit(world, redlock, 20, { waitMs: 900 });
      await burst(world, [permit(world, redlock, 20), ...Array(200).fill(impatient)], 20);
    },
  },
  {
    name: "500 readers time out behind a writer",
    clients: ["subscribers"],
    roundTripsMs: [1],
    async run(world) {
      await occupy(world, [plainLock(world.start())], 1_000);
      await flood(world, reader(world, world.start(), SHORT_WAIT));
    },
  },
  {
    name: "4 processes get three times the calls that 20 permits can serve",
    clients,
    roundTripsMs: [1],
    run(world) {
      const processes = times(4, () => permit(world, world.start(), 20, SHORT_WAIT));
      return arrivals(world, processes, { calls: 250, meanGapMs: 5 }, around(world, 300));
    },
  },
  {
    name: "4 processes with 5 tasks wait at most 50 ms for one of 15 permits",
    clients,
    roundTripsMs: [1],
    run(world) {
      const processes = times(4, () => permit(world, world.start(), 15, { waitMs: 50 }));
      const tasks = processes.flatMap((lock) => times(5, () => lock));
      return loop(world, tasks, 10, around(world, 200));
    },
  },
];
