import type { SharedLockSimulationOptions, SimulationOptions } from "@redlatch/testing/simulator";
import type { World } from "../simulation/worlds.ts";
import { filledIn, toPattern } from "./anchor.ts";
import type { Definition } from "./definitions.ts";

/** A rule of the algorithm, and a change of the source that switches it off. */
export interface Mutation {
  /** What is switched off. Completes the sentence "dies without …". */
  readonly name: string;
  /** The invariants that depend on the rule. One of them has to be violated. */
  readonly violates: readonly string[];
  /** Which simulation shows the rule. By default the one of locks. */
  readonly world?: World | "server-check";
  /** For a rule that few seeds reach: what makes its case frequent. */
  readonly conditions?: Partial<SimulationOptions | SharedLockSimulationOptions>;
  /** The function, constant or method (`Class.method`) that is changed, or the path of a Lua file. */
  readonly where: string;
  /**
   * Code that occurs there exactly once. White space does not matter, and `$name` matches any name, so that the anchor
   * still matches after a renaming.
   */
  readonly anchor: string;
  /** The new code. `$name` stands for what it matched in the anchor. */
  readonly replacement: string;
}

export type Package = "core" | "connection";

/** The package whose source a mutation changes. */
export const findPackage = ({ world }: Mutation): Package =>
  world === "server-check" ? "connection" : "core";

/** The source of a package. */
export interface PackageSource {
  /** The texts of the files, by their paths in its folder `src`. */
  readonly files: ReadonlyMap<string, string>;
  readonly definitions: readonly Definition[];
}

/** A file with another text. */
export interface ChangedFile {
  readonly file: string;
  readonly text: string;
}

/**
 * Switches off a rule. Returns the file that has changed.
 *
 * @throws Error if the anchor does not occur exactly once. The code has changed then, and the mutation has to follow.
 */
export function mutate(
  { name, where, anchor, replacement }: Mutation,
  { files, definitions }: PackageSource,
): ChangedFile {
  const pattern = toPattern(anchor);
  const found = definitions
    .filter(({ name: defined }) => defined === where)
    .flatMap(({ file, start, end }) => {
      const text = files.get(file) as string;
      return Array.from(text.slice(start, end).matchAll(pattern), (match) => {
        const from = start + match.index;
        const after = text.slice(from + match[0].length);
        return { file, text: text.slice(0, from) + filledIn(replacement, match.groups) + after };
      });
    });
  const [changed] = found;
  if (changed && found.length === 1) return changed;
  throw new Error(
    `mutation "${name}": its anchor occurs ${found.length} times in ${where}, not once:\n${anchor}`,
  );
}
