import * as fc from "fast-check";

/** The seed of all properties. The nightly workflow sets another one each time. */
const seed = Number(process.env["SEED"] || 1);

export const check = <Values extends unknown[]>(
  property: fc.Property<Values>,
  runs = 1_000,
): Promise<void> => fc.assert(property, { seed, numRuns: runs });

/** What can be written as text. */
export function isShowable(value: unknown): boolean {
  try {
    String(value);
    return true;
  } catch {
    return false;
  }
}
