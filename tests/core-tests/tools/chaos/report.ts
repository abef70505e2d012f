import type { ClientReport, FurtherLocksReport } from "./messages.ts";
import type { Overlap, Stay } from "./occupancy.ts";

/** The results of a run. */
export interface ChaosReport {
  readonly seed: number;
  readonly seconds: number;
  /** The least number of locks that counts as progress, even on a slow machine. */
  readonly leastAcquisitions: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly clients: readonly ClientReport[];
  readonly entries: number;
  readonly late: number;
  readonly unheld: number;
  /** The overlaps that fail the run. */
  readonly overlaps: readonly Overlap[];
  /** The overlaps with a process that asked before the keys were back. */
  readonly excused: readonly Overlap[];
  /** The number of stays whose work ignored its signal. */
  readonly unstoppable: number;
  /** The number of processes that started during the run, and of those that started while the server was down. */
  readonly newcomers: number;
  readonly outageNewcomers: number;
  /** How long after a restart keys were seen to be back, for each time that they were. */
  readonly returnsMs: readonly number[];
  /** The number of leases that were acquired while no majority could be reached. */
  readonly wonInOutages: number;
  readonly outages: number;
  /** Keys that were left behind, such as `node-1: lock:ledger`. */
  readonly orphans: readonly string[];
  /** The client processes' output on standard error, and how they ended if not by themselves. */
  readonly complaints: readonly string[];
}

/** How much later than allowed a call may end, because timers are late on a busy machine. */
const OVERRUN_LIMIT_MS = 1_000;
const EXPECTED_CODES = ["RESOURCE_HELD", "QUORUM_UNREACHABLE", "LEASE_LOST"];

type Counts = Readonly<Record<string, number>>;

/** Describes each broken promise in a sentence. Empty if the lock kept all of them. */
export function findFailures(report: ChaosReport): string[] {
  const { overlaps, wonInOutages, orphans, clients, complaints, unheld } = report;
  const acquisitions = countAcquisitions(report);
  const least = report.leastAcquisitions;
  const codes = Object.keys(sum(clients.map(({ refused }) => refused)));
  const overrunMs = Math.max(0, ...clients.map((client) => client.overrunMs));
  return [
    ...overlaps.map(overlapLine),
    ...(wonInOutages > 0 ? [`${wonInOutages} leases won without a majority`] : []),
    ...(unheld > 0
      ? [`${unheld} entries right after a check, with leases that were not held`]
      : []),
    ...findFurtherFailures(sumFurtherLocks(report)),
    ...orphans.map((key) => `leftover key on ${key}`),
    ...complaints,
    ...clients.flatMap(({ unexpected }) => unexpected),
    ...codes.filter((code) => !EXPECTED_CODES.includes(code)).map((code) => `an error ${code}`),
    ...(overrunMs > OVERRUN_LIMIT_MS ? [`a call exceeded its timeout by ${ms(overrunMs)}`] : []),
    ...(acquisitions < least ? [`only ${acquisitions} acquisitions, expected ${least}`] : []),
  ];
}

/** Describes a run in a few lines. */
export function summarize(report: ChaosReport): string {
  const { clients, faults } = report;
  const total = Object.values(faults).reduce((a, b) => a + b, 0);
  const further = sumFurtherLocks(report);
  const longestMs = Math.max(0, ...clients.map(({ longestWaitMs }) => longestWaitMs));
  const overrunMs = Math.max(0, ...clients.map((client) => client.overrunMs));
  return [
    `chaos seed ${report.seed}, ${report.seconds} s: ${countAcquisitions(report)} acquisitions, ${report.entries} entries, ${report.overlaps.length} overlaps`,
    `faults: ${total} (${formatValue(faults)})`,
    `refused: ${formatValue(sum(clients.map(({ refused }) => refused)))}; releases: ${formatValue(sum(clients.map(({ releases }) => releases)))}`,
    `longest wait ${ms(longestMs)}, longest excess of a timeout ${ms(overrunMs)}, ${report.late} entries came after their deadline, ${report.outages} outages, ${report.orphans.length} orphan keys`,
    ...(report.newcomers > 0 ? [summarizeLostData(report)] : []),
    ...(further ? [summarizeFurtherLocks(further)] : []),
  ].join("\n");
}

/** Undefined if no client has held further locks. */
function sumFurtherLocks({ clients }: ChaosReport): FurtherLocksReport | undefined {
  const all = clients.flatMap(({ further }) => further ?? []);
  if (all.length === 0) return undefined;
  return all.reduce((a, b) => ({
    checks: a.checks + b.checks,
    unbacked: [...a.unbacked, ...b.unbacked],
    losses: a.losses + b.losses,
    beats: a.beats + b.beats,
    contestedBeats: a.contestedBeats + b.contestedBeats,
  }));
}

function findFurtherFailures(further: FurtherLocksReport | undefined): string[] {
  if (!further) return [];
  return [
    ...further.unbacked.map((key) => `${key} was believed in while a majority lacked it`),
    ...(further.beats === 0 ? ["no beat was sent"] : []),
    ...(further.checks === 0 ? ["no further lock was compared with the servers"] : []),
  ];
}

function summarizeFurtherLocks(further: FurtherLocksReport): string {
  const { beats, contestedBeats, losses, checks, unbacked } = further;
  return `${beats} beats (${contestedBeats} with a contested lock); further locks: ${losses} lost, ${checks} checks, ${unbacked.length} unbacked`;
}

function summarizeLostData(report: ChaosReport): string {
  const { excused, unstoppable, newcomers, outageNewcomers, returnsMs } = report;
  const medianMs = returnsMs.toSorted((a, b) => a - b)[returnsMs.length >> 1];
  const median = medianMs === undefined ? "" : `, after a median of ${ms(medianMs)}`;
  return `${excused.length} excused overlaps, ${newcomers} new processes (${outageNewcomers} during an outage), ${unstoppable} stays ignored their signal, keys came back ${returnsMs.length} times${median}`;
}

const countAcquisitions = ({ clients }: ChaosReport): number =>
  clients.reduce((total, client) => total + client.acquisitions, 0);

const ms = (value: number): string => `${Math.round(value)} ms`;

const formatValue = (counts: Counts): string =>
  Object.entries(counts)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, count]) => `${name} ${count}`)
    .join(", ") || "none";

function sum(all: readonly Counts[]): Counts {
  const totals: Record<string, number> = {};
  for (const [name, count] of all.flatMap(Object.entries<number>)) {
    totals[name] = (totals[name] ?? 0) + count;
  }
  return totals;
}

function overlapLine({ stays: [a, b], forMs }: Overlap): string {
  const one = (stay: Stay) =>
    `client ${stay.client}${stay.startedInOutage ? ", started in an outage" : ""} (${stay.token.slice(0, 8)}, ${stay.resources.join("+")}, ${stay.fromMs} to ${stay.untilMs})`;
  return `overlap of ${forMs} ms: ${one(a)} and ${one(b)}`;
}
