import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

// Checks the links of Markdown files, in the repository or in an unpacked package. All paths begin at `root`.

/** The target of a link or image: inline, in the definition of a reference, or in HTML. */
const TARGET = /(?<=\]\(|^\[[^\]\n]+\]: +|<(?:a|img) [^>]*(?:href|src)=")[^\s)"]+/gm;

const CODE_BLOCK = /^ *(`{3,}).*?^ *\1$/gms;

const readProse = (root: string, document: string): string =>
  readFileSync(join(root, document), "utf8").replace(CODE_BLOCK, "");

/** Returns the anchors of a document's headings, as GitHub makes them. */
export const listAnchors = (root: string, document: string): string[] =>
  [...readProse(root, document).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );

/** Returns the relative links and images of a document that lead to no file or heading inside `root`. */
export function findDeadLinks(root: string, document: string): string[] {
  const targets = readProse(root, document).match(TARGET) ?? [];
  return targets.filter((target) => !/^https?:/.test(target) && !resolves(root, document, target));
}

function resolves(root: string, document: string, target: string): boolean {
  const [path, anchor] = target.split("#");
  const file = path ? posix.join(posix.dirname(document), path) : document;
  if (file.startsWith("../") || !existsSync(join(root, file))) return false;
  return !anchor || !file.endsWith(".md") || listAnchors(root, file).includes(anchor);
}
