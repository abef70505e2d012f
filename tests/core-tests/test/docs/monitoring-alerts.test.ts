import { editText } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { dashboard } from "./grafana-dashboard.ts";
import {
  GUIDE,
  METRIC_SOURCES,
  type MetricSource,
  MonitoredProcess,
  measureAsPrinted,
  type Scrape,
} from "./monitored-process.ts";
import { type Expectation, testRules } from "./promtool.ts";
import { codeIn } from "./run-block.ts";

const RULES = codeIn(GUIDE, "yaml");
const MINUTES = Array.from({ length: 40 }, (_, minute) => minute);

/** What a process does in a minute. */
type Activity = (app: MonitoredProcess, minute: number) => Promise<unknown> | undefined;

/** An alert, and the first and last minute in which it fires. */
type Period = readonly [alert: string, from: number, to: number];

/** Returns the metrics at the end of each minute. */
async function record(source: MetricSource, activity: Activity): Promise<Scrape[]> {
  const app = new MonitoredProcess();
  const scrape = await measureAsPrinted(app.redlock, source);
  const scrapes: Scrape[] = [];
  for (const minute of MINUTES) {
    await app.clock.advanceTo(minute * 60_000);
    await activity(app, minute);
    scrapes.push(await scrape());
  }
  return scrapes;
}

/** Expects these alerts and no others. Versions of Prometheus differ by a minute in when a sample leaves a range. */
function expectAlerts(periods: readonly Period[]): Expectation[] {
  const isAtEdge = (minute: number) =>
    periods.some(([, from, to]) => Math.abs(minute - from) <= 1 || Math.abs(minute - to) <= 1);
  return MINUTES.filter((minute) => !isAtEdge(minute)).map((minute) => {
    const firing = periods.filter(([, from, to]) => from <= minute && minute <= to);
    return {
      query: 'group by (alertname) (ALERTS{alertstate="firing"})',
      minute,
      values: Object.fromEntries(firing.map(([alert]) => [`{alertname="${alert}"}`, 1])),
    };
  });
}

/** Locks in each minute, while a server is down from minute 2 until the given one. */
const loseServerUntil =
  (backAt: number): Activity =>
  (app, minute) => {
    if (minute === 2) app.nodes[0]?.kill();
    if (minute === backAt) app.nodes[0]?.restart();
    return app.lock();
  };

/** Waits in each of the first 20 minutes. */
const waitOften =
  (...args: Parameters<MonitoredProcess["wait"]>): Activity =>
  (app, minute) =>
    minute < 20 ? app.wait(...args) : undefined;

const SCENARIOS: readonly [name: string, activity: Activity, periods: readonly Period[]][] = [
  [
    "RedisServerFails fires while a server has been down for five minutes",
    loseServerUntil(20),
    [["RedisServerFails", 7, 19]],
  ],
  ["no alert fires if a server is down for three minutes", loseServerUntil(5), []],
  [
    "NoLocks fires after the first call that reaches too few servers, and after a later one",
    (app, minute) => ([2, 20].includes(minute) ? app.failToReachNodes() : undefined),
    [
      ["NoLocks", 3, 7],
      ["NoLocks", 20, 24],
    ],
  ],
  [
    "LockLost fires after the first loss, and after a later one",
    (app, minute) => ([2, 20].includes(minute) ? app.loseLock() : app.lock()),
    [
      ["LockLost", 3, 11],
      ["LockLost", 21, 29],
    ],
  ],
  ...(["acquired", "hit", "aborted"] as const).map((outcome): (typeof SCENARIOS)[number] => [
    `LongWaits fires if calls end as ${outcome} after 8 seconds`,
    waitOften(8_000, outcome),
    [["LongWaits", 11, 23]],
  ]),
  [
    "LongWaits and Timeouts fire if calls give up after 8 seconds, even among many quick ones",
    async (app, minute) => {
      await waitOften(8_000, "held")(app, minute);
      for (let call = 0; call < 25; call++) await app.lock();
    },
    [
      ["LongWaits", 11, 23],
      ["Timeouts", 13, 21],
    ],
  ],
  ["no alert fires if calls get their lock after 3 seconds", waitOften(3_000, "acquired"), []],
  [
    "Timeouts fires if calls give up after a second",
    waitOften(1_000, "held"),
    [["Timeouts", 13, 21]],
  ],
  ["no alert fires if jobs are skipped without waiting", waitOften(0, "held"), []],
  [
    "no alert fires if a call gives up once in five minutes",
    (app, minute) => (minute % 5 === 0 ? app.wait(1_000, "held") : undefined),
    [],
  ],
];

/** Records one of each rare event in minute 2, and a failed scrape in minute 20. */
async function recordFailedScrape(source: MetricSource): Promise<Scrape[]> {
  const scrapes = await record(source, async (app, minute) => {
    if (minute !== 2) return;
    await app.failToReachNodes();
    await app.loseLock();
    await app.failToStoreResult();
  });
  return scrapes.with(20, new Map());
}

describe.each(METRIC_SOURCES)("with the printed code for %s", (source) => {
  it.each(SCENARIOS)("%s", async (_, activity, periods) => {
    const scrapes = await record(source, activity);
    expect(testRules(RULES, scrapes, expectAlerts(periods))).toBe("");
  });

  it("one failed scrape repeats no old alert, as it would without `for: 1m`", async () => {
    const scrapes = await recordFailedScrape(source);
    const expectations = expectAlerts([
      ["NoLocks", 3, 7],
      ["LockLost", 3, 11],
    ]);
    expect(testRules(RULES, scrapes, expectations)).toBe("");
    const control = testRules(editText(RULES, [/for: 1m/g, ""]), scrapes, expectations);
    expect(control).toMatch(/time: 25m.*\s+exp: .*\s+got: .*NoLocks/);
    expect(control).toMatch(/time: 30m.*\s+exp: .*\s+got: .*LockLost/);
  });

  it("the dashboard counts the first rare event, but not again after a failed scrape", async () => {
    const titles = ["Lost locks", "Lost locks by resource", "Results of once that were not stored"];
    const expectations = titles.flatMap((title) => {
      const [target] = dashboard.panels.find((panel) => panel.title === title)?.targets ?? [];
      const query = editText(target!.expr, [/\$__\w+/g, "5m"], [/\$\w+/g, ".*"]);
      return MINUTES.filter((minute) => minute === 4 || minute > 10).map((minute) => ({
        query: `sum(${query}) or vector(0)`,
        minute,
        values: { "{}": minute === 4 ? 1 : 0 },
      }));
    });
    expect(testRules(RULES, await recordFailedScrape(source), expectations)).toBe("");
  });
});

it("each printed alert has a scenario in which it fires", () => {
  const tested = SCENARIOS.flatMap(([, , periods]) => periods.map(([alert]) => alert));
  expect(new Set(tested)).toEqual(new Set(RULES.match(/(?<=- alert: )\w+/g)));
});
