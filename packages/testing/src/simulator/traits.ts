import type { ClockSettings } from "./clients/client-clock.ts";
import type { LinkSettings } from "./network/link.ts";
import { Chance } from "./random.ts";
import type { ClientSettings } from "./settings.ts";

/** What a seed decides apart from faults: settings, clocks, and the normal behaviour of the network. */
export interface Traits {
  readonly nodes: number;
  readonly clients: number;
  readonly tasks: number;
  readonly resources: readonly string[];
  readonly settings: ClientSettings;
  /** How much of the allowed drift is used by fast node clocks and slow client clocks. */
  readonly driftUse: number;
  readonly drift: "none" | "any" | "worst";
  readonly link: LinkSettings;
  /** Whether nodes publish releases. Messages may be lost, repeated or wrong. */
  readonly tells: boolean;
  /**
   * Whether connections notice a restart or failover, as the adapters for ioredis and node-redis do. Holders then put
   * their keys back. The pause of these adapters is not simulated.
   *
   * The invariant `lost keys` checks that keys come back only after a server was replaced, and do not outlast their
   * bounds. So that it knows these bounds, your own `section` or `program` must extend and release through the
   * `holding`, and pass any `minHoldMs` or `maxHoldMs` with each call.
   *
   * @defaultValue false with `section`, `program` or `options`, and otherwise true for half of the seeds
   */
  readonly checksServers?: boolean | undefined;
  /**
   * With fencing, how much wall clocks differ: not at all, by less than a lease, or by any time on clients, or also on
   * nodes.
   */
  readonly skew: "none" | "near" | "clients" | "all";
}

/** A wall-clock time with space for years in both directions, in milliseconds since the epoch. */
const FENCING_EPOCH_MS = 1e11;
const YEAR_MS = 365 * 86_400_000;

/** Draws what a seed decides, except for given values. */
export function drawSettings(
  chance: Chance,
  given: {
    readonly seed: number;
    readonly nodes?: number | undefined;
    readonly clients?: number | undefined;
  },
): Traits {
  const ttlMs = chance.pick([40, 80, 80, 120, 120, 200, 200, 300, 300, 500, 500, 2_500, 2_500]);
  const nodes = chance.weighted({ 5: 12, 3: 4, 4: 4, 6: 1, 2: 1, 7: 1, 1: 0.5 });
  const resources = ["a", "b", "c"].slice(0, Number(chance.weighted({ 1: 3, 2: 4, 3: 2 })));
  const nodeTimeoutMs = Math.max(4, ttlMs * chance.pick([0.05, 0.1, 0.2, 0.4]));
  const typicalDelayMs = chance.pick([0.1, 0.3, 1, nodeTimeoutMs / 8]);
  const fencing = new Chance(given.seed, "fencing");
  return {
    nodes: given.nodes ?? Number(nodes),
    clients: given.clients ?? 3,
    tasks: Number(chance.weighted({ 1: 5, 2: 3, 3: 0.5 })),
    resources,
    settings: {
      ttlMs,
      waitMs: ttlMs * chance.pick([1, 3, 6]),
      nodeTimeoutMs,
      retryDelayMs: Math.max(2, ttlMs * chance.pick([0.05, 0.1, 0.2, 0.3])),
      retryJitter: chance.pick([0.5, 0.5, 0.9, 0]),
      driftFactor: chance.pick([0.01, 0.01, 0.05]),
      keyPrefix: "lock:",
      fencing: fencing.odds(0.5),
      restartGuard: undefined,
    },
    driftUse: 0.98,
    drift: chance.weighted({ none: 1, any: 2, worst: 2 }),
    link: {
      leastDelayMs: typicalDelayMs / 4,
      typicalDelayMs,
      ordered: chance.odds(0.4),
      honoursAbort: chance.odds(0.25),
      rejects: chance.pick([0, 0.5, 1]),
    },
    tells: new Chance(given.seed, "notices").odds(0.5),
    skew: fencing.weighted({ none: 3, near: 3, clients: 3, all: 1 }),
  };
}

/** Draws whether the connections of a seed notice that a server was replaced. */
export const drawServerCheck = (seed: number): boolean =>
  new Chance(seed, "server check").odds(0.5);

/**
 * Draws how fast a client's clocks run. With drift, slow client clocks use half of the allowed difference. With fencing
 * the wall clock has whole milliseconds, as on real machines, so that clients may propose equal tokens.
 */
export function drawClockSettings(chance: Chance, traits: Traits, skews: Chance): ClockSettings {
  const { fencing } = traits.settings;
  const rate = 1 - drawRate(chance, traits);
  const monotonicOffsetMs = 1_000 + chance.below(1e6);
  const wallOffsetMs = 1e9 + chance.below(1e7);
  if (!fencing) return { rate, monotonicOffsetMs, wallOffsetMs, wallStepMs: 0 };
  const isWild = traits.skew === "clients" || traits.skew === "all";
  const skewMs = drawSkew(skews, traits, isWild);
  return { rate, monotonicOffsetMs, wallOffsetMs: FENCING_EPOCH_MS + skewMs, wallStepMs: 1 };
}

/** Draws the initial wall-clock time of a node. */
export function drawNodeWallMs(chance: Chance, traits: Traits, skews: Chance): number {
  const wallMs = 1e9 + chance.below(1e6);
  if (!traits.settings.fencing) return wallMs;
  return FENCING_EPOCH_MS + drawSkew(skews, traits, traits.skew === "all");
}

/** Draws by how much a clock is wrong. */
function drawSkew(skews: Chance, { skew, settings }: Traits, isWild: boolean): number {
  if (skew === "none") return 0;
  const mostMs = isWild
    ? skews.pick([0, settings.ttlMs, 5_000, 3_600_000, YEAR_MS])
    : settings.ttlMs;
  return skews.between(-mostMs, mostMs);
}

/** Draws how fast a node's clock runs. Fast node clocks use the other half of the allowed difference. */
export const drawNodeRate = (chance: Chance, traits: Traits): number =>
  1 + drawRate(chance, traits);

function drawRate(chance: Chance, { drift, driftUse, settings }: Traits): number {
  const most = (settings.driftFactor / 2) * driftUse;
  if (drift === "none") return 0;
  return drift === "worst" ? most : chance.between(-most, most);
}
