import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readSection } from "../src/report/sections.ts";

// `pnpm bench` writes the comparison. The README's figures are copied from there by hand.

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const comparison = read("docs/why/comparison.md");
const [figures] = /^## Figures$.*?^## /ms.exec(read("README.md"))!;

/** Returns the cells of all tables in a text, including their headers. */
const parseRows = (text: string): string[][] =>
  (text.match(/(?<=^\| )[^-].*(?= \|$)/gm) ?? []).map((row) =>
    row.split("|").map((cell) => cell.trim()),
  );

/** Returns a column of the first table in a text, for the README's three libraries. */
function readColumn(text: string, column: string, redlatchRow = "Redlatch"): string[] {
  const [header, ...rows] = parseRows(text);
  expect(header).toContain(column);
  return [redlatchRow, "redlock 5", "redis-semaphore"].map(
    (library) => rows.find(([name]) => name!.startsWith(library))![header!.indexOf(column)]!,
  );
}

it("each figure in the README is the one that the comparison has", () => {
  const measured = (scenario: string, column: string) =>
    readColumn(readSection(comparison, scenario), column);
  const [, concurrentLocks] = readSection(comparison, "usage").split("**Concurrency of 64");
  const rows = parseRows(figures).filter(([label]) => !label!.startsWith("**"));

  expect(Object.fromEntries(rows.map(([label, ...cells]) => [label, cells]))).toEqual({
    case: ["Redlatch", "redlock 5", "redis-semaphore"],
    "16 tasks want one lock: calls that time out after 2 s": measured("contention", "timeouts"),
    "Time from a release until the waiting process has the lock": measured(
      "hand-over",
      "1 server, median",
    ).map((ms) => `${Number(Number(ms).toPrecision(3))} ms`),
    "The server stalls for 3 s: held locks lost, out of 1,000": measured("stall", "lost locks"),
    "3 of 5 servers hang, TTL of 120 s: the call fails after": measured(
      "faults",
      "first call, 3 hang",
    ).map((outcome) => outcome.replace("refused after ", "").replace("no answer in", "over")),
    "16 tasks want one lock: median wait": measured("contention", "median wait, ms").map(
      (ms) => `${ms} ms`,
    ),
    "Uncontended locks per second, at a concurrency of 64": readColumn(
      concurrentLocks!,
      "1 server, 1 ms round trip",
      "Redlatch, with options",
    ),
    "Holding 10,000 locks: heap memory": measured("scale-leases", "heap, MB").map(
      (mb) => `${mb} MB`,
    ),
    "Holding 10,000 locks: share of a CPU core": measured("scale-leases", "share of a core"),
    "Bundle size, gzipped": measured("bundle", "minified and gzipped").map(
      (kb) => `${Math.round(Number(kb))} kB`,
    ),
  });
});

it("the README names the version of Redlatch that the comparison measured", () => {
  const findVersions = (text: string) => new Set(text.match(/(?<=Redlatch\s)\d+\.\d+\.\d+/g));
  expect(findVersions(figures)).toEqual(findVersions(comparison));
  expect(findVersions(figures).size).toBeGreaterThan(0);
});
