import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { editText } from "@redlatch/test-servers";
import { expect, inject, it } from "vitest";
import { readDocument, readProgram } from "../../src/documents.ts";
import { useProjects } from "../../src/projects.ts";
import { run, runLines } from "../../src/run.ts";

// Builds the manual's routes with the builder that Vercel uses for files in `api`. Nothing is deployed.

const PAGE = "docs/serverless/vercel-functions.md";

const archive = inject("archive");
const { createFolder } = useProjects();

/** Prints the time limit that the builder finds in each of these files. */
const BUILD = `
  const { glob } = require("@vercel/build-utils");
  const { build } = require("@vercel/node");
  const workPath = process.cwd();
  const config = { projectSettings: { installCommand: "" } };
  (async () => {
    const limits = [];
    for (const entrypoint of process.argv.slice(1)) {
      const files = await glob(entrypoint, workPath);
      const options = { files, entrypoint, workPath, repoRootPath: workPath, config };
      const { output } = await build({ ...options, meta: { skipDownload: true } });
      limits.push(output.maxDuration ?? "default");
    }
    console.log(JSON.stringify(limits));
  })();`;

it("outside Next.js, Vercel finds the time limit of a route only with the manual's two lines", async () => {
  const project = createFolder();
  const packages = "@upstash/redis @vercel/functions @vercel/node @vercel/build-utils @types/node";
  await runLines(project, `npm init --yes\nnpm install ${archive} ${packages}`);
  const [lines] = /export const config = .*\n.*\n/.exec(readDocument(PAGE))!;
  const replaceLimit = (route: string, replacement: string) =>
    editText(readProgram(PAGE, route), [/export const maxDuration = \d+;/, replacement]);
  const files = {
    "api/report.ts": replaceLimit("route.ts", lines),
    "api/cleanup.ts": replaceLimit("cron-route.ts", editText(lines, ["60", "300"])),
    "api/unchanged.ts": readProgram(PAGE, "route.ts"),
    "api/variable.ts": replaceLimit(
      "route.ts",
      "const maxDuration = 60;\nexport const config = { maxDuration };",
    ),
  };
  mkdirSync(join(project, "api"));
  for (const [name, code] of Object.entries(files)) writeFileSync(join(project, name), code);

  const output = await run(project, process.execPath, ["--eval", BUILD, ...Object.keys(files)]);
  expect(JSON.parse(output.trim().split("\n").at(-1)!)).toEqual([60, 300, "default", "default"]);
});
