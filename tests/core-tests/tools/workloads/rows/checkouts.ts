import type { Redlock } from "@redlatch/core";
import { times } from "../loads.ts";
import type { Workload, World } from "../world.ts";

const PRODUCTS = 30;
const CALLS = 600;
const HOLD_MS = 30;

/** About a quarter of the calls want the first product, so this keeps it busy for three quarters of the time. */
const GAP_MS = 9;

/** Each call locks its cart and one to four products, of which the first ones are the most popular. */
function checkOut(world: World, processes: readonly Redlock[]): Promise<unknown> {
  const { chance } = world;
  const chooseProduct = (): string => `product:${Math.floor(chance.uniform() ** 1.5 * PRODUCTS)}`;
  const call = async (index: number): Promise<void> => {
    const redlock = processes[index % processes.length] as Redlock;
    const products = new Set(times(chance.whole(1, 4), chooseProduct));
    await world.sleep(index * GAP_MS);
    await world.call((work) => redlock.using([`cart:${index}`, ...products], work), HOLD_MS);
  };
  return Promise.all(times(CALLS, call));
}

const setup = { clients: ["subscribers", "pollers"], roundTripsMs: [1] } as const;

/** Calls for several resources, of which some are popular. */
export const CHECKOUTS: readonly Workload[] = [
  {
    ...setup,
    name: "3 processes lock a cart and its products",
    run: (world) =>
      checkOut(
        world,
        times(3, () => world.start()),
      ),
  },
  {
    ...setup,
    name: "3 processes lock a cart and its products, and one never steps aside",
    // In this release, a call for several resources never leaves a line.
    mixedWith: "moved-tombstones",
    run: (world, releasedCore) =>
      checkOut(world, [world.start(), world.start(), world.start({}, undefined, releasedCore)]),
  },
];
