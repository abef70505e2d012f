import { Election, isRedlockError, type Leadership } from "@redlatch/core";
import { selectInvariants } from "./checks/select-invariants.ts";
import type { SimulatedClient } from "./clients/simulated-client.ts";
import { drawPlan, type FaultWeights, planEndMs } from "./faults/draw-plan.ts";
import type { Fault } from "./faults/fault.ts";
import type { RedlockClass } from "./network/scripts.ts";
import { Chance } from "./random.ts";
import { type SimulationResult, simulate } from "./simulate.ts";
import { LeadershipTracker } from "./tracking/leadership-tracker.ts";
import { drawServerCheck, drawSettings, type Traits } from "./traits.ts";

/** Options of {@link simulateElections}. */
export interface ElectionSimulationOptions {
  /** An integer that decides the course of events. */
  readonly seed: number;
  /** The number of candidates. @defaultValue 4 */
  readonly candidates?: number | undefined;
  /** The classes to simulate, from one build. @defaultValue those of `@redlatch/core` */
  readonly Election?: typeof Election | undefined;
  readonly Redlock?: RedlockClass | undefined;
  /** The list of faults. @defaultValue drawn from the seed */
  readonly faults?: readonly Fault[] | undefined;
}

/** All kinds of faults but those that break the assumptions: nodes that lose data, and clocks that are set. */
const WEIGHTS: FaultWeights = {
  network: 5,
  pause: 4,
  hang: 3,
  partition: 4,
  "crash-node": 2,
  suspend: 2,
  "crash-client": 2,
  "client-clock-jump": 1.5,
  "flush-scripts": 0.7,
  close: 1,
};

/** The invariants of elections. The other checks only apply to locks. */
const INVARIANTS = ["office", "term", "vacancy", "progress", "lost keys", "loss", "error"];

/** A leader renews this many times within `renewDeadlineMs`, which is two thirds of its lease by default. */
const RETRIES = 5;

/** The number of retry periods for which nobody may lead after a resignation. Candidates may split several votes. */
const VACANT_PERIODS = 6;

/**
 * Simulates an election, as `simulate` does with locks. Checks in true time that at most one leader believes in itself,
 * that nobody is elected while the previous leader's work has time to end, and that terms grow. After the faults there
 * has to be a leader, and soon another one when it resigns.
 *
 * @throws TypeError or RangeError if the seed is no integer, or if a fault names a node or client that does not exist.
 */
export async function simulateElections(
  options: ElectionSimulationOptions,
): Promise<SimulationResult> {
  const { seed, candidates: clients = 4, Election: Class = Election } = options;
  const traits = drawSettings(new Chance(seed, "traits"), { seed, clients });
  const { ttlMs: leaseMs, driftFactor, nodeTimeoutMs } = traits.settings;
  const faults = options.faults ?? planFor(seed, traits);
  const marginMs = leaseMs / 3 - Math.ceil(leaseMs * driftFactor) - 2;
  const quietMs = planEndMs(faults);
  // Keys of late commands live for a while, and votes may be split.
  const endMs = quietMs + leaseMs * 6 + nodeTimeoutMs * 10;
  const retryPeriodMs = (leaseMs * 2) / 3 / RETRIES;
  const leadershipTracker = new LeadershipTracker(marginMs * 0.98, {
    mostMs: VACANT_PERIODS * (retryPeriodMs + nodeTimeoutMs),
    fromMs: quietMs + leaseMs * 2,
    toMs: endMs,
  });
  const result = await simulate({
    seed,
    clients,
    faults,
    Redlock: options.Redlock,
    options: { fencing: true },
    traits: { checksServers: drawServerCheck(seed) },
    program: (client) => stand(client, Class, leadershipTracker, endMs),
  });
  const selected = selectInvariants(result, INVARIANTS);
  const violations = [...selected.violations];
  if (leadershipTracker.ledUntilMs <= quietMs) {
    const message = `nobody leads within ${(endMs - quietMs).toFixed()} ms after the last fault`;
    violations.push({ invariant: "progress", message, atMs: endMs });
  }
  return { ...selected, violations, acquisitions: leadershipTracker.terms };
}

/** A candidate that competes until the end, and resigns now and then. */
async function stand(
  client: SimulatedClient,
  Class: typeof Election,
  leadershipTracker: LeadershipTracker,
  endMs: number,
): Promise<void> {
  const { ttlMs: leaseMs } = client.settings;
  const election = new Class(client.redlock, "office", { leaseMs, candidateId: client.id });
  const shutdown = new AbortController();
  const running = election
    .run((leadership) => lead(client, election, leadership, leadershipTracker), {
      signal: shutdown.signal,
    })
    .catch((error) => {
      if (!client.isClosed || !isRedlockError(error, "CLOSED")) throw error;
    });
  while (client.nowMs < endMs && !client.isClosed) await client.sleep(leaseMs / 4);
  leadershipTracker.expectSuccessor(client);
  shutdown.abort();
  await running;
}

async function lead(
  client: SimulatedClient,
  election: Election,
  leadership: Leadership,
  leadershipTracker: LeadershipTracker,
): Promise<void> {
  const { chance, settings } = client;
  const term = leadershipTracker.begin(client, leadership.term);
  client.checker.followLeader(client.process, election.name);
  const resignsMs = client.nowMs + settings.ttlMs * chance.pick([1, 4, Infinity, Infinity]);
  while (!leadership.signal.aborted) {
    leadershipTracker.believe(term);
    await client.sleep(settings.ttlMs / 40);
    if (client.nowMs > resignsMs) election.resign();
  }
  // Work needs some time to end.
  await client.sleep(settings.ttlMs * chance.pick([0, 0.2, 0.5]));
  leadershipTracker.end(
    term,
    client.nowMs > resignsMs && !isRedlockError(leadership.signal.reason),
  );
}

function planFor(seed: number, traits: Traits): readonly Fault[] {
  const chance = new Chance(seed, "elections");
  const { nodes, clients, settings } = traits;
  const frame = { nodes, clients, ttlMs: settings.ttlMs, horizonMs: settings.ttlMs * 10 };
  return drawPlan(chance, frame, chance.whole(6, 14), WEIGHTS).map((fault) =>
    fault.kind === "crash-node" ? { ...fault, survives: "all" } : fault,
  );
}
