import type { CycleSlice } from "../measure/cycles.ts";
import { startNetwork } from "../measure/network.ts";
import { median, sum } from "../measure/statistics.ts";
import { counted, figure, rounded } from "../report/figures.ts";
import type { Bench, Chart, Scenario, Table } from "../scenario.ts";
import { type Subject, selectForServers } from "../subject.ts";
import { dropIns } from "../subjects/drop-ins.ts";
import { subjects } from "../subjects/index.ts";
import { type Crew, startCrew } from "../workers/worker-pool.ts";

const TTL_MS = 30_000;
const GRACE_MS = 10_000;
const DELAY_MS = 1;
/** The number of tasks that lock at the same time, when throughput is measured. */
const MANY = 64;

interface Setting {
  readonly servers: number;
  readonly delayMs: number;
}

const SETTINGS: readonly Setting[] = [
  { servers: 1, delayMs: 0 },
  { servers: 5, delayMs: 0 },
  { servers: 1, delayMs: DELAY_MS },
  { servers: 5, delayMs: DELAY_MS },
];

/** The scenario `faults` measures five servers on loopback with one lock at a time, as its baseline. */
const measuresAlone = ({ servers, delayMs }: Setting): boolean => servers === 1 || delayMs > 0;

/** The slices of each subject, by its name. */
type Slices = Readonly<Record<string, readonly CycleSlice[]>>;

/** The results of a setting. */
interface Column extends Setting {
  readonly pingMs: number;
  readonly alone: Slices;
  readonly many: Slices;
}

export const usage: Scenario = {
  name: "usage",
  title: "Acquiring and releasing uncontended locks",
  secondsFor({ usage: { maxProcesses, rounds, warmUpMs, sliceMs } }) {
    const cells = SETTINGS.length + SETTINGS.filter(measuresAlone).length;
    const subjectMs = SETTINGS.length * (30 + 1.5 * warmUpMs) + cells * rounds * sliceMs;
    return Math.min(maxProcesses, subjects.length) * 0.5 + (subjects.length * subjectMs) / 1_000;
  },
  async run(bench) {
    const { maxProcesses, rounds, sliceMs } = bench.sizes.usage;
    await using crew = await startCrew(Math.min(maxProcesses, subjects.length));
    const columns: Column[] = [];
    for (const setting of SETTINGS) columns.push(await measure(bench, crew, setting));
    const pingsMs = columns.filter(({ delayMs }) => delayMs > 0).map(({ pingMs }) => pingMs);
    return {
      chart: createChart(columns),
      tables: [
        createTable(
          "One lock at a time: milliseconds to acquire and release",
          columns.filter(measuresAlone),
          (column, name) =>
            describeCell(column.alone[name], (slices) =>
              median(slices.map(({ medianMs }) => medianMs)).toFixed(2),
            ),
        ),
        createTable(`Concurrency of ${MANY}: locks per second`, columns, (column, name) =>
          describeCell(column.many[name], (slices) => rounded(countPerSecond(slices))),
        ),
      ],
      notes: [
        "Each task acquires and releases its own uncontended lock, without work in between. Each row has its own " +
          `process. The rows take turns in ${counted(rounds, "round")} of ${sliceMs} ms, and the figures are medians. ` +
          "With options, each call passes `{ ttlMs, waitMs }`. Other libraries always get a TTL with each call. For " +
          `the round trip of ${DELAY_MS} ms, a proxy on the same cores delays each reply: a PING took ` +
          `${median(pingsMs).toFixed(1)} ms. Within a run, differences below 15 % are noise. ` +
          "Between runs, a rate can halve or double.",
      ],
      trials: columns,
    };
  },
};

async function measure(bench: Bench, crew: Crew, setting: Setting): Promise<Column> {
  const { rounds, warmUpMs, sliceMs } = bench.sizes.usage;
  bench.say(describeSetting(setting));
  await using network = await startNetwork(setting.servers, setting.delayMs);
  const items = selectForServers(subjects, setting.servers);
  const workerFor = (subject: Subject) => crew.workerFor(subjects.indexOf(subject));
  const runSlice = (subject: Subject, concurrency: number, durationMs: number) =>
    workerFor(subject).ask({
      kind: "cycle",
      subject: subject.name,
      // Keys of the same length for all subjects.
      keyPrefix: `usage:${String(subjects.indexOf(subject)).padStart(2, "0")}`,
      concurrency,
      durationMs,
      graceMs: GRACE_MS,
    });
  const compete = async (concurrency: number): Promise<Slices> => {
    const slices = await bench.trials.runRounds({
      items,
      rounds,
      run: (subject) => runSlice(subject, concurrency, sliceMs),
      speeds: ({ perSecond }) => [perSecond],
    });
    return Object.fromEntries([...slices].map(([{ name }, own]) => [name, own]));
  };
  for (const subject of items) {
    const terms = { ttlMs: TTL_MS };
    await workerFor(subject).ask({
      kind: "open",
      subject: subject.name,
      urls: network.urls,
      terms,
    });
    // Loads the scripts, and lets V8 compile the frequent code. In the first setting, the process has just started.
    await runSlice(subject, 16, setting === SETTINGS[0] ? 3 * warmUpMs : warmUpMs);
  }
  const many = await compete(MANY);
  const alone = measuresAlone(setting) ? await compete(1) : {};
  for (const subject of items)
    await workerFor(subject).ask({ kind: "close", subject: subject.name });
  return { ...setting, pingMs: network.pingMs, alone, many };
}

const describeSetting = ({ servers, delayMs }: Setting): string =>
  `${counted(servers, "server")}, ${delayMs === 0 ? "loopback" : `${delayMs} ms round trip`}`;

const countPerSecond = (slices: readonly CycleSlice[]): number =>
  median(slices.map(({ perSecond }) => perSecond));

/** A subject has no slices if it cannot use that many servers. */
function describeCell(
  slices: readonly CycleSlice[] | undefined,
  describe: (slices: readonly CycleSlice[]) => string,
): string {
  if (!slices) return "–";
  const failures = sum(slices.map(({ failed, stuck }) => failed + stuck));
  return describe(slices) + (failures === 0 ? "" : ` (${figure(failures)} failed)`);
}

const createTable = (
  title: string,
  columns: readonly Column[],
  createCell: (column: Column, name: string) => string,
): Table => ({
  title,
  columns: ["library", ...columns.map(describeSetting)],
  rows: subjects.map(({ name }) => [name, ...columns.map((column) => createCell(column, name))]),
});

function createChart(columns: readonly Column[]): Chart {
  // Only rows that can be compared directly: the same driver, and a TTL in each call.
  const shown = subjects.filter(
    (subject) =>
      subject.driver === "ioredis" &&
      !dropIns.includes(subject) &&
      (subject.kind === "peer" || subject.name.endsWith("with options")),
  );
  return {
    title: "Uncontended locks per second",
    subtitle: `Concurrency of ${MANY}, on ioredis. More is better.`,
    groups: columns.map((column) => ({
      title: describeSetting(column),
      bars: shown.map(({ name, kind }) => {
        const value = countPerSecond(column.many[name] ?? []);
        return { label: name, value, text: rounded(value), kind };
      }),
    })),
  };
}
