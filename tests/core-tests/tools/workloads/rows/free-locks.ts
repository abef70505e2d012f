import type { Redlock } from "@redlatch/core";
import { burst, loop, permit, plainLock, reader, result, times, twoResources } from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

/** One process makes 30 calls in a row on three servers. */
const inARow = (
  name: string,
  open: (world: World, redlock: Redlock) => Lock,
  holdMs = 5,
): Workload => ({
  name,
  clients: ["subscribers"],
  roundTripsMs: [1, 1, 1],
  run: (world) => loop(world, [open(world, world.start())], 30, () => holdMs),
});

export const FREE_LOCKS: readonly Workload[] = [
  inARow("a free lock", (_, redlock) => plainLock(redlock)),
  inARow("a free lock that is held for 30 s", (_, redlock) => plainLock(redlock), 30_000),
  inARow("a free lock with fencing", (_, redlock) => plainLock(redlock, { fencing: true })),
  inARow("two free resources", (_, redlock) => twoResources(redlock)),
  inARow("a free permit of 100", (world, redlock) => permit(world, redlock, 100)),
  inARow("a free read lock", (world, redlock) => reader(world, redlock)),
  inARow("once with a stored result", (world, redlock) => result(world, redlock)),
  inARow("once with a new key", (world, redlock) => {
    let keys = 0;
    return (work) => result(world, redlock, `page-${++keys}`)(work);
  }),
  {
    name: "one process holds 1,000 locks for 30 s",
    clients: ["subscribers"],
    roundTripsMs: [1],
    runs: 1,
    run(world) {
      const redlock = world.start();
      const lock =
        (index: number): Lock =>
        (work) =>
          redlock.using(`session:${index}`, work);
      return burst(world, times(1_000, lock), 3, () => 30_000);
    },
  },
];
