import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { run } from "../src/program.ts";
import { captureTerminal } from "./capture.ts";

async function helpOf(command: string): Promise<string> {
  const terminal = captureTerminal();
  await run([command, "--help"], terminal);
  return terminal.out.text;
}

const page = readFileSync(
  new URL("../../../docs/reference/command-line.md", import.meta.url),
  "utf8",
);
const text = [page, await helpOf("run"), await helpOf("elect")].join("\n");
/** All command lines that run another command, also those in YAML lists. */
const commandLines = text
  .replace(/\n +args:/g, "")
  .split("\n")
  .map((line) => line.replace(/[[\]",`]/g, ""))
  .flatMap((line) => /redlatch(?:\/cli)? ((?:run|elect) .*-- .+)$/.exec(line)?.[1] ?? [])
  .filter((line) => !line.includes("COMMAND"));

it("the documentation has a recipe for cron, systemd, Kubernetes and CI", () => {
  expect(commandLines).toContainEqual(expect.stringContaining("0 backup -- ./backup.sh"));
  const recipes = commandLines.filter((line) => /backup|deploy-production/.test(line));
  expect(recipes.length).toBeGreaterThanOrEqual(5);
});

it.each(commandLines)(
  "redlatch understands an example of its documentation, with and without a restart guard: %s",
  async (line) => {
    for (const environment of [{}, { REDLATCH_RESTART_GUARD: "30s" }]) {
      const terminal = captureTerminal();
      await run(line.split(/ +/), { ...terminal, environment });
      expect(terminal.text()).toMatch(/^error: (which Redis servers\?|--nodes-file: ENOENT)/);
    }
  },
);

it.each(["demo", "doctor", "elect", "list", "release", "run", "status", "watch"])(
  "the examples of %s --help have no single quotes, which Windows' cmd does not remove",
  async (command) => {
    const [, examples] = (await helpOf(command)).split("\nExamples:\n");
    expect(examples).toContain(`redlatch ${command}`);
    expect(examples).not.toContain("'");
  },
);
