import { readFileSync } from "node:fs";

export const reference: string = readFileSync(
  new URL("../../../../docs/reference/api.md", import.meta.url),
  "utf8",
);

/** Returns a chapter of docs/reference/api.md. */
export function readSection(heading: string): string {
  const [, rest = ""] = reference.split(`\n## ${heading}\n`);
  return rest.split("\n## ")[0]!;
}
