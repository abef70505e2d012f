import { Failure, main, run } from "./command.ts";
import { ensurePrograms } from "./programs.ts";
import { root } from "./repository.mjs";

// `pnpm records` renews the files with which the tests compare the code.

const RECORDS = {
  "API report": ["api-report"],
  workloads: ["workloads", "--write"],
  "table of costs": ["costs", "--write"],
  // The unchanged core still has to pass the seeds that are recorded.
  "seeds of the mutations": ["mutations", "--write", "--no-baseline"],
};

await main(async () => {
  ensurePrograms(["redis-server"]);
  for (const [record, script] of Object.entries(RECORDS)) {
    console.log(`\n── ${record}`);
    const code = await run("pnpm", ["--silent", "run", ...script], { cwd: root });
    if (code !== 0)
      throw new Failure(`\n✗ "pnpm ${script.join(" ")}" failed with exit code ${code}`);
  }
  console.log(
    '\n✓ The records are up to date. Read "git diff", and say in the commit why they have changed.',
  );
  return 0;
});
