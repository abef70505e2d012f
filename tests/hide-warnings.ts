// Runs before each test file. Tests end servers on purpose, so the warnings about that would bury other output.

const { warn } = console;

console.warn = (...values: unknown[]): void => {
  const [text] = values;
  if (typeof text !== "string" || !text.startsWith("[redlatch]")) warn(...values);
};
