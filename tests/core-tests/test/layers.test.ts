import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, it } from "vitest";

const source = fileURLToPath(new URL("../../../packages/core/src", import.meta.url));

/** The parts of the core, from what users call down to what everything rests on. */
const LAYERS = [
  "index.ts",
  "internal.ts",
  "fencing",
  "election",
  "once",
  "api",
  "primitives",
  "acquire",
  "lease",
  "waiting",
  "quorum",
  "nodes",
  "base",
  "lua",
  "runtime",
];

const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((file) =>
  file.endsWith(".ts"),
);

/** For each file, those whose values or types it imports or exports. */
const imports = new Map(
  files.map((file) => {
    const { importedFiles } = ts.preProcessFile(readFileSync(join(source, file), "utf8"));
    return [file, importedFiles.map(({ fileName }) => join(dirname(file), fileName))];
  }),
);

const layerIndex = (file: string) => LAYERS.indexOf(file.split(sep)[0]!);

it("every folder of the core has a layer", () => {
  expect(files.filter((file) => layerIndex(file) < 0)).toEqual([]);
});

it("files import values and types only from their own layer and from lower ones", () => {
  const upwards = [...imports].flatMap(([file, targets]) =>
    targets
      .filter((target) => layerIndex(target) < layerIndex(file))
      .map((target) => `${file} imports ${target}`),
  );
  expect(upwards).toEqual([]);
});

it("there is no import cycle, not even of types", () => {
  const cycles: string[] = [];
  const seen = new Set<string>();
  function visit(file: string, path: string[]) {
    if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(" → "));
    if (seen.has(file)) return;
    seen.add(file);
    for (const target of imports.get(file)!) visit(target, [...path, file]);
  }
  visit("index.ts", []);
  visit("internal.ts", []);
  expect(cycles).toEqual([]);
  expect(seen).toEqual(new Set(files));
});
