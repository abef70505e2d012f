import { Chance } from "../../../../packages/testing/src/simulator/random.ts";

/** Faults of the network between some clients and one server. */
export type LinkKind = "delay" | "throttle" | "loss" | "half-open" | "cut" | "refuse";
/** Faults of a server. "restart" kills it and starts it again at the end of the fault. */
type ServerKind = "hang" | "restart";

export interface NodeFault {
  readonly kind: LinkKind | ServerKind;
  readonly server: number;
  /** The clients whose connections to the server are affected. All of them if the server itself fails. */
  readonly clients: readonly number[];
  /** How strong the fault is, from 0 to below 1: the delay, the limit of the rate, or the number of lost replies. */
  readonly strength: number;
}

/** A fault from `startMs` to `endMs` after the beginning of the run. */
export type Step = { readonly startMs: number; readonly endMs: number } & (
  | { readonly what: "node"; readonly fault: NodeFault }
  | { readonly what: "client"; readonly client: number }
  /** No client can reach a majority. */
  | { readonly what: "outage"; readonly faults: readonly NodeFault[] }
);

/** A restart of the only server. */
export interface PlannedRestart {
  /** The time for new locks before it. After an earlier restart, it begins when {@link NEWCOMERS_WITHIN_MS} is over. */
  readonly afterMs: number;
  readonly downMs: number;
  /** Whether a new client process starts while the server is down. `downMs` then begins when its first call has failed. */
  readonly hasOutageNewcomer: boolean;
  /** How long after the restart each other new client process starts. */
  readonly newcomerDelaysMs: readonly number[];
}

/** The next restart waits until this long after the last one. By then, the pause is over and all new processes run. */
export const NEWCOMERS_WITHIN_MS = 3_000;

export interface PlanSize {
  readonly servers: number;
  readonly clients: number;
  readonly durationMs: number;
  readonly ttlMs: number;
}

const LINK_KINDS = ["delay", "throttle", "loss", "half-open", "cut", "refuse"] as const;
const KINDS = [...LINK_KINDS, "hang", "restart"] as const;
/** Nothing gets through. */
const HARD_KINDS = ["half-open", "refuse", "hang", "restart"] as const;
const OUTAGES = 0.05;
const CLIENT_PAUSES = 0.25;
/** Of five nodes, so that a majority is left. */
const MOST_FAULTY = 2;
const MOST_PAUSED = 2;

/** Plans the faults of a run. The same seed and size give the same plan. */
export function drawPlan(seed: number, size: PlanSize): readonly Step[] {
  const chance = new Chance(seed);
  const steps: Step[] = [];
  const isActive = (at: number) => (step: Step) => step.endMs > at;
  for (let at = 500; at < size.durationMs; at += chance.whole(50, 500)) {
    const active = steps.filter(isActive(at));
    const what = chance.uniform();
    if (what < OUTAGES) {
      // An outage only begins exactly at its time if no other fault begins or ends meanwhile.
      const startMs = Math.max(at, ...active.map(({ endMs }) => endMs)) + 200;
      const endMs = startMs + chance.whole(800, 2 * size.ttlMs);
      steps.push({ what: "outage", startMs, endMs, faults: outage(chance, size) });
      at = endMs + 500;
    } else if (what < OUTAGES + CLIENT_PAUSES) {
      const paused = active.flatMap((step) => (step.what === "client" ? [step.client] : []));
      const client = chance.whole(0, size.clients - 1);
      // Short pauses end while the lease is valid, long ones after it has expired.
      const endMs = at + chance.whole(30, chance.pick([300, 2 * size.ttlMs]));
      if (paused.length >= MOST_PAUSED || paused.includes(client)) continue;
      steps.push({ what: "client", startMs: at, endMs, client });
    } else {
      const faulty = active.flatMap((step) => (step.what === "node" ? [step.fault.server] : []));
      const server = chance.whole(0, size.servers - 1);
      const fault = nodeFault(chance, size, server);
      const endMs = at + chance.whole(100, chance.pick([500, 2_500]));
      if (faulty.length >= MOST_FAULTY || faulty.includes(server)) continue;
      steps.push({ what: "node", startMs: at, endMs, fault });
    }
  }
  return steps.filter(({ endMs }) => endMs <= size.durationMs);
}

/** Leaves out the faults that begin in the first 6 of every 8 seconds, so that clients get their lost locks back. */
export const addCalmPeriods = (plan: readonly Step[]): readonly Step[] =>
  plan.filter(({ startMs }) => startMs % 8_000 >= 6_000);

/**
 * Plans restarts of the only server. Most are shorter than the TTL, so that the server forgets leases that are still
 * valid when it is back. Between them, there is time for a pause and for new locks.
 */
export function drawRestarts(
  seed: number,
  { durationMs, ttlMs }: Pick<PlanSize, "durationMs" | "ttlMs">,
): readonly PlannedRestart[] {
  const chance = new Chance(seed);
  const restarts: PlannedRestart[] = [];
  for (let atMs = 0; ;) {
    const afterMs = chance.whole(1_000, 2_500);
    const downMs = chance.whole(0, chance.pick([50, 50, 50, 2 * ttlMs]));
    // One process races the keys, and the other one finds out whether they stay. If the first starts after the restart,
    // it may keep the keys from coming back, which would not be the fault of a process from the outage.
    const hasOutageNewcomer = restarts.length % 2 === 0;
    const newcomerDelaysMs = [
      ...(hasOutageNewcomer ? [] : [chance.whole(0, chance.pick([100, 500, 1_000]))]),
      chance.whole(1_000, NEWCOMERS_WITHIN_MS),
    ];
    atMs += afterMs + downMs + NEWCOMERS_WITHIN_MS;
    if (atMs > durationMs) return restarts;
    restarts.push({ afterMs, downMs, hasOutageNewcomer, newcomerDelaysMs });
  }
}

const everybody = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

function nodeFault(chance: Chance, { clients }: PlanSize, server: number): NodeFault {
  const kind = chance.pick(KINDS);
  const some = everybody(clients).filter(() => chance.uniform() < 0.6);
  const isLink = (LINK_KINDS as readonly string[]).includes(kind);
  const reached = isLink && some.length > 0 ? some : everybody(clients);
  return { kind, server, clients: reached, strength: chance.uniform() };
}

function outage(chance: Chance, { servers, clients }: PlanSize): NodeFault[] {
  const count = chance.whole(Math.ceil(servers / 2), servers);
  const from = chance.whole(0, servers - 1);
  return everybody(count).map((index) => ({
    kind: chance.pick(HARD_KINDS),
    server: (from + index) % servers,
    clients: everybody(clients),
    strength: chance.uniform(),
  }));
}
