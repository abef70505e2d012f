/** Converts a pattern for names, in which only `*` and `?` are special, to a regular expression. */
export function compilePattern(pattern: string): RegExp {
  const [start, ...parts] = pattern
    .replace(/[^*?]+/g, (text) => RegExp.escape(text))
    .replaceAll("?", ".")
    .split(/\*+/);
  const end = parts.length > 0 ? `.*${parts.pop()}` : "";
  // Between two stars, the first occurrence of a part is the best one. A lookahead never goes back to try the others,
  // which would multiply the time by the name's length for each star.
  const middle = parts.map((part, index) => `(?=(.*?${part}))\\${index + 1}`).join("");
  return new RegExp(`^${start}${middle}${end}$`, "su");
}
