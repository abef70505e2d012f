import type { Fault } from "./faults/fault.ts";
import { type SimulationOptions, type SimulationResult, simulate } from "./simulate.ts";

/**
 * Searches for a short list of faults that breaks the same promise. Leaves out halves of the faults, then quarters and
 * so on, and finally single ones until each is needed. Resolves with the simulation of the shortest list.
 *
 * @param options - The options that led to `result`. If your section or program has a state, pass a function that
 * returns new options for each simulation.
 * @param result - A simulation with at least one violation.
 * @param limit - The largest number of simulations.
 * @throws Error if the options do not lead to `result` again, because nothing can be said about its faults then.
 */
export async function shrink(
  options: SimulationOptions | (() => SimulationOptions),
  result: SimulationResult,
  limit = 200,
): Promise<SimulationResult> {
  const anew = typeof options === "function" ? options : () => options;
  const [first] = result.violations;
  const [again] = (await simulate({ ...anew(), faults: result.faults })).violations;
  if (again?.message !== first?.message || again?.atMs !== first?.atMs) {
    throw new Error(
      `seed ${result.seed} went another way this time: give a function of options that begins anew with any state of a section or program`,
    );
  }
  const invariant = first?.invariant;
  let smallest = result;
  let left = limit;
  const without = async (from: number, count: number): Promise<boolean> => {
    if (left-- <= 0) return false;
    const faults = smallest.faults.toSpliced(from, count);
    const tried = await simulate({ ...anew(), faults }).catch(() => undefined);
    if (tried?.violations[0]?.invariant !== invariant) return false;
    smallest = tried as SimulationResult;
    return true;
  };
  const removeGroups = async (size: number): Promise<void> => {
    for (let from = 0; from < smallest.faults.length;) {
      const isRemoved = await without(from, size);
      if (!isRemoved) from += size;
    }
  };
  for (let size = Math.ceil(result.faults.length / 2); size > 1; size = Math.floor(size / 2)) {
    await removeGroups(size);
  }
  // Removing one fault can make an earlier one unnecessary, so this repeats until nothing changes.
  let previous: SimulationResult;
  do {
    previous = smallest;
    await removeGroups(1);
  } while (smallest !== previous);
  return smallest;
}

/** Formats a list of faults, one in each line. With these faults, `simulate` gives the same history. */
export const planText = (faults: readonly Fault[]): string =>
  faults.map((fault) => `  ${JSON.stringify(fault)},`).join("\n");
