/*
 * Anchors say where a mutation changes the source: in which function, and what the code there looks like. They survive
 * new names, formatting and files.
 */

const METAVARIABLE = /^\$[a-z]\w*$/i;

/** The parts of an anchor: names, metavariables, strings and single characters. White space only separates them. */
const PARTS = /\$?\w+|'[^'\n]*'|"[^"\n]*"|\S/g;

/**
 * Turns an anchor into a regular expression. `$name` matches any name, and the same one if it is repeated. Everything
 * else has to match exactly, except for white space.
 */
export function toPattern(anchor: string): RegExp {
  const known = new Set<string>();
  const parts = Array.from(anchor.matchAll(PARTS), ([part]) => {
    if (METAVARIABLE.test(part)) {
      const name = part.slice(1);
      if (known.has(name)) return `\\b\\k<${name}>\\b`;
      known.add(name);
      return `(?<![\\w$])(?<${name}>[A-Za-z_$][\\w$]*)(?![\\w$])`;
    }
    if (/^\w+$/.test(part)) return `\\b${part}\\b`;
    // A list over several lines ends with a comma.
    return /^[)\]}]$/.test(part) ? `(?:,\\s*)?${RegExp.escape(part)}` : RegExp.escape(part);
  });
  return new RegExp(parts.join("\\s*"), "g");
}

/** Replaces the metavariables by what they matched. */
export const filledIn = (
  replacement: string,
  names: Readonly<Record<string, string>> = {},
): string => replacement.replace(/\$([a-z]\w*)/gi, (variable, name) => names[name] ?? variable);
