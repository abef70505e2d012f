/** Removes the spaces and quotes that files of variables leave around a value. */
export const unquote = (text: string): string =>
  // Without the lookbehind, many spaces inside a text take quadratic time.
  text.replace(/^[\s"'“”‘’]+|(?<![\s"'“”‘’])[\s"'“”‘’]+$/g, "");
