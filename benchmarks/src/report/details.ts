import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TrialCounts } from "../measure/rounds.ts";
import type { Findings } from "../scenario.ts";
import { barChart } from "./bar-chart.ts";
import type { RunRecord } from "./machine.ts";
import { renderSection } from "./markdown.ts";

/** Everything that is known about one run of a scenario. */
export interface Details extends RunRecord, Findings {
  readonly scenario: string;
  readonly title: string;
  readonly seconds: number;
  readonly isQuick: boolean;
  /** Whether an earlier commit was measured, too. */
  readonly hasEarlierCommit: boolean;
  readonly counts: TrialCounts;
  /** How much of one core other programs used, on average. */
  readonly otherPrograms: number;
}

/** Writes the details as text, as JSON and as a chart. Returns the path of the text. */
export async function writeDetails(folder: string, details: Details): Promise<string> {
  const { scenario, title, chart } = details;
  const path = join(folder, scenario);
  await mkdir(folder, { recursive: true });
  await writeFile(`${path}.json`, `${JSON.stringify(details, undefined, 2)}\n`);
  await writeFile(`${path}.md`, `# ${title}\n\n${renderSection(details, `${scenario}.svg`)}\n`);
  if (chart) await writeFile(`${path}.svg`, barChart(chart));
  return `${path}.md`;
}
