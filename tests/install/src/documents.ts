import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "./repository.ts";

export const readDocument = (path: string): string => readFileSync(join(repository, path), "utf8");

/** Returns the blocks of code under a heading of a document, up to the next heading. */
export function readBlocks(path: string, heading: string): string[] {
  const [, section] = readDocument(path).split(`\n## ${heading}\n`);
  if (section === undefined) throw new Error(`${path} has no heading "${heading}"`);
  return findBlocks(section.split("\n## ")[0]!);
}

/** Returns all blocks of code in the README of a package. */
export const readPackageBlocks = (name: string): string[] =>
  findBlocks(readDocument(`packages/${name}/README.md`));

const findBlocks = (text: string): string[] => text.match(/(?<=^```\w+\n).*?(?=^```$)/gms) ?? [];
