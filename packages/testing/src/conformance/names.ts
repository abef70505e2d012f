/** Returns a unique name. */
export const uniqueName = (): string =>
  `conformance:${crypto.getRandomValues(new Uint32Array(4)).join("-")}`;

/** Returns unique names that a Redis Cluster keeps in the same slot. */
export const namesTogether = (count: number): string[] => {
  const tag = uniqueName();
  return Array.from({ length: count }, (_, index) => `{${tag}}:${index}`);
};

/**
 * Texts that are damaged if a driver quotes, parses, trims or guesses. They are used as keys, tokens and owner labels.
 */
export const HARD_TEXTS: readonly string[] = [
  "0",
  "1",
  "-1",
  "007",
  "1e3",
  "9007199254740993",
  "NaN",
  "true",
  "null",
  "undefined",
  '{"a":1}',
  "[1,2]",
  '"quoted"',
  "OK",
  "$5\r\nhello\r\n",
  "*1\r\n$4\r\nPING\r\n",
  " blanks around ",
  "a\nb\r\nc\td",
  "nul \0 in between",
  "\u0001\u001f\u007f",
  "back\\slash 'single' `tick`",
  "100%25 a+b/c?d&e#f",
  "ключ",
  "锁",
  "é e\u0301",
  "🔒 👩‍👩‍👧",
  "\ufeffmark",
];
