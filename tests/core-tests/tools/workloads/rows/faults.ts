import { around, loop, plainLock, times } from "../loads.ts";
import type { Workload } from "../world.ts";

export const FAULTS: readonly Workload[] = [
  {
    name: "one request takes 900 ms while 6 processes keep a lock busy",
    clients: ["pollers"],
    roundTripsMs: [10],
    runs: 2,
    run(world) {
      world.sleep(500).then(() => world.network.delayNextCommand(900));
      const tasks = times(6, () => plainLock(world.start()));
      return loop(world, tasks, 10, around(world, 20));
    },
  },
  {
    name: "one of 3 servers hangs while 6 processes keep a lock busy",
    clients: ["subscribers", "pollers"],
    roundTripsMs: [1, 1, 1],
    run(world) {
      world.network.servers[0]?.hang();
      const tasks = times(6, () => plainLock(world.start()));
      return loop(world, tasks, 10, around(world, 20));
    },
  },
];
