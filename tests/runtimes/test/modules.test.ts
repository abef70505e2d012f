import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { type Compilation, compile, hover } from "../src/compile.ts";
import { builds, consumer } from "../src/folders.ts";
import { runProgram } from "../src/run-program.ts";
import { bun, deno, node } from "../src/runtimes.ts";

// `nodenext` resolves like `node16`, which is stricter: it lets no CommonJS file import an ES module.
const ways: Pick<Compilation, "resolution" | "extension">[] = [
  { resolution: "node16", extension: "mts" },
  { resolution: "node16", extension: "cts" },
  { resolution: "bundler", extension: "ts" },
];

describe.each(builds)("$name", ({ folder }) => {
  describe.each([node, deno, bun])("$name", (runtime) => {
    it("a program can import and require the packages side by side", async () => {
      const said = JSON.parse(await runProgram(runtime, `${folder}/modules/import.mjs`));
      expect(said.required).toEqual(said.imported);
      expect(Object.values(said.imported)).not.toContainEqual([]);
      expect(said.own).toEqual(Array(2).fill({ known: true, same: true }));
      // Two copies of the core, and still each knows the other's errors.
      expect(said.crossed).toEqual(Array(2).fill({ known: true, same: false }));
    });
  });

  it("the testing tools work as Jest's jsdom loads them: as CommonJS, and without TextEncoder", async () => {
    const onlyCommonJs = { ...node, args: ["--no-experimental-require-module"] };
    const program = `${folder}/modules/without-text-encoder.cjs`;
    expect(await runProgram(onlyCommonJs, program)).toBe("🔒\n");
  });

  it.each(ways)(
    "a TypeScript program uses the core, .$extension, $resolution, with DOM types only",
    (way) => {
      const how = { ...way, lib: ["es2022", "dom"], types: [], checkDeclarations: true };
      const { faults, program } = compile(`${folder}/modules/core`, how);
      expect(faults).toEqual([]);
      expect(hover(program, "Redlock")).toEqual({
        type: "typeof Redlock",
        documentation: expect.stringContaining(
          "Distributed locks on one or several independent Redis servers",
        ),
      });
      expect(hover(program, "defineNode").documentation).toContain("a node of any Redis client");
    },
  );

  it("a TypeScript program uses the core with only the types of a worker", () => {
    const how = { ...ways[2]!, lib: ["es2022", "webworker"], types: [], checkDeclarations: true };
    expect(compile(`${folder}/modules/core`, how).faults).toEqual([]);
  });

  it.each(ways)("a TypeScript program uses all packages, .$extension, $resolution", (way) => {
    const how = { ...way, lib: ["es2022", "dom"], types: ["node"], checkDeclarations: false };
    const { faults, program } = compile(`${folder}/modules/adapters`, how);
    expect(faults).toEqual([]);
    expect(hover(program, "ioredisNode").documentation).toContain("Creates a node of a Redlock");
  });
});

it.each(["redlatch", "@redlatch/testing"])("%s has the licences of what it bundles", (name) => {
  const licences = readFileSync(join(consumer, "node_modules", name, "dist/licences.txt"), "utf8");
  expect(licences).toMatch(/^@kayahr\/text-encoding .+\n\nMIT/m);
  expect(licences).toMatch(/^@noble\/hashes .+\n\nThe MIT/m);
});

describe("deno check", () => {
  const check = { ...deno, args: ["check", "--quiet", "--no-config", "--node-modules-dir=manual"] };

  it("deno check accepts programs that use the core and the adapters of either build", async () => {
    // One process reads the drivers' large declarations only once.
    const programs = builds.flatMap(({ folder }) => [
      `${folder}/modules/core.ts`,
      `${folder}/modules/adapters.ts`,
    ]);
    await runProgram(check, ...programs);
  });

  it("deno check reports what is wrong", async () => {
    await expect(runProgram(check, "modules/wrong.ts")).rejects.toThrow(/no exported member/);
  });
});
