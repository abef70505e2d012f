import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { type Paths, report } from "../src/main.ts";
import { barChart } from "../src/report/bar-chart.ts";
import type { Details } from "../src/report/details.ts";
import { coarse, counted, figure, ratio, rounded } from "../src/report/figures.ts";
import { renderSection } from "../src/report/markdown.ts";
import { updateSection } from "../src/report/sections.ts";
import { pageScenarios } from "../src/scenarios/index.ts";
import { createWorkspace } from "./workspace.ts";

const details: Details = {
  scenario: "usage",
  title: "Races",
  machine: "one core",
  programs: ["Node 20", "Redis 7"],
  version: "1.2.3",
  commit: "abc",
  startedAt: "2026-01-02T03:04:05Z",
  seconds: 12,
  isQuick: false,
  hasEarlierCommit: false,
  counts: { planned: 10, repeated: 1, unreliable: 0 },
  otherPrograms: 0.03,
  notes: ["Mind the gap."],
  chart: { title: "Speed", subtitle: "More is better.", groups: [] },
  tables: [{ title: "All", columns: ["subject", "ms"], rows: [["a", "1"]] }],
};
const disturbed = { ...details, counts: { ...details.counts, unreliable: 1 } };

it("a section has its chart, tables and method, and says where, when and with what it was measured", () => {
  const text = renderSection(details, "speed.svg");
  expect(text).toMatch(/!\[Speed.*\]\(speed.svg\)/);
  expect(text).toContain("| subject |  ms |\n| ------- | --: |\n| a       |   1 |");
  expect(text.replaceAll("\n", " ")).toContain(
    "Mind the gap.  Measured on 2 January 2026 with Redlatch 1.2.3, at commit abc: one core, Node 20, Redis 7.",
  );
  expect(text).not.toContain("not reliable");
});

it("only the results say how much a run was disturbed, and the page does not", async () => {
  const paths = await createWorkspace();
  await report(details, paths);
  expect(await readFile(join(paths.results, "usage.md"), "utf8")).toContain(
    "Other programs used 3 % of one core, and 1 of 10 trials were repeated.",
  );
  expect(await readFile(paths.page, "utf8")).not.toContain("Other programs used");
});

it("the prose of a section wraps at 120 columns, but not inside of code", () => {
  const words = "word ".repeat(23).trim();
  const text = renderSection({ ...details, notes: [`${words} \`a b c d\`.`] }, "");
  expect(text).toContain(`\n${words}\n\`a b c d\`.\n`);
});

it("a full run replaces its own section and chart, and nothing else of the page", async () => {
  const paths = await createWorkspace();
  const before = await readFile(paths.page, "utf8");
  expect(await report(details, paths)).toBe(true);
  const after = await readFile(paths.page, "utf8");
  const section = /(?<=pnpm bench: usage -->).*(?=<!-- end of usage)/s;
  expect(after.match(section)?.[0]).toBe(`\n\n${renderSection(details, "charts/usage.svg")}\n\n`);
  expect(after.replace(section, "")).toBe(before.replace(section, ""));
  expect(await readFile(join(dirname(paths.page), "charts/usage.svg"), "utf8")).toContain("Speed");
  await report(details, paths);
  expect(await readFile(paths.page, "utf8")).toBe(after);
});

/** Reports a run of these scenarios, and returns the sections of the page that then name a run, with its commit. */
async function listRunsAfter(paths: Paths, commit: string, scenarios: readonly string[]) {
  for (const scenario of scenarios) await report({ ...details, scenario, commit }, paths);
  const page = await readFile(paths.page, "utf8");
  const runs = page.matchAll(/at commit (\w+):.*?<!-- end of (\S+)/gs);
  return Object.fromEntries([...runs].map(([, named, section]) => [section, named]));
}

it("the page names the run of most sections once, and every other section keeps its own", async () => {
  const paths = await createWorkspace();
  const all = pageScenarios.map(({ name }) => name);
  expect(await listRunsAfter(paths, "first", all)).toEqual({ run: "first" });
  expect(await listRunsAfter(paths, "apart", ["usage"])).toEqual({ run: "first", usage: "apart" });
  const withoutStall = all.filter((name) => name !== "stall");
  expect(await listRunsAfter(paths, "last", withoutStall)).toEqual({ run: "last", stall: "first" });
});

it.each([
  {
    kind: "a quick run",
    run: { ...disturbed, isQuick: true },
    file: "quick/usage.md",
    isDone: true,
  },
  {
    kind: "a run against a commit",
    run: { ...details, hasEarlierCommit: true },
    file: "against/usage.md",
    isDone: true,
  },
  {
    kind: "a run with other sizes",
    run: { ...details, variation: "locks-5-servers-3" },
    file: "locks-5-servers-3/usage.md",
    isDone: true,
  },
  { kind: "a disturbed run", run: disturbed, file: "usage.md", isDone: false },
  {
    kind: "a scenario without a section",
    run: { ...details, scenario: "safety" },
    file: "safety.md",
    isDone: true,
  },
])(
  "$kind writes its details, and leaves the page and its charts alone",
  async ({ run, file, isDone }) => {
    const paths = await createWorkspace();
    const before = await readFile(paths.page, "utf8");
    expect(await report(run, paths)).toBe(isDone);
    expect(await readFile(join(paths.results, file), "utf8")).toContain("Mind the gap.");
    expect(await readFile(paths.page, "utf8")).toBe(before);
    expect(existsSync(join(dirname(paths.page), "charts"))).toBe(false);
  },
);

it("the text of a disturbed run says that its figures are not reliable", () => {
  expect(renderSection(disturbed, "")).toContain("The figures are not reliable");
});

it.each(["", "<!-- generated by pnpm bench: usage -->", "<!-- end of usage -->"])(
  "a page with only “%s” is refused with the markers that it needs",
  (markers) => {
    const page = `<!-- generated by pnpm bench: run --><!-- end of run -->${markers}`;
    expect(() => updateSection(page, "usage", "text")).toThrow("<!-- end of usage -->");
  },
);

it.each([
  [12_345.6, "12,346"],
  [12.345, "12.3"],
  [1.2345, "1.23"],
  [0.01234, "0.012"],
  [7, "7"],
  [Number.NaN, "–"],
])("the figure %d is shown as %s", (value, text) => expect(figure(value)).toBe(text));

it("a measured figure keeps three digits", () => expect(rounded(20_415)).toBe("20,400"));

it("the figure of a single trial keeps two digits, however small it is", () => {
  expect([23.4, 5.04, 0.512, 147].map(coarse)).toEqual(["23", "5.0", "0.51", "150"]);
});

it("a ratio is shown with its sign", () => expect(ratio(1.5)).toBe("1.50x"));

it("a count of one has its noun in the singular", () => {
  expect([1, 5].map((count) => counted(count, "server"))).toEqual(["1 server", "5 servers"]);
});

it("a bar chart draws the bars of all groups to one scale, and escapes its texts", () => {
  const group = (value: number) =>
    ({ title: "a & b", bars: [{ label: "c", value, text: "", kind: "peer" }] }) as const;
  const svg = barChart({ title: "<x>", subtitle: "", groups: [2, 1, Number.NaN].map(group) });
  expect(svg).toContain("a &#38; b");
  expect(svg).toContain("&#60;x&#62;");
  expect(svg.match(/(?<=class="other".*width=")[\d.]+/g)).toEqual(["352.0", "176.0", "0.0"]);
});

it("a chart of shares draws its bars relative to the full value", () => {
  const bars = [{ label: "a", value: 0.5, text: "50 %", kind: "peer" }] as const;
  const svg = barChart({ title: "", subtitle: "", fullValue: 1, groups: [{ title: "", bars }] });
  expect(svg).toContain('width="176.0"');
});
