import type { TrialCounts } from "../measure/rounds.ts";
import type { Findings } from "../scenario.ts";
import type { RunRecord } from "./machine.ts";

/** Everything that is known about one run of a scenario. */
export interface Details extends RunRecord, Findings {
  readonly scenario: string;
  readonly title: string;
  readonly seconds: number;
  readonly isQuick: boolean;
  /** Whether an earlier commit was measured, too. */
  readonly hasEarlierCommit: boolean;
  /** The name of the variation, if options have changed what the scenario measures. */
  readonly variation?: string | undefined;
  readonly counts: TrialCounts;
  /** How much of one core other programs used, on average. */
  readonly otherPrograms: number;
}
