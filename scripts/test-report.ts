import { existsSync } from "node:fs";
import { inRepository, readJson } from "./repository.mjs";

// `node scripts/test-report.ts quick=0 full=1` adds up the last runs of these tiers, given their exit codes.

/** The part of vitest's JSON report that describes one file. */
interface FileResult {
  readonly name: string;
  readonly status: string;
  readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
}

type Report = Record<"passed" | "failed" | "skipped", string[]>;

/** The path of vitest's JSON report. */
export const reportPath = (tier: string): string => inRepository(`.cache/test-report-${tier}.json`);

/** Returns the names of the tests in a tier's last run. A file that failed outside its tests counts as one failure. */
export function readReport(tier: string): Report {
  const files: FileResult[] = existsSync(reportPath(tier))
    ? readJson(reportPath(tier)).testResults
    : [];
  const report: Report = { passed: [], failed: [], skipped: [] };
  for (const { name, status, assertionResults: tests } of files) {
    for (const test of tests) {
      const hasRun = test.status === "passed" || test.status === "failed";
      report[hasRun ? test.status : "skipped"].push(test.fullName);
    }
    if (status === "failed" && tests.every((test) => test.status !== "failed"))
      report.failed.push(name);
  }
  return report;
}

if (import.meta.main) {
  let [passed, failed] = [0, 0];
  for (const [tier, exitCode] of process.argv.slice(2).map((run) => run.split("="))) {
    const report = readReport(tier!);
    // Vitest's details can be so long that the end of a log shows only the last failures.
    for (const name of report.failed) console.log(`✗ ${name}`);
    passed += report.passed.length;
    // A run can fail although no test did, for example in the build.
    failed += Math.max(report.failed.length, exitCode === "0" ? 0 : 1);
  }
  console.log(`${passed} passed, ${failed} failed`);
}
