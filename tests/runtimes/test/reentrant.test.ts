import { describe, expect, it } from "vitest";
import { builds } from "../src/folders.ts";
import { runProgram } from "../src/run-program.ts";
import { bun, deno, node } from "../src/runtimes.ts";
import { runWorker } from "../src/worker.ts";

const ONE_BY_ONE = [1, 1, 2, 2, 3, 3, 4, 4];

describe.each(builds)("$name", ({ folder }) => {
  it.each([node, deno, bun])("nested locks work in $name", async (runtime) => {
    expect(JSON.parse(await runProgram(runtime, `${folder}/nested.mjs`)).results).toEqual(
      ONE_BY_ONE,
    );
  });

  it("nested locks work in workerd", async () => {
    expect(
      await runWorker({ program: `${folder}/nested.mjs`, driver: "fetch", nodejsCompat: true }, {}),
    ).toEqual(ONE_BY_ONE);
  });
});
