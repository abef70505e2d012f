import { availableParallelism } from "node:os";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import type { World } from "./worlds.ts";

/** The options of the command line. */
export interface Wish {
  /** Replays this seed and prints its history. */
  readonly seed: number | undefined;
  /** The first seed. By default the run starts where the last one stopped. */
  readonly from: number | undefined;
  /** The number of seeds. With `until`, all seeds before that one. */
  readonly seeds: number;
  /**
   * The seed before which the run ends. A run with the same `from` and `until` continues where the last one stopped.
   */
  readonly until: number | undefined;
  readonly minutes: number | undefined;
  readonly workers: number;
  readonly world: World;
  /** Crashes this number of leaders instead, and prints how long nobody led. */
  readonly leaderCrashes: number | undefined;
  /** The file with the progress and the failing seeds. */
  readonly stateFile: string;
}

export const USAGE: string = `pnpm simulate [options]: simulates locks and checks their promises

  --seeds N      the number of seeds (default 2000)
  --minutes M    run for M minutes instead
  --from N       the first seed (default: where the last run stopped)
  --until N      run all seeds from --from to below N. After a stop, the same command continues
  --seed N       replay one seed and print its history. If it fails, with as few faults as possible
  --elections    simulate elections instead of locks
  --shared-locks simulate semaphores and read-write locks instead
  --once         simulate once and forget instead
  --heartbeats   simulate leases that are extended together instead
  --leader-crashes N  crash N leaders, and print how long nobody led
  --workers N    the number of threads (default: one per core)
  --state FILE   the file for progress and failing seeds (default .cache/simulation.json)`;

/**
 * Reads a whole number, if there is one.
 *
 * @throws TypeError for anything else, so that a run never simulates other seeds than intended, or none.
 */
export function wholeNumber(
  name: string,
  text: string | undefined,
  least: number,
): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (text.trim() !== "" && Number.isSafeInteger(value) && value >= least) return value;
  throw new TypeError(`${name} must be a whole number from ${least}, got ${text || "nothing"}`);
}

/** Reads the command line. @throws TypeError for an unknown option or a wrong value. */
export function parseCommandLine(root: string, args: readonly string[]): Wish {
  const { values } = parseArgs({
    // `pnpm simulate -- --seeds 5` passes the dashes, too.
    args: args.filter((arg) => arg !== "--"),
    options: {
      seeds: { type: "string" },
      minutes: { type: "string" },
      from: { type: "string" },
      until: { type: "string" },
      seed: { type: "string" },
      workers: { type: "string" },
      elections: { type: "boolean", default: false },
      "shared-locks": { type: "boolean", default: false },
      once: { type: "boolean", default: false },
      heartbeats: { type: "boolean", default: false },
      "leader-crashes": { type: "string" },
      state: { type: "string" },
    },
  });
  type Name = "seeds" | "from" | "until" | "seed" | "workers" | "leader-crashes";
  const whole = (name: Name, least: number) => wholeNumber(`--${name}`, values[name], least);
  const minutes = values.minutes === undefined ? undefined : Number(values.minutes);
  if (minutes !== undefined && !(minutes > 0)) {
    throw new TypeError(`--minutes must be a number above 0, got ${values.minutes}`);
  }
  const from = whole("from", 0);
  const world =
    (["elections", "shared-locks", "once", "heartbeats"] as const).find((name) => values[name]) ??
    "locks";
  return {
    seed: whole("seed", 0),
    from,
    until: whole("until", (from ?? 0) + 1),
    seeds: whole("seeds", 1) ?? (minutes === undefined ? 2_000 : Number.MAX_SAFE_INTEGER),
    minutes,
    workers: whole("workers", 1) ?? availableParallelism(),
    world,
    leaderCrashes: whole("leader-crashes", 1),
    stateFile: resolve(
      root,
      values.state ?? `.cache/simulation${world === "locks" ? "" : `-${world}`}.json`,
    ),
  };
}
