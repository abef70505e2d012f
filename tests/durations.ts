import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import type { JsonTestResults } from "vitest/node";

// `pnpm durations` records how long the slow test files took in the last run of each tier.

/** The seconds that each slow file takes, by its path from the root of the repository. */
type Durations = Record<string, number>;

const ROOT = join(import.meta.dirname, "..");
const RECORD = join(ROOT, "tests/durations.json");
const REPORTS = ".cache/test-report-{quick,full,packaging}.json";

/** The order of shorter files hardly matters. */
const SLOW_SECONDS = 10;

export const toRecordedPath = (file: string): string => relative(ROOT, file).replaceAll(sep, "/");

export const readDurations = (): Durations => JSON.parse(readFileSync(RECORD, "utf8"));

/** A file keeps its recorded duration unless all its tests have passed, because a part of it may take any time. */
function recordDurations(reports: readonly string[]): void {
  const durations = readDurations();
  for (const report of reports) {
    const { testResults }: JsonTestResults = JSON.parse(readFileSync(join(ROOT, report), "utf8"));
    for (const { name, status, assertionResults: tests, startTime, endTime } of testResults) {
      if (status === "passed" && tests.every((test) => test.status === "passed")) {
        durations[toRecordedPath(name)] = Math.round((endTime - startTime) / 1_000);
      }
    }
  }
  const slow = Object.entries(durations)
    .filter(([path, seconds]) => seconds >= SLOW_SECONDS && existsSync(join(ROOT, path)))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(RECORD, `${JSON.stringify(Object.fromEntries(slow), null, 2)}\n`);
  console.log(`Recorded ${slow.length} slow files, after reading ${reports.join(", ")}`);
}

if (import.meta.main) {
  const reports = globSync(REPORTS, { cwd: ROOT });
  if (reports.length > 0) {
    recordDurations(reports);
  } else {
    console.error("No tier has run in this clone. Run `.ci/run` first");
    process.exitCode = 1;
  }
}
