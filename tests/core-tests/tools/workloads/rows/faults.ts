import type { Redlock } from "@redlatch/core";
import { around, loop, plainLock, times } from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

/** All machines try a job within 100 ms. They count as one call, which is refused if none of them runs the job. */
const scheduledJob =
  (world: World, machines: readonly Redlock[], job: string): Lock =>
  async (work) => {
    const tryJob = async (machine: Redlock, delayMs: number) => {
      await world.sleep(delayMs);
      return machine.tryUsing(job, { minHoldMs: 30_000 }, work);
    };
    const results = await Promise.all(
      machines.map((machine) => tryJob(machine, world.chance.between(0, 100))),
    );
    if (!results.some(({ ran }) => ran)) throw new world.core.ResourceHeldError([job]);
  };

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
  {
    name: "6 machines in two regions try a job, and the third region is down",
    clients: ["subscribers"],
    roundTripsMs: [1, 70, 1],
    async run(world) {
      world.network.servers[2]?.kill();
      const machines = times(6, (index) => world.start({}, index % 2 ? [1, 70, 1] : [70, 1, 1]));
      for (let tick = 0; tick < 60; tick++)
        await world.call(scheduledJob(world, machines, `job:${tick}`));
    },
  },
];
