import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

// node run.mjs <commit> [seeds]: whether this core sends the same commands at the same virtual times as that commit's.
const [commit, seeds = "200"] = process.argv.slice(2);
const path = (file) => fileURLToPath(new URL(file, import.meta.url));
const root = path("../../../../");
const cache = path(`../../.cache/compare-${commit}`);
mkdirSync(cache, { recursive: true });
execFileSync("sh", ["-c", `git archive ${commit} packages/core/src | tar -x -C ${cache}`], {
  cwd: root,
});

async function trace(name, checkout) {
  const outfile = `${cache}/${name}.mjs`;
  const log = `${cache}/${name}-${seeds}.txt`;
  await build({
    entryPoints: [path("trace.mjs")],
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    alias: {
      "real-core": `${checkout}/packages/core/src/index.ts`,
      "@redlatch/core": path("recording-core.mjs"),
      "@redlatch/testing/simulator": `${root}packages/testing/src/simulator/index.ts`,
      "@redlatch/testing": `${root}packages/testing/src/index.ts`,
    },
  });
  if (name === "new" || !existsSync(log))
    execFileSync("node", [outfile, seeds, log], { stdio: "inherit" });
  return readFileSync(log, "utf8").trim().split("\n");
}

const before = await trace("old", cache);
const after = await trace("new", root);
const different = before.filter((line, index) => line !== after[index]);
const entries = before.reduce((sum, line) => sum + Number(line.split(" ")[2]), 0);
console.log(
  `${before.length} runs, ${entries} commands and events, ${different.length} runs differ`,
);
console.log(different.map((line) => line.split(" ").slice(0, 2).join(":")).join(" "));
