import { around, arrivals, occupy, result } from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

const clients = ["a Worker"] as const;

/** Each request of a Worker makes its own nodes and Redlock. */
const request =
  (world: World, resource: string): Lock =>
  (work) =>
    world.start().using(resource, work);

/** Ten requests a second, each for a resource of its own. */
function lockFreeResources(world: World): Promise<unknown> {
  let orders = 0;
  const lock: Lock = (work) => request(world, `order-${++orders}`)(work);
  return arrivals(world, [lock], { calls: 60, meanGapMs: 100 }, around(world, 20));
}

export const WORKERS: readonly Workload[] = [
  { name: "a free lock on one database", clients, roundTripsMs: [10], run: lockFreeResources },
  {
    name: "a free lock on 3 databases",
    clients,
    roundTripsMs: [10, 20, 30],
    run: lockFreeResources,
  },
  {
    name: "a free lock on 3 databases, of which one is distant",
    clients,
    roundTripsMs: [10, 30, 400],
    run: lockFreeResources,
  },
  {
    name: "a free lock on 3 databases, and the distant one loses its scripts",
    clients,
    roundTripsMs: [10, 30, 400],
    run(world) {
      world.sleep(1_000).then(() => world.network.servers[2]?.flushScripts());
      return lockFreeResources(world);
    },
  },
  {
    name: "a lock on 3 databases that is used 70 % of the time",
    clients,
    roundTripsMs: [10, 20, 30],
    run: (world) =>
      arrivals(world, [request(world, "job")], { calls: 60, meanGapMs: 350 }, around(world, 200)),
  },
  {
    name: "waiting 8 s for a lock on 3 databases, of which one fails",
    clients,
    roundTripsMs: [10, 30, 20],
    runs: 5,
    run(world) {
      const { servers } = world.network;
      for (const server of servers) server.execute(["SET", "lock:job", "other", "PX", "8000"]);
      servers[2]?.kill();
      return world.call(request(world, "job"));
    },
  },
  {
    name: "waiting 8 s for a result on 3 databases, of which one fails",
    clients,
    roundTripsMs: [10, 30, 20],
    runs: 5,
    async run(world) {
      await occupy(world, [result(world, world.start())], 8_000);
      world.network.servers[2]?.kill();
      await world.call(result(world, world.start()));
    },
  },
];
