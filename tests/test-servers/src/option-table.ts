/** What becomes of a driver's option in an adapter's connections, with an unusual value to try it with. */
export type OptionDecision =
  | { readonly inherited: unknown }
  | { readonly overridden: unknown }
  /** Names the test file that has the servers or clients which this option needs. */
  | { readonly seeTest: string };

/** Options that one client gets. */
export interface OptionTrial {
  readonly title: string;
  readonly options: Readonly<Record<string, unknown>>;
  readonly isInherited: boolean;
}

/**
 * Groups the options of a table by their decision, because a client for each option would take too long.
 *
 * @param apart - Options that get a trial of their own, as they conflict with others or hide their effect.
 */
export function listTrials(
  table: Readonly<Record<string, OptionDecision>>,
  apart: readonly string[] = [],
): OptionTrial[] {
  const trials = new Map<string, OptionTrial>();
  for (const [name, decision] of Object.entries(table)) {
    if ("seeTest" in decision) continue;
    const isInherited = "inherited" in decision;
    const value = isInherited ? decision.inherited : decision.overridden;
    const group = isInherited ? "inherited options" : "overridden options";
    const title = apart.includes(name) ? name : group;
    trials.set(title, {
      title,
      options: { ...trials.get(title)?.options, [name]: value },
      isInherited,
    });
  }
  return [...trials.values()];
}
