import { Redlock, type RedlockOptions } from "@redlatch/core";
import { checkRuntime } from "@redlatch/core/internal";
import type { SimulatedClient } from "./clients/simulated-client.ts";
import type { Section } from "./clients/workload.ts";
import { type Drain, drainByTurns } from "./drain.ts";
import { checkKind, checkPlan } from "./faults/check-plan.ts";
import { addOutages } from "./faults/draw-outages.ts";
import { drawPlan, drawWeights, type FaultWeights, GUARDED_WEIGHTS } from "./faults/draw-plan.ts";
import type { Fault } from "./faults/fault.ts";
import type { HistoryEntry, Violation } from "./history.ts";
import { type RedlockClass, recordScripts } from "./network/scripts.ts";
import { drawGuard } from "./nodes/restart-guard.ts";
import { Chance } from "./random.ts";
import type { ClientSettings } from "./settings.ts";
import { Simulation } from "./simulation.ts";
import { drawServerCheck, drawSettings, type Traits } from "./traits.ts";

/** The share of the seeds with the server check in which most nodes are replaced together. */
const OUTAGE_SEEDS = 0.6;

/** Options of {@link simulate}. */
export interface SimulationOptions {
  /** An integer that decides the course of events. */
  readonly seed: number;
  /** The number of nodes. @defaultValue by the seed: mostly 5, otherwise 1 to 7 */
  readonly nodes?: number | undefined;
  /** The number of clients. @defaultValue 3 */
  readonly clients?: number | undefined;
  /** The least number of acquisitions. @defaultValue 20 */
  readonly acquisitions?: number | undefined;
  /**
   * The class to simulate, such as that of a changed build. It has to be of this package's version, because the
   * simulator reads its commands. @defaultValue the Redlock of `@redlatch/core`
   */
  readonly Redlock?: RedlockClass | undefined;
  /** A list of faults, or how to draw one. @defaultValue drawn from the seed */
  readonly faults?: readonly Fault[] | FaultsToDraw | undefined;
  /** Options of the clients' Redlock. They override those of the seed. */
  readonly options?: Omit<RedlockOptions, "clock" | "random" | "signal"> | undefined;
  /** The work under the lock, instead of random actions. */
  readonly section?: Section | undefined;
  /** What each client does once, instead of the random work. */
  readonly program?: ((client: SimulatedClient) => Promise<void>) | undefined;
  /** Everything else that the seed would decide. */
  readonly traits?: Partial<Omit<Traits, "settings" | "nodes" | "clients">> | undefined;
  /**
   * Whether violations are excused that follow from lost data, which only the restart guard prevents. @defaultValue
   * true
   */
  readonly excusesLostData?: boolean | undefined;
  /**
   * How microtasks are run. @defaultValue until the clients are no longer active
   * @internal
   */
  readonly drain?: Drain | undefined;
}

/** How to draw a list of faults. */
export interface FaultsToDraw {
  /** The number of faults. @defaultValue 6 to 14 */
  readonly count?: number;
  /** How often each kind occurs, relative to the others. Kinds that are not named do not occur. */
  readonly weights?: FaultWeights;
}

/** The result of a simulation. */
export interface SimulationResult {
  readonly seed: number;
  /** The number of leases. */
  readonly acquisitions: number;
  /** The faults that were applied. */
  readonly faults: readonly Fault[];
  /** The number of events. */
  readonly events: number;
  /** The duration in milliseconds of true time in the simulation. */
  readonly durationMs: number;
  /** The broken promises. Empty if there are none. */
  readonly violations: readonly Violation[];
  /** Everything that happened, in order. The same seed gives the same history. */
  readonly history: readonly HistoryEntry[];
}

/**
 * Runs the real lock library in a simulated world. Clients have their own clocks, the nodes are memory nodes, and the
 * network delays, loses, repeats and reorders messages. Processes and nodes are paused, crash and restart. Checks in
 * true time what the clients see.
 *
 * @throws TypeError or RangeError if the seed is no integer, or if a fault names a node or client that does not exist.
 * @example
 * ```ts
 * import { reportOf, type SimulationOptions, shrink, simulate } from "@redlatch/testing/simulator";
 *
 * // A function: each simulation, those of `shrink` too, begins with a state of its own.
 * const createOptions = (): SimulationOptions => {
 *   let counter = 0;
 *   let writes = 0;
 *   return {
 *     seed: 42,
 *     traits: { resources: ["counter"] },
 *     // Without nodes that lose data, which no lock survives.
 *     faults: { weights: { network: 3, pause: 3, hang: 2, partition: 2 } },
 *     section: async (holding, client) => {
 *       const read = counter;
 *       await client.sleep(5);
 *       if (!holding.isHeld()) return;
 *       counter = read + 1;
 *       if (counter !== ++writes) client.violate("lost update", `${client.id} wrote over another`);
 *     },
 *   };
 * };
 * const result = await simulate(createOptions());
 * if (result.violations.length > 0) console.log(reportOf(await shrink(createOptions, result)));
 * ```
 */
export async function simulate(options: SimulationOptions): Promise<SimulationResult> {
  checkRuntime();
  const { seed, Redlock: Class = Redlock } = options;
  if (!Number.isSafeInteger(seed)) throw new TypeError(`seed must be an integer, got ${seed}`);
  const scripts = await recordScripts(Class);
  const drawn = drawSettings(new Chance(seed, "traits"), options);
  const isUsual = !options.program && options.excusesLostData === undefined && !drawsOwn(options);
  const restartGuard = isUsual ? drawGuard(new Chance(seed, "restart guard"), drawn) : undefined;
  const settings = { ...drawn.settings, restartGuard, ...settingsIn(options.options) };
  const checksServers = hasUsualClients(options) && drawServerCheck(seed);
  const traits: Traits = { ...drawn, checksServers, ...options.traits, settings: asUsed(settings) };
  const plan = planFor(options, traits);
  checkPlan(plan, traits);
  const simulation = new Simulation({
    seed,
    Class,
    scripts,
    traits,
    plan,
    acquisitions: options.acquisitions ?? 20,
    options: options.options ?? {},
    section: options.section,
    program: options.program,
    excusesLostData: options.excusesLostData ?? true,
    drain: options.drain ?? drainByTurns,
  });
  await simulation.run();
  const { world, checker } = simulation;
  return {
    seed,
    acquisitions: checker.acquisitions,
    faults: plan,
    events: world.events,
    durationMs: world.nowMs,
    violations: world.violations,
    history: world.history,
  };
}

/** Whether the mix of faults is given. It may contain faults that the restart guard does not cover. */
const drawsOwn = ({ faults }: SimulationOptions): boolean =>
  (faults as FaultsToDraw | undefined)?.weights !== undefined;

function planFor(options: SimulationOptions, traits: Traits): readonly Fault[] {
  const { seed, faults = {} } = options;
  if (Array.isArray(faults)) return faults;
  const chance = new Chance(seed, "plan");
  const { nodes, clients, settings } = traits;
  const {
    count = chance.whole(6, 14),
    weights = settings.restartGuard ? GUARDED_WEIGHTS : drawWeights(chance),
  } = faults as FaultsToDraw;
  for (const kind of Object.keys(weights)) checkKind(kind);
  const { ttlMs } = settings;
  const frame = { nodes, clients, ttlMs, horizonMs: ttlMs * 6 };
  const plan = drawPlan(chance, frame, count, weights);
  const hasOutages = traits.checksServers && leavesAllToSeed(options) && chance.odds(OUTAGE_SEEDS);
  return hasOutages ? addOutages(chance, frame, plan) : plan;
}

/**
 * Whether the seed decides all that the clients do. Other work or options can set bounds that the checks do not know.
 */
const hasUsualClients = ({ section, program, options }: SimulationOptions): boolean =>
  !section && !program && !options;

/** Whether the caller has no faults, work or checks of its own, which an outage with lost data could break. */
const leavesAllToSeed = (options: SimulationOptions): boolean =>
  hasUsualClients(options) && !options.faults && options.excusesLostData !== false;

/** Like the core, limits the timeout of a node. */
const asUsed = (settings: ClientSettings): ClientSettings => ({
  ...settings,
  nodeTimeoutMs: Math.min(settings.nodeTimeoutMs, settings.ttlMs / 2),
});

/** Returns the options that the checks need. */
function settingsIn(options: SimulationOptions["options"] = {}): Partial<ClientSettings> {
  const { ttlMs, waitMs, nodeTimeoutMs, retryDelayMs, retryJitter, driftFactor } = options;
  const { keyPrefix, fencing, restartGuard } = options;
  const given = { ttlMs, waitMs, nodeTimeoutMs, retryDelayMs, retryJitter, driftFactor };
  const known = { ...given, keyPrefix, fencing, restartGuard };
  return Object.fromEntries(Object.entries(known).filter(([, value]) => value !== undefined));
}
