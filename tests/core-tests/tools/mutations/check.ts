import { buildPrograms, type Sources } from "./build.ts";
import type { Kill, Outcome } from "./job.ts";
import type { Mutation } from "./mutation.ts";
import { WorkerPool } from "./worker-pool.ts";

/** How many seeds are tried before a mutation counts as surviving. */
export const MOST_SEEDS = 2_000;

/** The number of seeds in a job. */
const JOB_SEEDS = 25;

/** The unchanged core, which must not violate anything. */
const AS_IT_IS = { core: undefined, invariants: undefined };

/** The result of a mutation. */
export interface Finding {
  readonly mutation: Mutation;
  /** The seed that found a violation, if one did. */
  readonly kill: Kill | undefined;
  /** The number of seeds that were tried. */
  readonly seeds: number;
  /** A violation that the mutation did not cause, because the unchanged core has one with the same seed, too. */
  readonly falseAlarm: Kill | undefined;
}

/** A running check of mutations. */
export interface Check {
  /** A promise for each mutation. */
  readonly findings: readonly Promise<Finding>[];
  /** Checks the unchanged core with the seeds 1 to `count`. */
  baseline(count: number): Promise<Outcome>;
  end(): Promise<void>;
}

/**
 * Searches for a seed up to `most` that finds each mutation. Tries the recorded seed first.
 *
 * @throws Error if an anchor is not found.
 */
export async function startCheck(
  sources: Sources,
  mutations: readonly Mutation[],
  recorded: ReadonlyMap<string, number>,
  most: number = MOST_SEEDS,
): Promise<Check> {
  const programs = await buildPrograms(sources, mutations);
  const pool = new WorkerPool(programs.worker);
  const runAsItIs = shareRuns(pool);
  const findings = mutations.map(async (mutation, index): Promise<Finding> => {
    const first = recorded.get(mutation.name) ?? Infinity;
    const jobs = [...(first <= most ? [[first]] : []), ...splitIntoJobs(most)];
    try {
      return { mutation, ...(await hunt(pool, runAsItIs, programs.cores[index], mutation, jobs)) };
    } catch (cause) {
      throw new Error(`without ${mutation.name} the simulation fails: ${cause}`, { cause });
    }
  });
  // The caller waits for the findings one after the other, so later ones may reject before that.
  for (const finding of findings) finding.catch(() => {});
  return {
    findings,
    baseline: (count) => baseline(pool, count),
    async end() {
      await pool.end();
      await programs.remove();
    },
  };
}

/** Simulates the unchanged core with one seed, in the world of a mutation. */
type RunAsItIs = (seed: number, mutation: Mutation) => Promise<Outcome>;

/** Most mutations are found by the same few seeds, so each of these runs only once. */
function shareRuns(pool: WorkerPool): RunAsItIs {
  const runs = new Map<string, Promise<Outcome>>();
  return (seed, { world, conditions }) => {
    const job = { ...AS_IT_IS, seeds: [seed], world, conditions };
    const name = JSON.stringify(job);
    return runs.getOrInsertComputed(name, () => pool.run(job));
  };
}

async function hunt(
  pool: WorkerPool,
  runAsItIs: RunAsItIs,
  core: string | undefined,
  mutation: Mutation,
  jobs: number[][],
): Promise<Omit<Finding, "mutation">> {
  const { violates: invariants, world, conditions } = mutation;
  let falseAlarm: Kill | undefined;
  let tried = 0;
  for (let seeds = jobs.shift(); seeds; seeds = jobs.shift()) {
    const { kill } = await pool.run({ core, invariants, seeds, world, conditions });
    if (!kill) {
      tried += seeds.length;
      continue;
    }
    const place = seeds.indexOf(kill.seed);
    tried += place + 1;
    const asItIs = await runAsItIs(kill.seed, mutation);
    if (!asItIs.kill) return { kill, seeds: tried, falseAlarm };
    falseAlarm ??= asItIs.kill;
    jobs.unshift(seeds.slice(place + 1));
  }
  return { kill: undefined, seeds: tried, falseAlarm };
}

async function baseline(pool: WorkerPool, count: number): Promise<Outcome> {
  const jobs = splitIntoJobs(count).map((seeds) => pool.run({ ...AS_IT_IS, seeds }));
  const outcomes = await Promise.all(jobs);
  return {
    kill: outcomes.find(({ kill }) => kill)?.kill,
    acquisitions: outcomes.reduce((sum, { acquisitions }) => sum + acquisitions, 0),
  };
}

/** Splits the seeds 1 to `count` into jobs. */
function splitIntoJobs(count: number): number[][] {
  return Array.from({ length: Math.ceil(count / JOB_SEEDS) }, (_, job) =>
    Array.from(
      { length: Math.min(JOB_SEEDS, count - job * JOB_SEEDS) },
      (_, index) => job * JOB_SEEDS + index + 1,
    ),
  );
}
