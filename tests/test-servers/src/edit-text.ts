/** The arguments of `String.prototype.replace`. To replace all occurrences, use a pattern with the flag `g`. */
export type TextEdit = readonly [
  pattern: string | RegExp,
  replacement: string | ((match: string, ...groups: string[]) => string),
];

/** A block of the manual usually begins with its file name, and a command is seldom longer. */
const QUOTED_LINES = 5;

/**
 * Edits an example, command or configuration before a test runs it. Each edit applies to the result of the one before.
 *
 * @throws Error if a pattern is missing. Otherwise a test would check something else after a rewording of the text.
 */
export function editText(text: string, ...edits: readonly TextEdit[]): string {
  let edited = text;
  for (const [pattern, replacement] of edits) {
    if (!contains(edited, pattern)) throw new Error(describeMissingPattern(pattern, text));
    // Each overload of `replace` takes only one kind of replacement.
    edited = edited.replace(pattern, replacement as string);
  }
  return edited;
}

/** Unlike `test`, `search` does not depend on the `lastIndex` of a global pattern. */
const contains = (text: string, pattern: string | RegExp): boolean =>
  typeof pattern === "string" ? text.includes(pattern) : text.search(pattern) !== -1;

function describeMissingPattern(pattern: string | RegExp, original: string): string {
  const shown = typeof pattern === "string" ? `\`${pattern}\`` : String(pattern);
  const reason = contains(original, pattern)
    ? "an earlier edit has removed it"
    : "the text does not contain it";
  const beginning = original.trim().split("\n").slice(0, QUOTED_LINES).join("\n");
  return `Cannot replace ${shown}, because ${reason}. Update the test's edit. The text begins:\n${beginning}`;
}
