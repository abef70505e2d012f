import { parseArgs } from "node:util";
import { findFailures, summarize } from "./report.ts";
import { runChaos } from "./run-chaos.ts";
import { chosenSeed } from "./seed.ts";

const USAGE = `pnpm chaos [options]: client processes compete on real servers while faults happen

  --minutes M    how long (default 1). Each minute has the next seed
  --seed N       the first seed (or SEED=N). The same seed gives the same plan of faults
  --lost-data    the only server restarts without its data, instead of the usual faults on five servers
  --heartbeats   each client also holds over 500 further locks, so that it extends its leases together
  --no-restart-guard
                 the clients set restartGuard: false. With --lost-data, expect overlaps`;

const RUN_SECONDS = 60;

/** Runs what the command line requests. Returns the exit code. */
export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    // `pnpm chaos -- --minutes 5` passes the dashes, too.
    args: args.filter((arg) => arg !== "--"),
    options: {
      minutes: { type: "string" },
      seed: { type: "string" },
      "lost-data": { type: "boolean" },
      heartbeats: { type: "boolean" },
      "no-restart-guard": { type: "boolean" },
      help: { type: "boolean" },
    },
  });
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const minutes = Number(values.minutes ?? 1);
  if (!(minutes > 0)) throw new Error(`--minutes must be above 0, got ${values.minutes}`);
  const first = chosenSeed(values.seed);
  const scenario = values["lost-data"] ? "lost-data" : "faults";
  const restartGuard = values["no-restart-guard"] ? false : undefined;
  const { heartbeats } = values;
  let failed = 0;
  for (let leftS = minutes * 60, seed = first; leftS >= 1; leftS -= RUN_SECONDS, seed++) {
    const seconds = Math.min(leftS, RUN_SECONDS);
    const report = await runChaos({ seed, seconds, scenario, restartGuard, heartbeats });
    const failures = findFailures(report);
    console.log([summarize(report), ...failures.map((failure) => `✗ ${failure}`), ""].join("\n"));
    if (failures.length > 0) failed++;
  }
  return failed > 0 ? 1 : 0;
}
