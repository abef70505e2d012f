import { existsSync } from "node:fs";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** These files mostly wait, but for so long that they would run alone at the end if they started in their turn. */
const FIRST = [
  "packages/redis-semaphore/test/scenarios.test.ts",
  "packages/cli/test/kill-before-expiry.slow.test.ts",
];

/** The files that keep a core busy for a long time, longest first. Most others wait for servers much of the time. */
const BUSY = [
  "tests/install/test/packaging/workspace-commands.test.ts",
  "tests/core-tests/test/mutations/mutations.test.ts",
  "tests/install/test/packaging/nestjs-projects.test.ts",
  "tests/install/test/packaging/newest-clients.test.ts",
  "tests/install/test/install.test.ts",
  "tests/install/test/demo.test.ts",
  "tests/core-tests/test/simulation/more-seeds.test.ts",
  "tests/core-tests/test/workloads.test.ts",
  "tests/core-tests/test/released-version/command-line.test.ts",
  "tests/core-tests/test/real-servers/kinds/every-setup.test.ts",
  "tests/core-tests/test/released-version/shared-locks.test.ts",
  "tests/install/test/aliases.test.ts",
  "tests/install/test/documented-commands.test.ts",
  "tests/core-tests/test/differential/memory-node.test.ts",
  "tests/core-tests/test/memory/waiting/fairness.slow.test.ts",
  "tests/core-tests/test/simulation/reporting.test.ts",
  "tests/core-tests/test/released-version/rolling-deployment.test.ts",
  "tests/core-tests/test/simulation/elections.test.ts",
  "tests/core-tests/test/simulation/fencing-search.test.ts",
  "tests/core-tests/test/simulation/runner.test.ts",
  "tests/core-tests/test/lua-54/lua-54.test.ts",
  "packages/core/test/options.property.slow.test.ts",
  "tests/core-tests/test/memory/waiting/line.slow.test.ts",
  "tests/core-tests/test/memory/nodes/outage-recovery.slow.test.ts",
  "tests/core-tests/test/memory/quorum/repair-after-restarts.slow.test.ts",
  "tests/core-tests/test/memory/semaphore/permit-fairness.slow.test.ts",
  "tests/core-tests/test/simulation/shared-locks.test.ts",
  "tests/core-tests/test/simulation/once.test.ts",
  "tests/core-tests/test/simulation/counter-search.test.ts",
  "tests/core-tests/test/simulation/determinism.test.ts",
];

/** The last busy file starts after this share of the others, so that no run ends with a single file. */
const SPREAD_SHARE = 0.85;

/**
 * Spreads the busy files over the run. Vitest would run one project after the other, so that the cores are overloaded
 * during some projects, and idle during others.
 */
export class SpreadingSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    checkListedFilesExist();
    const first = findFiles(files, FIRST);
    const rest = files.filter((file) => !first.includes(file));
    // Vitest ends a shared worker if the next file cannot use it, so the files that share workers stay together.
    const isolated = rest.filter(({ project }) => project.config.isolate);
    const sharing = rest.filter(({ project }) => !project.config.isolate);
    return [...first, ...(await this.#spread(isolated)), ...(await this.#spread(sharing))];
  }

  async #spread(files: TestSpecification[]): Promise<TestSpecification[]> {
    const busy = findFiles(files, BUSY);
    const order = await super.sort(files.filter((file) => !busy.includes(file)));
    const lastPlace = order.length * SPREAD_SHARE;
    for (const [index, file] of busy.entries()) {
      // The gaps shrink as the files get shorter.
      const share = (index / busy.length) ** 0.75;
      order.splice(index + Math.round(share * lastPlace), 0, file);
    }
    return order;
  }
}

function findFiles(files: TestSpecification[], paths: string[]): TestSpecification[] {
  return paths.flatMap((path) => files.filter(({ moduleId }) => moduleId.endsWith(path)));
}

function checkListedFilesExist(): void {
  const missing = [...FIRST, ...BUSY].filter(
    (path) => !existsSync(new URL(`../${path}`, import.meta.url)),
  );
  if (missing.length > 0) {
    throw new Error(
      `Update the lists in tests/sequencer.ts. These files do not exist: ${missing.join(", ")}`,
    );
  }
}
