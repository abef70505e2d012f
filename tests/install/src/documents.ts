import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "./repository.ts";

export const readDocument = (path: string): string => readFileSync(join(repository, path), "utf8");

/** Returns the blocks of code under a heading of a document, up to the next heading. */
export function readBlocks(path: string, heading: string): string[] {
  const [, section] = readDocument(path).split(`\n## ${heading}\n`);
  if (section === undefined) throw new Error(`${path} has no heading "${heading}"`);
  return section.split("\n## ")[0]!.match(/(?<=^```\w+\n).*?(?=^```$)/gms) ?? [];
}
