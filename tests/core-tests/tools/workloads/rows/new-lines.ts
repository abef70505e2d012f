import { around, burst, occupy, plainLock, reader, times, writer } from "../loads.ts";
import type { Workload } from "../world.ts";

const clients = ["subscribers", "pollers"] as const;

/** Lines that have just formed, and do not know their pace. */
export const NEW_LINES: readonly Workload[] = [
  {
    name: "8 processes come at once and hold for 1 s",
    clients,
    roundTripsMs: [4],
    runs: 2,
    run(world) {
      const tasks = times(8, () => plainLock(world.start()));
      return burst(world, tasks, 12, () => 1_000);
    },
  },
  {
    name: "8 processes come at once and keep a lock for a minHoldMs of 1 s",
    clients,
    roundTripsMs: [4],
    run(world) {
      const tasks = times(8, () => plainLock(world.start(), { minHoldMs: 1_000 }));
      return burst(world, tasks, 12);
    },
  },
  {
    name: "20 processes wait behind a hold of 3 s, and hold for 20 ms",
    clients,
    roundTripsMs: [1],
    async run(world) {
      await occupy(world, [plainLock(world.start())], 3_000);
      const tasks = times(20, () => plainLock(world.start()));
      await burst(world, tasks, 100, around(world, 20));
    },
  },
  {
    name: "the second hold of 12 takes 2 s, and later ones 20 ms",
    clients: ["pollers"],
    roundTripsMs: [1],
    run(world) {
      const tasks = times(12, () => plainLock(world.start()));
      const holdsMs = [300, 2_000];
      return burst(world, tasks, 12, () => holdsMs.shift() ?? 20);
    },
  },
  {
    name: "100 processes come at once and hold for 10 ms",
    clients: ["subscribers"],
    roundTripsMs: [1],
    run(world) {
      const tasks = times(100, () => plainLock(world.start(), { retryDelayMs: 200 }));
      return burst(world, tasks, 0.1, () => 10);
    },
  },
  {
    name: "45 readers and 15 writers come at once",
    clients: ["subscribers"],
    roundTripsMs: [1],
    run(world) {
      const tasks = times(60, (index) => (index % 4 === 0 ? writer : reader)(world, world.start()));
      return burst(world, tasks, 0.1, () => 20);
    },
  },
  {
    name: "40 processes come at once to a near and two distant servers",
    clients,
    roundTripsMs: [1, 30, 30],
    run(world) {
      const tasks = times(40, () => plainLock(world.start()));
      return burst(world, tasks, 0, () => 50);
    },
  },
];
