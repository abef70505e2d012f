import {
  around,
  arrivals,
  burst,
  loop,
  permit,
  plainLock,
  reader,
  result,
  times,
  twoResources,
  writer,
} from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

const clients = ["subscribers", "pollers"] as const;

/** A candidate that resigns after its work. Its wait ends when it is elected. */
function candidate(world: World): Lock {
  const election = new world.core.Election(world.start(), "scheduler");
  return (work) => {
    const resignation = new AbortController();
    return election.run(() => work().then(() => resignation.abort()), {
      signal: resignation.signal,
    });
  };
}

export const BUSY_LOCKS: readonly Workload[] = [
  {
    name: "8 processes keep a lock busy on 3 servers",
    clients,
    roundTripsMs: [1, 1, 1],
    run(world) {
      const tasks = times(8, () => plainLock(world.start()));
      return loop(world, tasks, 8, around(world, 20));
    },
  },
  {
    name: "6 processes with 3 tasks keep a fenced lock busy",
    clients,
    roundTripsMs: [1],
    run(world) {
      const processes = times(6, () => plainLock(world.start(), { fencing: true }));
      const tasks = processes.flatMap((lock) => times(3, () => lock));
      return loop(world, tasks, 12, around(world, 5));
    },
  },
  {
    name: "4 tasks of one process keep a lock busy with holds of 2 ms",
    clients,
    roundTripsMs: [4],
    run(world) {
      const lock = plainLock(world.start());
      const tasks = times(4, () => lock);
      return loop(world, tasks, 50, around(world, 2));
    },
  },
  {
    name: "6 processes keep two resources busy",
    clients,
    roundTripsMs: [1],
    run(world) {
      const tasks = times(6, () => twoResources(world.start()));
      return loop(world, tasks, 10, around(world, 100));
    },
  },
  {
    name: "12 processes keep 4 permits busy",
    clients,
    roundTripsMs: [1],
    run(world) {
      const tasks = times(12, () => permit(world, world.start(), 4));
      return loop(world, tasks, 8, around(world, 100));
    },
  },
  {
    name: "30 processes want 10 permits that expire together",
    clients,
    roundTripsMs: [1],
    run(world) {
      const tasks = times(30, () => permit(world, world.start(), 10, { minHoldMs: 1_000 }));
      return loop(world, tasks, 2);
    },
  },
  {
    name: "9 readers and 3 writers keep a lock busy",
    clients,
    roundTripsMs: [1],
    run(world) {
      const tasks = times(12, (index) => (index % 4 === 0 ? writer : reader)(world, world.start()));
      return loop(world, tasks, 8, around(world, 20));
    },
  },
  {
    name: "100 processes use a lock 70 % of the time",
    clients,
    roundTripsMs: [1],
    run(world) {
      const processes = times(100, () => plainLock(world.start()));
      return arrivals(world, processes, { calls: 200, meanGapMs: 30 }, around(world, 20));
    },
  },
  {
    name: "every tenth hold takes 30 times as long",
    clients,
    roundTripsMs: [1],
    run(world) {
      const processes = times(20, () => plainLock(world.start()));
      const holds = () => (world.chance.odds(0.1) ? 600 : 20);
      return arrivals(world, processes, { calls: 150, meanGapMs: 150 }, holds);
    },
  },
  {
    name: "200 calls in 4 processes wait for a result of once",
    clients,
    roundTripsMs: [1, 1, 1],
    runs: 3,
    run(world) {
      const processes = times(4, () => result(world, world.start()));
      const tasks = times(50, () => processes).flat();
      return burst(world, tasks, 1, () => 500);
    },
  },
  {
    name: "5 candidates lead for 20 s each",
    clients,
    roundTripsMs: [1, 1, 1],
    run(world) {
      const tasks = times(5, () => candidate(world));
      return burst(world, tasks, 10, () => 20_000);
    },
  },
];
