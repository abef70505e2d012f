import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { main } from "../src/main.ts";
import type { Details } from "../src/report/details.ts";
import { updatePage } from "../src/report/page.ts";
import { otherScenarios, pageScenarios } from "../src/scenarios/index.ts";
import { createWorkspace } from "./workspace.ts";

/** Runs a scenario on real servers, and checks that it fills its tables but leaves the page alone. */
async function runQuickly(name: string): Promise<{ details: Details; page: string }> {
  const paths = await createWorkspace();
  const before = await readFile(paths.page, "utf8");
  expect(await main(["--quick", "--only", name], paths)).toBe(0);
  expect(await readFile(paths.page, "utf8")).toBe(before);
  const path = join(paths.results, "quick", name);
  expect(await readFile(`${path}.md`, "utf8")).not.toMatch(
    /NaN|undefined|\b(?<![.,])1 (nodes|servers|rounds|tasks)/,
  );
  const details: Details = JSON.parse(await readFile(`${path}.json`, "utf8"));
  expect(details.tables).not.toEqual([]);
  for (const { title, columns, rows } of details.tables) {
    expect(rows, title).not.toEqual([]);
    for (const row of rows) expect(row, title).toHaveLength(columns.length);
  }
  return { details, page: paths.page };
}

/** What the figures of a scenario must show on any machine. */
const expectations: Record<string, (details: Details) => void> = {
  "hand-over": ({ tables: [loopback, distant] }) => {
    expect(loopback?.title).toMatch(/loopback$/);
    expect(distant?.title).toMatch(/2 ms round trip$/);
    // The reply that grants the lock is delayed, by a timer that can fire up to 1 ms early.
    for (const [name, medianMs] of distant!.rows)
      expect(Number(medianMs), name).toBeGreaterThanOrEqual(1);
  },
  "scale-leases": ({ tables, trials }) => {
    expect(tables.map(({ title }) => title)).toEqual([
      "10 held locks, acquired in one burst, 1 server",
      "10 held locks, acquired evenly, 1 server",
    ]);
    const all = trials as { pattern: string; spreadMs: number; acquiredAfterMs: number }[];
    for (const { pattern, spreadMs, acquiredAfterMs } of all) {
      expect(spreadMs > 0).toBe(pattern === "evenly");
      expect(acquiredAfterMs).toBeGreaterThan(0.8 * spreadMs);
    }
  },
};

it.each(pageScenarios)(
  "a quick run of $name gives details that fill its section of the page",
  async ({ name }) => {
    const { details, page } = await runQuickly(name);
    for (const { rows } of details.tables) {
      expect(rows[0]?.[0]).toBe("Redlatch");
      // The others may fail, which is a result.
      expect(rows[0]?.join()).not.toMatch(/–|failed/);
    }
    expectations[name]?.(details);
    await updatePage(page, details);
    const [, section = ""] = (await readFile(page, "utf8")).split(`pnpm bench: ${name} -->`);
    expect(section.split("<!--")[0]).toMatch(/with `--quick`.*\| Redlatch .*Measured on/s);
    if (!details.chart) return;
    const chart = await readFile(join(dirname(page), "charts", `${name}.svg`), "utf8");
    expect(chart).toContain('class="redlatch"');
    expect(chart).not.toMatch(/NaN|undefined/);
  },
);

it("options choose the number of held locks, the servers and the libraries", async () => {
  const paths = await createWorkspace();
  const options = ["--locks", "7", "--servers", "3", "--libraries", "on node-redis,redlock 5"];
  expect(await main(["--quick", "--only", "scale-leases", ...options], paths)).toBe(0);
  const path = join(paths.results, "quick/locks-7-servers-3/scale-leases.json");
  const { tables }: Details = JSON.parse(await readFile(path, "utf8"));
  expect(tables).toHaveLength(2);
  for (const { title, columns, rows } of tables) {
    expect(title).toMatch(/^7 held locks, .*, 3 servers$/);
    expect(rows.map(([name]) => name)).toEqual(["Redlatch on node-redis", "redlock 5.0.0-beta.2"]);
    expect(rows[1]?.[columns.indexOf("relative CPU time")]).toBe("1.00x");
  }
});

it.each(otherScenarios)("a quick run of $name fills its tables", async ({ name }) => {
  await runQuickly(name);
});
