import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { barChart } from "./bar-chart.ts";
import type { Details } from "./details.ts";
import { renderResults } from "./markdown.ts";

/** Writes the details as text, as JSON and as a chart. Returns the path of the text. */
export async function writeDetails(folder: string, details: Details): Promise<string> {
  const { scenario, chart } = details;
  const path = join(folder, scenario);
  await mkdir(folder, { recursive: true });
  await writeFile(`${path}.json`, `${JSON.stringify(details, undefined, 2)}\n`);
  await writeFile(`${path}.md`, `${renderResults(details, `${scenario}.svg`)}\n`);
  if (chart) await writeFile(`${path}.svg`, barChart(chart));
  return `${path}.md`;
}
