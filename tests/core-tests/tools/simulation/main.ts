import { reportOf, shrink, simulate } from "@redlatch/testing/simulator";
import { parseCommandLine, USAGE, type Wish } from "./arguments.ts";
import { crashLeaders, describeQuantiles } from "./leader-crashes.ts";
import { runSeeds } from "./pool.ts";
import { readState, writeState } from "./state.ts";
import { WORLDS, type World } from "./worlds.ts";

const SECOND = 1_000;

/**
 * Replays a seed and returns the exit code. If a simulation of locks has a violation, first searches for the shortest
 * list of faults that causes it.
 */
async function replay(seed: number, world: World): Promise<number> {
  if (world === "once") {
    const { calls, faults, violations } = await WORLDS.once({ seed });
    console.table(calls);
    console.log([...faults, ...violations.map(({ message }) => message)].join("\n"));
    return violations.length > 0 ? 1 : 0;
  }
  if (world !== "locks") {
    const other = await WORLDS[world]({ seed });
    console.log(reportOf(other));
    return other.violations.length > 0 ? 1 : 0;
  }
  const result = await simulate({ seed });
  const isBroken = result.violations.length > 0;
  const shown = isBroken ? await shrink({ seed }, result) : result;
  console.log(reportOf(shown, { before: isBroken ? 200 : Infinity }));
  return isBroken ? 1 : 0;
}

/** Returns the first seed. With `until`, it is where the last run of the same seeds stopped. */
function chooseFirstSeed({ from = 0, until }: Wish, next: number): number {
  const isStarted = until !== undefined && next > from && next <= until;
  return isStarted ? next : from;
}

async function runMany(wish: Wish): Promise<number> {
  const before = readState(wish.stateFile);
  const isNext = wish.from === undefined && wish.until === undefined;
  const from = isNext ? before.next : chooseFirstSeed(wish, before.next);
  const count = wish.until === undefined ? wish.seeds : wish.until - from;
  let { failing } = before;
  const startMs = performance.now();
  const endMs = startMs + (wish.minutes ?? Infinity) * 60 * SECOND;
  const total = { seeds: 0, acquisitions: 0, events: 0, faults: 0, failing: 0 };
  let toldMs = startMs;
  const rate = (count: number): string =>
    ((count / (performance.now() - startMs)) * SECOND).toFixed(1);
  await runSeeds(
    { from, count, workers: wish.workers, world: wish.world },
    () => performance.now() > endMs,
    ({ result, next }) => {
      total.seeds += result.count;
      total.acquisitions += result.acquisitions;
      total.events += result.events;
      total.faults += result.faults;
      total.failing += result.failing.length;
      for (const { seed, violation } of result.failing) {
        console.log(`seed ${seed} fails: ${violation}`);
      }
      // Seeds that failed before and pass now are removed.
      const isOld = (seed: number) => seed < result.from || seed >= result.from + result.count;
      failing = [...failing.filter(({ seed }) => isOld(seed)), ...result.failing];
      if (performance.now() - toldMs < 5 * SECOND) return;
      toldMs = performance.now();
      writeState(wish.stateFile, { next, failing });
      console.log(`${next}: ${rate(total.seeds)} seeds/s, ${total.failing} failing`);
    },
  );
  writeState(wish.stateFile, { next: from + total.seeds, failing });
  console.log(`${total.seeds} seeds from ${from}: ${total.failing} with violations`);
  console.log(
    `${total.acquisitions} acquisitions, ${total.faults} faults, ${total.events} events`,
    `in ${((performance.now() - startMs) / SECOND).toFixed(1)} s on ${wish.workers} threads:`,
    `${rate(total.seeds)} seeds/s, ${rate(total.acquisitions)} acquisitions/s`,
  );
  if (total.failing > 0)
    console.log(
      `see ${wish.stateFile}; replay with pnpm simulate${wish.world === "locks" ? "" : ` --${wish.world}`} --seed N`,
    );
  return total.failing > 0 ? 1 : 0;
}

/**
 * Runs what the command line requests. Returns the exit code: 1 after a violation, 2 for wrong options. Files are
 * relative to `root`.
 */
export async function main(root: string, args: readonly string[]): Promise<number> {
  if (args.includes("--help")) {
    console.log(USAGE);
    return 0;
  }
  let wish: Wish;
  try {
    wish = parseCommandLine(root, args);
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }
  if (wish.leaderCrashes !== undefined) {
    console.log(describeQuantiles(await crashLeaders(wish.leaderCrashes)));
    return 0;
  }
  return wish.seed === undefined ? runMany(wish) : replay(wish.seed, wish.world);
}
