import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { barChart } from "./bar-chart.ts";
import type { Details } from "./details.ts";
import { renderSection } from "./markdown.ts";
import { updateSection } from "./sections.ts";

/** Returns why the results of a run must not be published, or undefined if they may. */
export function findObstacle(details: Details): string | undefined {
  const { isQuick, hasEarlierCommit, variation, counts } = details;
  if (isQuick) return "this was a quick run";
  if (hasEarlierCommit) return "this run has rows for an earlier commit";
  if (variation !== undefined) return "options changed what this run measures";
  if (counts.unreliable > 0) return "other programs disturbed too many trials";
  return undefined;
}

/** Replaces the text between the scenario's markers in the page, and its chart. The rest of the page stays as it is. */
export async function updatePage(path: string, details: Details): Promise<void> {
  const { scenario, chart } = details;
  const chartPath = `charts/${scenario}.svg`;
  const page = await readFile(path, "utf8");
  await writeFile(path, updateSection(page, scenario, renderSection(details, chartPath)));
  if (!chart) return;
  await mkdir(join(dirname(path), "charts"), { recursive: true });
  await writeFile(join(dirname(path), chartPath), barChart(chart));
}
