const STAR = "[\\s\\S]*";

/** Converts a pattern of KEYS (`*`, `?`, `[a-z]`, `[^a]`, `\x`) to a regular expression. */
export function globExpression(pattern: string): RegExp {
  const source = pattern.replace(
    /\\([\s\S])|\[(\^?)((?:\\[\s\S]|[^\]\\])*)\]?|([\s\S])/g,
    (_, escaped: string | undefined, not: string, set: string | undefined, char: string) => {
      if (escaped !== undefined) return RegExp.escape(escaped);
      if (set !== undefined) return characterClass(not, set);
      if (char === "*") return STAR;
      return char === "?" ? "[\\s\\S]" : RegExp.escape(char);
    },
  );
  const [start, ...parts] = source.split(STAR);
  const end = parts.length > 0 ? STAR + parts.pop() : "";
  // Between two stars, the first occurrence of a part is the best one. A lookahead never goes back to try the others,
  // which would multiply the time by the key's length for each star.
  const middle = parts.map((part, index) => `(?=(${STAR}?${part}))\\${index + 1}`).join("");
  return new RegExp(`^${start}${middle}${end}$`);
}

function characterClass(not: string, set: string): string {
  const members = set.replace(
    /\\([\s\S])|([\s\S])-([\s\S])|([\s\S])/g,
    (_, escaped, from, to, one) => {
      if (from === undefined) return RegExp.escape(escaped ?? one);
      // Redis accepts the ends of a range in any order.
      return from <= to
        ? `${RegExp.escape(from)}-${RegExp.escape(to)}`
        : `${RegExp.escape(to)}-${RegExp.escape(from)}`;
    },
  );
  // As in JavaScript, an empty class matches nothing, and its negation matches everything.
  return `[${not}${members}]`;
}
