/**
 * Words in the option names of other lock libraries, and what they are called here. An election has other names than
 * a lock, so an entry may list several.
 */
const OTHER_NAMES: readonly (readonly [word: RegExp, names: string])[] = [
  [/refresh|renew|exten[ds]|alive/i, "autoExtend"],
  [/^timeout$/i, "ttlMs waitMs leaseMs termMs"],
  [/^retry$/i, "waitMs retryDelayMs retryPeriodMs"],
  [/acquire.*time|attempt|count|tries|limit|fail|wait|block/i, "waitMs"],
  [/identifier/i, "owner candidateId"],
  [/namespace/i, "keyPrefix"],
  [/interval|poll|delay|retry.*time|sleep/i, "retryDelayMs retryPeriodMs"],
  [/ttl|timeout|expir|duration|lease|^[ep]x$/i, "ttlMs leaseMs termMs"],
];

/** The known option that somebody means by an unknown name, or "a or b" if there are several. */
export function findMeantOption(name: string, known: readonly string[]): string | undefined {
  const typo = findSimilarName(name, known, 0.8);
  if (typo) return typo;
  const [, names = ""] = OTHER_NAMES.find(([word]) => word.test(name)) ?? [];
  const meant = names.split(" ").filter((option) => known.includes(option));
  return meant.join(" or ") || findSimilarName(name, known);
}

/** The known name that is most like `name`, if one is alike: `least` is from 0 (nothing in common) to 1 (equal). */
export function findSimilarName(
  name: string,
  known: readonly string[],
  least = 0.5,
): string | undefined {
  const mine = listPairs(name);
  const likeness = (other: string): number => {
    const theirs = listPairs(other);
    const shared = [...theirs].filter((pair) => mine.has(pair)).length;
    return (2 * shared) / (mine.size + theirs.size);
  };
  const [best] = known.toSorted((a, b) => likeness(b) - likeness(a));
  return best !== undefined && likeness(best) >= least ? best : undefined;
}

/** The pairs of letters in a word, and its last letter. */
const listPairs = (word: string): Set<string> =>
  new Set(Array.from(word.toLowerCase(), (_, at) => word.toLowerCase().slice(at, at + 2)));
