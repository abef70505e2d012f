import { readFile, writeFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { wholeNumber } from "../simulation/arguments.ts";
import { Sources } from "./build.ts";
import { type Finding, MOST_SEEDS, startCheck } from "./check.ts";
import type { Mutation } from "./mutation.ts";
import { MUTATIONS } from "./mutations.ts";
import { renderTable, seedsIn, TABLE } from "./table.ts";

const USAGE = `pnpm mutations [options]: switches off the core's rules, one at a time, and looks for violations

  --write        write ${TABLE}
  --fresh        search for the first seeds again, instead of using the recorded ones
  --seeds N      give up after N seeds (default ${MOST_SEEDS})
  --only WORDS   only mutations whose name contains one of these texts, separated by commas
  --no-baseline  do not simulate the unchanged core`;

/** The options of the command line. */
interface Wish {
  readonly help: boolean;
  readonly writes: boolean;
  readonly isFresh: boolean;
  readonly seeds: number;
  readonly mutations: readonly Mutation[];
  readonly baseline: boolean;
}

/**
 * Reads the command line. @throws TypeError for wrong options, so that a run never checks something else than was
 * asked.
 */
function parseCommandLine(args: readonly string[]): Wish {
  const { values } = parseArgs({
    // `pnpm mutations -- --fresh` passes the dashes, too.
    args: args.filter((arg) => arg !== "--"),
    options: {
      write: { type: "boolean", default: false },
      fresh: { type: "boolean", default: false },
      seeds: { type: "string" },
      only: { type: "string" },
      "no-baseline": { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  const { only } = values;
  if (values.write && only !== undefined) {
    throw new TypeError("--write writes the whole table: it cannot be given with --only");
  }
  const mutations = MUTATIONS.filter(
    ({ name }) => only?.split(",").some((words) => name.includes(words)) ?? true,
  );
  if (mutations.length === 0) throw new TypeError(`no mutation has "${only}" in its name`);
  return {
    help: values.help,
    writes: values.write,
    isFresh: values.fresh,
    seeds: wholeNumber("--seeds", values.seeds, 1) ?? MOST_SEEDS,
    mutations,
    baseline: !values["no-baseline"],
  };
}

/**
 * Runs `pnpm mutations`. Returns the exit code: 1 if a mutation survives, 2 for wrong options. `root` is the folder of
 * the repository, ending with a slash.
 */
export async function main(root: URL, args: readonly string[]): Promise<number> {
  let wish: Wish;
  try {
    wish = parseCommandLine(args);
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }
  if (wish.help) {
    console.log(USAGE);
    return 0;
  }
  const { seeds } = wish;
  const startedMs = performance.now();
  const table = new URL(TABLE, root);
  const recorded = await readFile(table, "utf8").catch(() => "");
  const check = await startCheck(
    new Sources(new URL("packages/", root)),
    wish.mutations,
    wish.isFresh ? new Map() : seedsIn(recorded),
    seeds,
  );
  try {
    const findings = await Promise.all(
      check.findings.map(async (promise) => {
        const finding = await promise;
        console.log(describeFinding(finding));
        return finding;
      }),
    );
    let ok = findings.every(({ kill, falseAlarm }) => kill && !falseAlarm);
    if (wish.baseline) {
      const { kill, acquisitions } = await check.baseline(seeds);
      const failed = kill && `violates ${kill.invariant} with seed ${kill.seed}: ${kill.message}`;
      const passed = `passes ${seeds} seeds, ${acquisitions} acquisitions`;
      console.log(`the unchanged core ${failed ?? passed}`);
      ok &&= !kill;
    }
    console.log(`${((performance.now() - startedMs) / 1_000).toFixed(0)} s`);
    if (wish.writes) await writeFile(table, renderTable(findings));
    return ok ? 0 : 1;
  } finally {
    await check.end();
  }
}

function describeFinding({ mutation: { name }, kill, seeds, falseAlarm }: Finding): string {
  const death =
    kill && `dies with seed ${kill.seed} (${seeds} tried), ${kill.invariant}: ${kill.message}`;
  const alarm =
    falseAlarm &&
    `\n  ✗ the unchanged core violates with seed ${falseAlarm.seed}, ${falseAlarm.invariant}: ${falseAlarm.message}`;
  return `${kill ? "✓" : "✗"} without ${name}: ${death ?? `SURVIVES ${seeds} seeds`}${alarm ?? ""}`;
}
