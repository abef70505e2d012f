import { runScheduled } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { dashboard } from "./grafana-dashboard.ts";
import {
  GUIDE,
  METRIC_SOURCES,
  type MetricSource,
  MonitoredProcess,
  measureAsPrinted,
} from "./monitored-process.ts";
import { codeIn } from "./run-block.ts";

/** The labels of a series or a selector. Its name is the label `__name__`. */
type Labels = Readonly<Record<string, string>>;

/** Parses a text such as `redlatch_held{job="shop"}`. */
function parseLabels(text: string): Labels {
  const name = /^\w+/.exec(text)?.[0];
  const pairs = [...text.matchAll(/(\w+)=~?"(.*?)"/g)].map(([, label, value]) => [label, value]);
  return { ...(name && { __name__: name }), ...Object.fromEntries(pairs) };
}

/** Returns all series after each kind of event has occurred. */
async function listSeries(source: MetricSource): Promise<readonly Labels[]> {
  const app = new MonitoredProcess();
  const scrape = await measureAsPrinted(app.redlock, source);
  await app.failToReachNodes();
  await app.loseLock();
  for (const outcome of ["acquired", "hit", "held", "aborted"] as const)
    await app.wait(100, outcome);
  await app.failToStoreResult();
  return [...(await scrape()).keys()].map(parseLabels);
}

/** Returns the metrics, labels and values that a query reads, but that no series has. */
function findMissing(query: string, series: readonly Labels[], source: MetricSource): string[] {
  const selectors = query.match(/\w*\{\w+=.*?\}|redlatch_\w+/g) ?? [];
  // Labels are also named by `sum by (…)`, by Grafana's `label_values` and by its legends.
  const lists = query.matchAll(/by \((.*?)\)|label_values\(\w+, (\w+)\)|\{\{(\w+)\}\}/g);
  const named = [...lists].flatMap(([, ...groups]) => groups.join("").split(", "));
  // Prometheus adds the job. The manual says that the recipe for prom-client has no resources.
  const excused = source === "prom-client" ? ["job", "resource"] : ["job"];
  if (selectors.length === 0) return ["any metric"];
  return selectors.flatMap((selector) => {
    const { __name__: name = "", ...matchers } = parseLabels(selector);
    const found = series.filter((labels) => new RegExp(`^${name}$`).test(labels["__name__"]!));
    if (found.length === 0) return [name];
    const missingLabels = [...Object.keys(matchers), ...named].filter(
      (label) => !excused.includes(label) && !found.some((labels) => label in labels),
    );
    const missingValues = Object.entries(matchers).flatMap(([label, pattern]) =>
      pattern
        .split("|")
        .filter((value) => !value.startsWith("$"))
        .filter((value) => !found.some((labels) => labels[label] === value))
        .map((value) => `${label}="${value}"`),
    );
    return [...missingLabels, ...missingValues];
  });
}

describe.each(METRIC_SOURCES)("with the printed code for %s", (source) => {
  it("the alerts read only metrics, labels and values that exist", async () => {
    const series = await listSeries(source);
    const alerts = codeIn(GUIDE, "yaml").split("- alert: ").slice(1);
    expect(alerts).not.toEqual([]);
    for (const alert of alerts) expect(findMissing(alert, series, source), alert).toEqual([]);
  });

  it("the runs of a scheduled job add no series", async () => {
    const { clock, redlock } = new MonitoredProcess();
    const scrape = await measureAsPrinted(redlock, source);
    async function listSeriesAfter(runs: readonly (Date | string)[]): Promise<string[]> {
      // The second call of each run is a duplicate.
      for (const run of [...runs, ...runs])
        await clock.runUntil(runScheduled(redlock, "cleanup", run, () => {}));
      return [...(await scrape()).keys()];
    }
    const series = await listSeriesAfter([new Date(0)]);
    expect(series.join()).toContain('outcome="held"');
    expect(await listSeriesAfter([new Date(60_000), "2027-01-01T03:00:00Z", "7"])).toEqual(series);
  });

  it("the dashboard reads only metrics, labels and values that exist", async () => {
    const series = await listSeries(source);
    const ofPanels = dashboard.panels.flatMap(({ targets }) =>
      targets.map(({ expr, legendFormat }) => `${expr} ${legendFormat}`),
    );
    const ofVariables = dashboard.templating.list.flatMap(({ query }) =>
      typeof query === "string" ? [] : [query.query],
    );
    for (const query of [...ofPanels, ...ofVariables])
      expect(findMissing(query, series, source), query).toEqual([]);
  });
});

it("the dashboard's choice All includes series without a resource", () => {
  const [, job, resource] = dashboard.templating.list;
  expect([job?.allValue, resource?.allValue]).toEqual([".*", ".*"]);
});
