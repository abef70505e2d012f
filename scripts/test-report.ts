import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { inRepository, readJson } from "./repository.mjs";

// `node scripts/test-report.ts quick=0 full=1` adds up the last runs of these tiers, given their exit codes.

/** The path of vitest's JSON report. */
export const reportPath = (tier) => inRepository(`.cache/test-report-${tier}.json`);

/** Returns the names of the tests in a tier's last run. A file that failed outside its tests counts as one failure. */
export function readReport(tier) {
  const files = existsSync(reportPath(tier)) ? readJson(reportPath(tier)).testResults : [];
  const report = { passed: [], failed: [], skipped: [] };
  for (const { name, status, assertionResults: tests } of files) {
    for (const test of tests) (report[test.status] ?? report.skipped).push(test.fullName);
    if (status === "failed" && tests.every((test) => test.status !== "failed"))
      report.failed.push(name);
  }
  return report;
}

if (process.argv[1] && import.meta.url === pathToFileURL(resolve(process.argv[1])).href) {
  let [passed, failed] = [0, 0];
  for (const [tier, exitCode] of process.argv.slice(2).map((run) => run.split("="))) {
    const report = readReport(tier);
    // Vitest's details can be so long that the end of a log shows only the last failures.
    for (const name of report.failed) console.log(`✗ ${name}`);
    passed += report.passed.length;
    // A run can fail although no test did, for example in the build.
    failed += Math.max(report.failed.length, exitCode === "0" ? 0 : 1);
  }
  console.log(`${passed} passed, ${failed} failed`);
}
