import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { watchOtherPrograms } from "./measure/other-programs.ts";
import { Trials } from "./measure/rounds.ts";
import { sum } from "./measure/statistics.ts";
import type { Details } from "./report/details.ts";
import { startRecord } from "./report/machine.ts";
import { findObstacle, updatePage } from "./report/page.ts";
import { writeDetails } from "./report/write-details.ts";
import type { Scenario } from "./scenario.ts";
import { otherScenarios, pageScenarios } from "./scenarios/index.ts";
import { scaleLeases } from "./scenarios/scale-leases.ts";
import { full, quick, type Sizes } from "./sizes.ts";
import { earlier } from "./subjects/index.ts";
import { parseVariation, type Variation } from "./variation.ts";

const scenarios = [...pageScenarios, ...otherScenarios];

const listNames = (list: readonly Scenario[]): string => list.map(({ name }) => name).join(", ");

const USAGE = `pnpm bench [options]: measures Redlatch and other libraries on real servers,
and updates docs/why/comparison.md

  --quick         a run of a few seconds for each scenario. The figures are not reliable, and the page is not changed
  --only WORDS    only scenarios whose name contains one of the words, e.g. --only usage,faults
  --skip WORDS    leaves such scenarios out, e.g. --skip contention
  --help          print this text

With --only scale-leases, these options change what is measured, and the page is not changed:

  --locks N          the number of held locks
  --servers N        the number of servers
  --libraries WORDS  only libraries whose name contains one of the words, e.g. --libraries "Redlatch,redlock 5"

With AGAINST=<commit> in the environment, Redlatch at that commit is measured, too, and the page is not changed.

scenarios of the page: ${listNames(pageScenarios)}
only with --only: ${listNames(otherScenarios)}
details: benchmarks/results/<scenario>.md and .json, or in a folder there if the options rule out the page`;

/** Where a run writes. */
export interface Paths {
  readonly results: string;
  readonly page: string;
}

const PATHS: Paths = {
  results: fileURLToPath(new URL("../results", import.meta.url)),
  page: fileURLToPath(new URL("../../docs/why/comparison.md", import.meta.url)),
};
const WRONG_USAGE = 2;

/** Runs what the command line requests. Returns the exit code. */
export async function main(args: readonly string[], paths: Paths = PATHS): Promise<number> {
  let values: ReturnType<typeof parseArguments>;
  let variation: Variation | undefined;
  try {
    values = parseArguments(args);
    variation = parseVariation(values, values.quick ? quick : full);
  } catch (error) {
    return refuse((error as Error).message);
  }
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const stranger = [...splitWords(values.only), ...splitWords(values.skip)].find(
    (word) => !scenarios.some(({ name }) => name.includes(word)),
  );
  if (stranger !== undefined) return refuse(`no scenario's name contains ${stranger}`);
  const chosen = chosenBy(values.only, values.skip);
  if (chosen.length === 0) return refuse("nothing is left to run");
  if (variation && chosen.some((scenario) => scenario !== scaleLeases))
    return refuse("--locks, --servers and --libraries need --only scale-leases");
  const sizes = variation?.sizes ?? (values.quick ? quick : full);
  const kind: RunKind = { isQuick: values.quick, variation: variation?.name };
  console.log(describePlan(chosen, sizes));
  // The results of each scenario are written when it is done, so an interrupted run keeps them.
  const failed: string[] = [];
  for (const [index, scenario] of chosen.entries()) {
    console.log(`${index + 1} of ${chosen.length}, ${scenario.name}: ${scenario.title}`);
    try {
      if (!(await report(await measure(scenario, sizes, kind), paths))) failed.push(scenario.name);
    } catch (error) {
      failed.push(scenario.name);
      console.error(`${scenario.name} failed, and its old results were kept:`, error);
    }
  }
  if (failed.length === 0) return 0;
  console.error(
    `These scenarios failed or were disturbed: ${failed.join(",")}. Repeat them with --only.`,
  );
  return 1;
}

const parseArguments = (args: readonly string[]) =>
  parseArgs({
    // `pnpm bench -- --quick` passes the dashes, too.
    args: args.filter((arg) => arg !== "--"),
    options: {
      quick: { type: "boolean", default: false },
      only: { type: "string" },
      skip: { type: "string" },
      locks: { type: "string" },
      servers: { type: "string" },
      libraries: { type: "string" },
      help: { type: "boolean" },
    },
  }).values;

function refuse(fault: string): number {
  console.error(`${fault}\n\n${USAGE}`);
  return WRONG_USAGE;
}

const splitWords = (list: string | undefined): readonly string[] =>
  list?.split(/[\s,]+/).filter(Boolean) ?? [];

function chosenBy(only: string | undefined, skip: string | undefined): readonly Scenario[] {
  const has = (list: string | undefined, { name }: Scenario): boolean =>
    splitWords(list).some((word) => name.includes(word));
  const wanted =
    only === undefined ? pageScenarios : scenarios.filter((scenario) => has(only, scenario));
  return wanted.filter((scenario) => !has(skip, scenario));
}

function describePlan(chosen: readonly Scenario[], sizes: Sizes): string {
  const all = chosen.map((scenario) => ({
    name: scenario.name,
    seconds: scenario.secondsFor(sizes),
  }));
  const each = all.map(({ name, seconds }) => `${name} ${seconds.toFixed(0)} s`).join(", ");
  return `about ${duration(sum(all.map(({ seconds }) => seconds)))} on two cores: ${each}`;
}

const duration = (seconds: number): string =>
  seconds < 120 ? `${seconds.toFixed(0)} s` : `${(seconds / 60).toFixed(0)} minutes`;

type RunKind = Pick<Details, "isQuick" | "variation">;

async function measure(scenario: Scenario, sizes: Sizes, kind: RunKind): Promise<Details> {
  const record = startRecord();
  const readOtherPrograms = watchOtherPrograms();
  const startMs = performance.now();
  const trials = new Trials(sizes.repeatShare);
  const findings = await scenario.run({ sizes, trials, say: (line) => console.log(`  ${line}`) });
  return {
    scenario: scenario.name,
    title: scenario.title,
    ...record,
    seconds: (performance.now() - startMs) / 1_000,
    ...kind,
    hasEarlierCommit: earlier.length > 0,
    counts: trials.counts,
    otherPrograms: readOtherPrograms(),
    ...findings,
  };
}

/** Writes the details, and the page if they are fit for it. Returns false if the scenario has to be run again. */
export async function report(details: Details, paths: Paths): Promise<boolean> {
  const { scenario, seconds, isQuick, hasEarlierCommit, variation = "", counts } = details;
  const folder = isQuick ? "quick" : hasEarlierCommit ? "against" : "";
  const path = await writeDetails(join(paths.results, folder, variation), details);
  console.log(`  took ${seconds.toFixed(0)} s, details in ${relative(process.cwd(), path)}`);
  if (pageScenarios.some(({ name }) => name === scenario)) {
    const obstacle = findObstacle(details);
    if (obstacle === undefined) await updatePage(paths.page, details);
    console.log(obstacle ? `  the page was not changed: ${obstacle}` : "  the page was updated");
  }
  return isQuick || counts.unreliable === 0;
}
