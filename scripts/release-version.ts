import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { STEPS_HEADING, splitChangeset } from "./changelog.ts";
import { Failure, main, run } from "./command.ts";
import { inRepository, root } from "./repository.mjs";

// Runs `changeset version`, which can only list changes, and adds the changesets' upgrade steps to the new version.

function readUpgradeSteps(): string[] {
  return readdirSync(inRepository(".changeset"))
    .filter((file) => file.endsWith(".md"))
    .sort()
    .map(readStepsOfChangeset)
    .filter((steps) => steps !== "");
}

function readStepsOfChangeset(file: string): string {
  const { change, steps } = splitChangeset(readFileSync(inRepository(".changeset", file), "utf8"));
  const hasOtherHeading = /^#+ /m.test(change);
  const isList = steps === "" || steps.startsWith("- ");
  if (hasOtherHeading || !isList) {
    throw new Failure(
      `In .changeset/${file}, the only heading must be "${STEPS_HEADING}", and a list must follow it. See "Changesets" in CONTRIBUTING.md.`,
    );
  }
  return steps;
}

function completeNewestVersion(steps: readonly string[]): void {
  const path = inRepository("CHANGELOG.md");
  const [title, newest, ...older] = readFileSync(path, "utf8").split(/^(?=## )/m);
  // A formatter would add this empty line. It is turned off, because it would also reformat the older versions.
  const changes = newest!.replace(/\n+/, "\n\n");
  const section = steps.length > 0 ? `${STEPS_HEADING}\n\n${steps.join("\n")}\n\n` : "";
  writeFileSync(path, [title, changes, section, ...older].join(""));
}

await main(async () => {
  // `changeset version` deletes the changesets.
  const steps = readUpgradeSteps();
  const code = await run("changeset", ["version"], { cwd: root });
  if (code === 0) completeNewestVersion(steps);
  return code;
});
