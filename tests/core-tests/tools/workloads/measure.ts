import { storeNodeList } from "../../test/memory/stored-node-list.ts";
import { permit, plainLock, reader, result, times } from "./loads.ts";
import { type Client, type Core, type Workload, World } from "./world.ts";

/** The columns of the table, with the decimal places of each. The first three are per call, and over all servers. */
export const COLUMNS = { commands: 2, bytes: 0, messages: 1, "p99 wait": 0, timeouts: 1 } as const;

export type Figures = Readonly<Record<keyof typeof COLUMNS, number>>;

/** Releases are repeated and subscriptions end after the last call has returned. */
const AFTERMATH_MS = 2_000;

export async function measure(
  core: Core,
  workload: Workload,
  client: Client,
  seed: number,
  releasedCore?: Core,
): Promise<Figures> {
  const { roundTripsMs, runs = 1 } = workload;
  const worlds = times(runs, (run) => new World(core, client, roundTripsMs, seed * runs + run));
  for (const world of worlds) {
    await world.run(loadScripts(world));
    await world.run(workload.run(world, releasedCore).then(() => world.sleep(AFTERMATH_MS)));
  }
  const mean = (column: keyof Figures): number => {
    const sum = worlds.reduce((total, world) => total + readFigures(world)[column], 0);
    return Number((sum / runs).toFixed(COLUMNS[column]));
  };
  return {
    commands: mean("commands"),
    bytes: mean("bytes"),
    messages: mean("messages"),
    "p99 wait": mean("p99 wait"),
    timeouts: mean("timeouts"),
  };
}

function readFigures({ network: { traffic }, waitsMs, timeouts }: World): Figures {
  const calls = waitsMs.length;
  return {
    commands: traffic.commands / calls,
    bytes: traffic.bytes / calls,
    messages: traffic.messages / calls,
    "p99 wait": waitsMs.toSorted((a, b) => a - b)[Math.ceil(0.99 * calls) - 1] as number,
    timeouts,
  };
}

/** Servers in use know the scripts. Otherwise their texts would outweigh the bytes of a workload. */
async function loadScripts(world: World): Promise<void> {
  const [redlock, rival] = [world.start(), world.start()];
  const locks = [
    plainLock(redlock),
    permit(world, redlock, 2),
    reader(world, redlock),
    result(world, redlock),
  ];
  // Each hold is long enough for an extension, and a writer gives up during that of the reader.
  for (const lock of locks) {
    const writing = world
      .sleep(1_000)
      .then(() =>
        new world.core.ReadWriteLock(rival, "job").write.using({ waitMs: 500 }, () => {}),
      );
    await Promise.all([world.call(lock, 5_000), writing.catch(() => {})]);
  }
  await world.sleep(AFTERMATH_MS);
  for (const server of world.network.servers) server.flush();
  storeNodeList(world.network.servers);
  world.startCounting();
}
