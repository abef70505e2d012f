import {
  around,
  burst,
  loop,
  occupy,
  plainLock,
  reader,
  times,
  twoResources,
  writer,
} from "../loads.ts";
import type { Lock, Workload } from "../world.ts";

const clients = ["subscribers", "pollers"] as const;

/** Processes with several kinds of call on the same lock. */
export const MIXED_CALLS: readonly Workload[] = [
  {
    name: "a writer and a reader of one process wait behind a reader",
    clients,
    roundTripsMs: [1],
    async run(world) {
      await occupy(world, [reader(world, world.start())], 2_000);
      const [first, second] = [world.start(), world.start()];
      await burst(world, [writer(world, first), reader(world, first), writer(world, second)], 200);
    },
  },
  {
    name: "readers and writers of two processes wait for a lock that one server lacks",
    clients: ["subscribers"],
    roundTripsMs: [1, 1, 1],
    runs: 4,
    async run(world) {
      await occupy(world, [writer(world, world.start())], 1_000);
      await world.sleep(10);
      world.network.servers[0]?.flush();
      const processes = [world.start(), world.start()];
      const tasks = [reader, writer].flatMap((open) => processes.map((each) => open(world, each)));
      await burst(world, tasks, 60);
    },
  },
  {
    name: "4 processes each read, write and lock two resources",
    clients,
    roundTripsMs: [1],
    run(world) {
      const tasks = times(4, () => world.start()).flatMap((redlock) => [
        reader(world, redlock),
        writer(world, redlock),
        twoResources(redlock),
      ]);
      return loop(world, tasks, 6, around(world, 50));
    },
  },
  {
    name: "4 processes each wait for a lock, and try it every 100 ms",
    clients,
    roundTripsMs: [1],
    runs: 2,
    run(world) {
      const tasks = times(4, () => world.start()).flatMap((redlock): Lock[] => [
        plainLock(redlock),
        (work) => world.sleep(100).then(() => redlock.tryUsing("job", work)),
      ]);
      return loop(world, tasks, 12, around(world, 30));
    },
  },
];
