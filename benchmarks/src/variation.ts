import type { Sizes } from "./sizes.ts";
import { extendingLibraries } from "./subjects/index.ts";

/** The options that change what `scale-leases` measures, as the command line has them. */
interface VariationOptions {
  readonly locks?: string | undefined;
  readonly servers?: string | undefined;
  readonly libraries?: string | undefined;
}

/** A run of `scale-leases` with other sizes than the page has. */
export interface Variation {
  /** The name of its folder in the results. */
  readonly name: string;
  readonly sizes: Sizes;
}

/**
 * Returns undefined if none of the options is given.
 *
 * @throws If an option has a wrong value.
 */
export function parseVariation(options: VariationOptions, usual: Sizes): Variation | undefined {
  const { locks, servers, libraries } = options;
  if ((locks ?? servers ?? libraries) === undefined) return undefined;
  const scaleLeases = {
    ...usual.scaleLeases,
    ...(locks !== undefined && { locks: parseCount("--locks", locks) }),
    ...(servers !== undefined && { servers: parseCount("--servers", servers) }),
    ...(libraries !== undefined && { libraries: parseLibraries(libraries) }),
  };
  return {
    name: `locks-${scaleLeases.locks}-servers-${scaleLeases.servers}`,
    sizes: { ...usual, scaleLeases },
  };
}

function parseCount(option: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text))
    throw new Error(`${option} must be a whole number above 0, but is "${text}"`);
  return Number(text);
}

function parseLibraries(list: string): readonly string[] {
  // Names contain spaces, so only commas separate the words.
  const words = list.split(",").map((word) => word.trim());
  const names = extendingLibraries.map(({ name }) => name);
  const stranger = words.find((word) => word === "" || !names.some((name) => name.includes(word)));
  if (stranger !== undefined)
    throw new Error(`--libraries has "${stranger}", which names none of ${names.join(", ")}`);
  return words;
}
