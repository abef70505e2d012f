import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/** What a run stores for the next one. */
export interface RunState {
  /** All seeds before this one were simulated. */
  readonly next: number;
  /** Seeds with violations, and the first violation of each. */
  readonly failing: readonly { readonly seed: number; readonly violation: string }[];
}

/** @throws Error if the file exists but cannot be read. Starting again would lose the failing seeds in it. */
export function readState(file: string): RunState {
  let text: string;
  try {
    text = readFileSync(file, "utf8");
  } catch (error) {
    if ((error as { code?: unknown }).code === "ENOENT") return { next: 0, failing: [] };
    throw error;
  }
  try {
    const state = JSON.parse(text) as RunState;
    if (Number.isSafeInteger(state.next) && Array.isArray(state.failing)) return state;
  } catch {
    // The error is thrown below.
  }
  throw new Error(
    `${file} does not contain the progress of the last run: remove it, or choose another file`,
  );
}

export function writeState(file: string, state: RunState): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(state, null, 2)}\n`);
}
