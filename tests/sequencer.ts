import { BaseSequencer, type TestSpecification } from "vitest/node";

/** The files that keep a core busy for a long time, longest first. Most others wait for servers much of the time. */
const BUSY = [
  "mutations/mutations",
  "install/test/documented-commands",
  "install/test/install",
  "install/test/demo",
  "released-version/command-line",
  "kinds/every-setup",
  "released-version/shared-locks",
  "simulation/more-seeds",
  "install/test/aliases",
  "differential/memory-node",
  "memory/fairness",
  "simulation/reporting",
  "released-version/rolling-deployment",
  "simulation/elections",
  "simulation/fencing-search",
  "simulation/runner",
  "lua-54/lua-54",
  "core/test/options.property",
  "memory/line",
  "memory/after-an-outage",
  "memory/rolling-restart",
  "memory/permit-turns",
  "simulation/shared-locks",
  "simulation/once",
  "simulation/counter-search",
  "simulation/determinism",
];

/** The last busy file starts after this share of the others, so that no run ends with a single file. */
const SPREAD_SHARE = 0.85;

/**
 * Spreads the busy files over the run. Vitest would run one project after the other, so that the cores are overloaded
 * during some projects, and idle during others.
 */
export class SpreadingSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const busy = BUSY.flatMap((name) =>
      files.filter(({ moduleId }) => moduleId.endsWith(`/${name}.test.ts`)),
    );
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
