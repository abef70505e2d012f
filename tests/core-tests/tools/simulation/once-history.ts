import type * as core from "@redlatch/core";

export type Build = Pick<typeof core, "Redlock" | "once" | "forget">;

/** A call. One that has failed or crashed never ends, because it may still take effect. */
export interface Call {
  readonly startMs: number;
  endMs: number;
  /** For `forget`: the value that it forgets. */
  readonly forgets: number | "any" | undefined;
  /** For `once`: the value that it got. */
  value?: number;
}

/** A run of the work that has returned. Its value is its index in the list of runs. */
export interface Run {
  readonly startMs: number;
  readonly endMs: number;
  readonly keepMs: number;
}

export interface Violation {
  readonly invariant: string;
  readonly message: string;
}

export interface Result {
  readonly acquisitions: number;
  readonly calls: readonly Call[];
  /** How many commands were sent. */
  readonly events: number;
  readonly faults: readonly string[];
  readonly violations: readonly Violation[];
}

/**
 * A value is replaced only after its `keepMs` or a `forget` that applies to it, and is never given out after such a
 * `forget` has ended. A `forget` also applies to work that is still running.
 */
export function checkResults(calls: readonly Call[], runs: readonly Run[]): readonly Violation[] {
  const answered = calls.filter((call): call is Call & { value: number } => "value" in call);
  const messages = answered.flatMap((call) => {
    const { value } = call;
    const run = runs[value] as Run;
    const forgetters = calls.filter(({ forgets }) => forgets === "any" || forgets === value);
    const mayBeGoneBefore = (other: Call): boolean =>
      run.endMs + run.keepMs <= other.endMs ||
      forgetters.some(({ startMs, endMs }) => startMs <= other.endMs && endMs >= call.startMs);
    const other = answered.find((each) => each.value > value && !mayBeGoneBefore(each));
    if (other) return `callers got the values ${value} and ${other.value}`;
    const isBack = forgetters.some(
      ({ startMs, endMs }) => startMs > run.startMs && endMs <= call.startMs,
    );
    return isBack ? `the forgotten value ${value} came back` : [];
  });
  return messages.map((message) => ({ invariant: "result", message }));
}
