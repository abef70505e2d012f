import { inRepository, readJson } from "./repository.mjs";

// The root's commands load this file with `--import`. It is JavaScript, because an older Node would refuse their
// TypeScript with an error that does not name the cause.

const { engines } = readJson(inRepository("package.json"));
const oldestMajor = Number.parseInt(engines.node.slice(">=".length), 10);

if (Number.parseInt(process.versions.node, 10) < oldestMajor) {
  console.error(
    `Redlatch needs Node.js ${oldestMajor} or newer, but this is Node.js ${process.versions.node}. Install it from https://nodejs.org, and run the command again.`,
  );
  process.exit(1);
}
