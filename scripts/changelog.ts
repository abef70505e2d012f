// Formats the entries of the changelog for `changeset version`. Its default format names a commit in each entry, and
// lists updated dependencies, which always have the same version here.

export const STEPS_HEADING = "### Upgrade steps";

/** Splits the text of a changeset into its change and its list of upgrade steps. Either can be empty. */
export function splitChangeset(text: string): { change: string; steps: string } {
  const [change = "", steps = ""] = text.split(/^#+ Upgrade steps\s*$/im);
  return { change: change.trim(), steps: steps.trim() };
}

export default {
  async getReleaseLine({ summary }: { readonly summary: string }): Promise<string> {
    const { change } = splitChangeset(summary);
    return change && `- ${change.replace(/\n(?=.)/g, "\n  ")}`;
  },
  getDependencyReleaseLine: async () => "",
};
