import { CounterElection, type CounterElectionOptions } from "@redlatch/core";
import { CAMPAIGN } from "../../../../packages/core/test/scripts.ts";
import { Process, TERM_MS, World } from "./counter-world.ts";

export const PERIOD_MS = 200;
/** Slow answers count, too. */
const TIMEOUT_MS = 400;
const FAULTY_TERMS = 8;
const CALM_TERMS = 6;

/** What is searched: the core's own election, unless a rule is switched off. */
export interface Rules {
  /** The script by which candidates ask for the office. */
  readonly ask: string;
  readonly options: CounterElectionOptions;
  /** Whether there is a replica that can take over, in any earlier state. */
  readonly hasReplica: boolean;
}

export const RULES: Rules = { ask: CAMPAIGN.lua, options: {}, hasReplica: true };

/** What became of one course of events. */
export interface Course {
  /** The processes that began to lead while another one still considered itself the leader. */
  readonly overlaps: readonly string[];
  /** Of all leaders, in order. */
  readonly terms: readonly number[];
  /** How long after the last fault there was a leader, in milliseconds. */
  readonly emptyMs: number;
  /** How many processes considered themselves the leader long after the last fault. */
  readonly leaders: number;
}

/**
 * Has three processes compete under faults drawn by the seed, then lets them be. The same seed gives the same course.
 */
export async function runCourse(seed: number, rules: Rules = RULES): Promise<Course> {
  const world = new World(seed, rules.ask, rules.hasReplica);
  const { clock, chance, overlaps, terms } = world;
  const shutdown = new AbortController();
  const start = (name: string): Process => {
    const process = new Process(world, name);
    attemptUntilAcquired(world, process, rules, shutdown.signal);
    return process;
  };
  const processes = ["a", "b", "c"].map(start);
  while (clock.now < FAULTY_TERMS * TERM_MS) {
    await clock.advance(chance.between(0, TERM_MS));
    const at = chance.below(processes.length);
    const process = processes[at] as Process;
    const fault = chance.weighted({ failover: 3, freeze: 1, cut: 2, death: 1 });
    if (fault === "failover") world.failOver();
    if (fault === "freeze") process.freeze(chance.between(0, 2 * TERM_MS));
    if (fault === "cut") process.cutOff(chance.between(0, 2 * TERM_MS));
    if (fault === "death") {
      process.isDead = true;
      processes[at] = start(`${process.name}'`);
    }
  }
  world.isFaulty = false;
  const calmMs = clock.now;
  while (world.leaders().length === 0 && clock.now < calmMs + CALM_TERMS * TERM_MS) {
    await clock.advance(10);
  }
  const emptyMs = clock.now - calmMs;
  await clock.advance(calmMs + CALM_TERMS * TERM_MS - clock.now);
  const leaders = world.leaders().length;
  shutdown.abort();
  await clock.advance(TERM_MS);
  return { overlaps, terms, emptyMs, leaders };
}

/** A candidate whose work heeds its signal, and now and then is done before. */
async function attemptUntilAcquired(
  world: World,
  process: Process,
  { options }: Rules,
  signal: AbortSignal,
): Promise<void> {
  const { clock, name, node } = process;
  const { chance } = world;
  let ids = 0;
  const election = new CounterElection(node, "office", {
    ...{
      termMs: TERM_MS,
      retryPeriodMs: PERIOD_MS,
      nodeTimeoutMs: TIMEOUT_MS,
      candidateId: name,
      clock,
    },
    random: { uniform: () => chance.uniform(), token: () => `${name}${++ids}` },
    ...options,
  });
  await election.run(
    (leadership) => {
      world.begins(process, leadership);
      return new Promise<void>((resolve) => {
        const end = (): void => void clock.after(20, resolve);
        leadership.signal.addEventListener("abort", end);
        if (world.isFaulty && chance.odds(0.3)) clock.after(chance.between(0, TERM_MS), resolve);
      });
    },
    { signal },
  );
}
