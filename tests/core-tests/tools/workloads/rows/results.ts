import type { Lease, Redlock } from "@redlatch/core";
import { burst, result, times } from "../loads.ts";
import type { Lock, Workload, World } from "../world.ts";

const clients = ["subscribers", "pollers"] as const;

/** A call with a time limit of 2 s, whose work passes its signal on. The source hangs until `recoveryMs`. */
const limitedResult =
  (world: World, redlock: Redlock, recoveryMs: number): Lock =>
  (work) => {
    const request = new AbortController();
    world.clock.after(2_000, () => request.abort());
    const load = ({ signal }: Lease): Promise<void> =>
      new Promise((resolve, reject) => {
        if (world.clock.now >= recoveryMs) work().then(resolve);
        signal.addEventListener("abort", () => reject(signal.reason));
      });
    return world.core.once(redlock, "page", { keepMs: 600_000, signal: request.signal }, load);
  };

/** Calls of `once` that meet in one process. */
export const RESULTS: readonly Workload[] = [
  {
    name: "500 hits of once for 100 kB come within 100 ms",
    clients,
    roundTripsMs: [10],
    async run(world) {
      const redlock = world.start();
      const hit: Lock = () =>
        world.core.once(redlock, "page", { keepMs: 600_000 }, () => "x".repeat(100_000));
      await world.call(hit);
      world.startCounting();
      await burst(world, Array(500).fill(hit), 0.2);
    },
  },
  {
    name: "one request takes 900 ms during hits of once",
    clients: ["pollers"],
    roundTripsMs: [10],
    async run(world) {
      const hit = result(world, world.start());
      await world.call(hit);
      world.startCounting();
      world.sleep(500).then(() => world.network.delayNextCommand(900));
      await burst(world, Array(100).fill(hit), 20);
    },
  },
  {
    name: "the source of once hangs for 2.5 s, and calls in 4 processes may take 2 s",
    clients,
    roundTripsMs: [1],
    run(world) {
      const recoveryMs = world.clock.now + 2_500;
      const processes = times(4, () => limitedResult(world, world.start(), recoveryMs));
      return burst(world, times(50, () => processes).flat(), 50, () => 300);
    },
  },
];
