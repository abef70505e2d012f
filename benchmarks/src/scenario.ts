import type { Trials } from "./measure/rounds.ts";
import type { Sizes } from "./sizes.ts";
import type { Subject } from "./subject.ts";

export interface Table {
  readonly title: string;
  readonly columns: readonly string[];
  /** The first cell is the name of the row. */
  readonly rows: readonly (readonly string[])[];
}

export interface Bar {
  readonly label: string;
  readonly value: number;
  readonly text: string;
  readonly kind: Subject["kind"];
}

export interface Chart {
  readonly title: string;
  readonly subtitle: string;
  /** The value of a bar of full length. By default that is the largest value. */
  readonly fullValue?: number;
  /** All groups have the same scale. */
  readonly groups: readonly { readonly title: string; readonly bars: readonly Bar[] }[];
}

export interface Findings {
  readonly tables: readonly Table[];
  readonly chart?: Chart;
  /** How the scenario was measured, and what readers have to know. */
  readonly notes: readonly string[];
  /** The results of the single trials. They are only written to the details. */
  readonly trials?: unknown;
}

export interface Bench {
  readonly sizes: Sizes;
  readonly trials: Trials;
  /** Prints the progress. */
  say(line: string): void;
}

export interface Scenario {
  /** The name of its files and of its markers in the page, which `--only` searches. */
  readonly name: string;
  readonly title: string;
  /** Returns the approximate duration on two cores, without repeated trials. */
  secondsFor(sizes: Sizes): number;
  run(bench: Bench): Promise<Findings>;
}
