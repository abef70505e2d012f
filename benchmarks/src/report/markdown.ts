import type { Table } from "../scenario.ts";
import type { Details } from "./details.ts";
import { percent } from "./figures.ts";

const LINE_WIDTH = 120;

/** Creates the text of a scenario: its chart, its tables, its method and the conditions of the run. */
export function renderSection(details: Details, chartPath: string): string {
  const { chart, tables, notes } = details;
  return [
    ...(details.isQuick
      ? ["**This was a run with `--quick`. The figures are not reliable.**"]
      : []),
    ...(details.counts.unreliable > 0
      ? ["**Other programs disturbed this run. The figures are not reliable.**"]
      : []),
    ...(chart ? [`![${chart.title}. The tables below have the figures.](${chartPath})`] : []),
    ...tables.map(renderTable),
    ...[...notes, describeRun(details)].map(wrap),
  ].join("\n\n");
}

/** Creates the text for `benchmarks/results`. Unlike the page, it also says how much the run was disturbed. */
export function renderResults(details: Details, chartPath: string): string {
  const section = renderSection(details, chartPath);
  return [`# ${details.title}`, section, ...describeDisturbance(details)].join("\n\n");
}

function describeDisturbance({ counts, otherPrograms }: Details): string[] {
  if (counts.planned === 0) return [];
  return [
    `Other programs used ${percent(otherPrograms)} of one core, and ${counts.repeated} of ${counts.planned} trials were repeated.`,
  ];
}

/** Finds the last paragraph of a section, which `describeRun` has written. */
export const RUN_PARAGRAPH = /^Measured on \d.*/ms;

function describeRun({ startedAt, version, commit, machine, programs }: Details): string {
  const day = new Date(startedAt).toLocaleDateString("en-GB", {
    dateStyle: "long",
    timeZone: "UTC",
  });
  return `Measured on ${day} with Redlatch ${version}, at commit ${commit}: ${machine}, ${programs.join(", ")}.`;
}

function renderTable({ title, columns, rows }: Table): string {
  const widths = columns.map((_, column) =>
    Math.max(3, ...[columns, ...rows].map((row) => (row[column] ?? "").length)),
  );
  const line = (row: readonly string[]) =>
    `| ${widths.map((width, column) => pad(row[column] ?? "", width, column)).join(" | ")} |`;
  const rule = widths.map((width, column) =>
    column === 0 ? "-".repeat(width) : `${"-".repeat(width - 1)}:`,
  );
  return [`**${title}**`, "", line(columns), line(rule), ...rows.map(line)].join("\n");
}

const pad = (text: string, width: number, column: number): string =>
  column === 0 ? text.padEnd(width) : text.padStart(width);

/** Breaks a paragraph into lines, but not inside of code. */
function wrap(paragraph: string): string {
  const lines: string[] = [];
  for (const word of paragraph.match(/(?:`[^`]*`|\S)+/g) ?? []) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > LINE_WIDTH) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines.join("\n");
}
